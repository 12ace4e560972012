import Client
import FormData
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles a recall for its reviewers, its producer, its holders and the initiative.
struct RecallPage: VisitorPage {
    private static let devicesShown: Int = 10

    let visit: Visit

    func list(_ form: FormState) async throws -> PortalAnswer {
        let page = try await client.page(.recalls(), after: form.values.filled("cursor"))
        return .page(
            RecallsView(
                recalls: RecallCase.all(page.items),
                names: try await client.names(of: page.items.map(\.producer)), visitor: visitor,
                form: form, links: PageLinks(.recalls, form.values, next: page.next)
            ).page)
    }

    func open(_ form: FileForm) async throws -> PortalAnswer {
        try await perform(
            form, at: .recalls, next: { $1.map { .recall($0) } }, again: { try await list($0) })
    }

    func page(_ number: LogIndex, _ form: FormState) async throws -> PortalAnswer {
        guard let recall = try await RecallCase.load(number, client) else {
            return .problem(
                Phrase("No such recall"), tr("Choose from <a>the list</a>.", link: .recalls),
                .notFound)
        }
        let holders: [V1.RecallHolder] = try await recall.holders(client)
        let parties: [AccountID?] = [
            recall.first.producer, recall.first.opener, recall.first.confirmer,
            recall.pending.appellant, visitor.account,
        ]
        let shown: [AccountID] = holders.prefix(RecallView.holdersShown).map(\.account)
        var view: RecallView = RecallView(
            recall: recall, holders: holders,
            accounts: try await client.accounts(parties.compactMap(\.self) + shown),
            visitor: visitor, form: form)
        let devices: [DeviceID: V1.Device] = try await client.devices(
            recall.devices.devices.prefix(Self.devicesShown))
        let months: [DeviceID: [V1.DeviceMonth]] = try await client.latestMonths(
            of: Array(devices.keys))
        view.devices = devices.values.sorted { $0.id < $1.id }.map { ($0, months[$0.id] ?? []) }
        view.reports = try await screenReports(of: Array(devices.values))
        do {
            view.thread = try await business.thread(recall.first.document)
        } catch is UnreadableDocument {
            // Holders and uninvited reviewers see only the ledger's facts.
        }
        return .page(view.page)
    }

    func change(_ number: LogIndex, _ form: FileForm) async throws -> PortalAnswer {
        var form: FileForm = form
        if form.values["do"].isEmpty {
            form.values.add(form.values["choice"], as: "do")
            form.values.add(number.urlText, as: "recall")
        }
        if form.values["do"] == Procedure.appeal.rawValue, form.values.filled("note") == nil {
            let problems: [String: String] = ["note": Phrase("Say why you appeal.").localized]
            return try await refused(
                page(number, FormState(values: form.values, problems: problems)))
        }
        return try await perform(form, at: .recall(number), again: { try await page(number, $0) })
    }
}
