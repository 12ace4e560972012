import Client
import FormData
import Foundation
import Intake
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// Lists, exports and registers devices.
struct DevicesPage: VisitorPage {
    private static let recentFiles = 5

    let visit: Visit

    /// - Parameter values: the list's filters, or a form that is shown again.
    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let files = try await JobListModel(
            JobQuery(account: visitor.account, roles: visitor.roles, kind: .devices),
            limit: Self.recentFiles, store)
        var list: DeviceList = try await finder(values).page()
        let progress: FleetProgress = try await progress(
            of: Set(list.rows.map(\.device.owner)).sorted(),
            among: DeviceRanges(list.rows.map(\.device.id)))
        for device in progress.devices where progress.needsApprovals {
            list.approvals[device.id] = progress.badge(of: device)
        }
        let naming: DeviceNaming = try await client.naming(of: visitor.account)
        let view = DevicesView(
            list: list, files: files, values: values,
            problems: problems, notice: notice, publicNames: PublicTraces.summary(naming))
        return .page(view.page)
    }

    func export(_ query: FormValues) async throws -> PortalAnswer {
        let finder: DeviceFinder = try await finder(query, exports: true)
        return .download(Download(name: "devices.csv") { try await finder.writeCSV(to: $0) })
    }

    private func finder(_ query: FormValues, exports: Bool = false) async throws -> DeviceFinder {
        let loader = FleetLoader(visit: visit)
        return try await DeviceFinder(
            DeviceList.listing(query), loader, clients: loader.managedClients(), exports: exports)
    }

    /// The table for registering many devices.
    ///
    /// - Parameter folder: for a temporary file.
    static func template(_ folder: String) throws -> PortalAnswer {
        let path = folder + "/template-" + Seal.random(16).hex
        defer { try? FileManager.default.removeItem(atPath: path) }
        // These codes are the same for all solar devices.
        let kept = DeviceLayout.columns.indices.filter {
            !["fuelCode", "deviceTypeCode"].contains(DeviceLayout.columns[$0])
        }
        let rows = [DeviceLayout.columns, DeviceLayout.example].map { row in kept.map { row[$0] } }
        try WorkbookFile.write(rows, sheet: "Devices", to: path)
        return .file(try KeyFile.readFile(path, limit: 1 << 20), name: "devices.xlsx")
    }

    func register(_ values: FormValues) async throws -> PortalAnswer {
        if values["do"] == DeviceSale.takeOverName {
            return try await DeviceSale(visit: visit).takeOver(values) {
                try await page($0.values, problems: $0.problems, notice: $0.notice)
            }
        }
        guard values["do"] != DeviceRegistrationView.editName else { return try await page(values) }
        let missing = ["deviceDescription", "offTaker"].filter { values[$0].isEmpty }
        guard missing.isEmpty else {
            let problems = missing.map { ($0, Phrase("Please choose.").localized) }
            return try await page(values, problems: Dictionary(uniqueKeysWithValues: problems))
        }
        let row: DeviceRow
        do {
            row = try DeviceFields.row(values)
        } catch let problem as RowProblem {
            return try await page(
                values, problems: [problem.column ?? "externalId": problem.message.localized])
        }
        let acceptsDoubts: Bool = values["accept"] == "yes"
        let isPreview: Bool = !ConfirmationPage.isConfirmed(values)
        guard
            let outcome = try await submit(row, acceptsDoubts: acceptsDoubts, isPreview: isPreview)
        else {
            return try await page(values)
        }
        if case .refused(let problem) = outcome.status {
            let isDate = problem.number == Int(RefusalCode.commissionedInFuture.rawValue)
            let field =
                problem.remedy?.isConfirmation == true
                ? "accept" : isDate ? "commissioningDate" : ""
            return try await page(values, problems: [field: problem.localized])
        }
        if isPreview, outcome.status != .known {
            return .page(DeviceRegistrationView(row: row, values: values).page)
        }
        try await store.remember(namesIn: [outcome], of: visitor.account)
        return try await page(
            notice: DevicesView.notice(
                outcome, name: row.externalID.text, typed: values["externalId"]))
    }

    private func submit(_ row: DeviceRow, acceptsDoubts: Bool, isPreview: Bool) async throws
        -> DeviceOutcome?
    {
        let sender: Signer =
            isPreview
            ? Signer(client: client, account: visitor.account, keys: [], path: "") : signer
        var outcome: DeviceOutcome?
        var importer = DeviceImport(
            sender, channel: .web, acceptsDoubts: acceptsDoubts, updates: acceptsDoubts
        ) {
            outcome = $0
        }
        do {
            try await importer.register([.success(row)])
        } catch let failure as ClientFailure where !failure.isRefusal && !isPreview {
            // The ledger may still record it.
            try await store.remember(
                pending: row.externalID, spelled: row.writtenName, of: visitor.account, client)
            throw failure
        }
        return outcome
    }
}
