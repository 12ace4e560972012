import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Workflows

/// Handles the screen's open findings: a reviewer looks at them, and dismisses the harmless ones.
struct ScreenPage: VisitorPage {
    private static let reasonLength: Int = 1_000

    let visit: Visit
    let scheduler: Scheduler

    func page(_ form: FormState) async throws -> PortalAnswer {
        guard visitor.isReviewer else { throw UnreadableDocument(.forbidden) }
        let owner: AccountID? = AccountID(argument: form.values["owner"])
        let flagged: [DeviceID] = try await flaggedDevices()
            .filter { owner == nil || $0.owner == owner }.map(\.device)
        var view: ScreenView = ScreenView(
            run: try await store.screenRun(), count: flagged.count, owner: owner,
            mayRecall: visitor.ownKind.mayRecall, form: form)
        let shown: [DeviceID] = Array(flagged.dropFirst(view.offset).prefix(ScreenView.pageSize))
        let devices: [DeviceID: V1.Device] = try await client.devices(shown)
        view.devices = shown.compactMap { devices[$0] }
        view.names = try await client.names(of: view.devices.map(\.owner))
        view.months = try await client.latestMonths(of: shown)
        view.reports = try await store.screenReports(of: shown, for: visitor.account)
        return .page(view.page)
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard visitor.isReviewer else { throw UnreadableDocument(.forbidden) }
        guard values["choice"] == "dismiss" else {
            try await store.requestScreen()
            scheduler.wake(ScreenFleet.self)
            return .redirect(.screen)
        }
        let ticked: Set<DeviceID> = Set(
            values.all(DecisionView.tickName).compactMap { DeviceID(argument: $0) })
        let devices: [DeviceID] = try await flaggedDevices().map(\.device).filter(ticked.contains)
        let reason: String = values.filled("note") ?? ""
        var problems: [String: String] = [:]
        if ticked.isEmpty { problems["devices"] = Phrase("Tick at least one device.").localized }
        if reason.isEmpty { problems["note"] = Phrase("Say why they are harmless.").localized }
        if reason.unicodeScalars.count > Self.reasonLength {
            problems["note"] =
                Phrase("Enter at most {limit} characters.", ["limit": Self.reasonLength]).localized
        }
        guard problems.isEmpty else {
            return try await refused(page(FormState(values: values, problems: problems)))
        }
        try await store.dismissFindings(of: devices, for: visitor.account, reason: reason)
        let result: HTML = tr(
            "The findings of {count} device are dismissed.",
            plural: "The findings of {count} devices are dismissed.", count: devices.count)
        return redirect(to: .screen, saying: .notice(result, .good))
    }
}
