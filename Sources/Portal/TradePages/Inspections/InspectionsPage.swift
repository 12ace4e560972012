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

/// Handles a reviewer's own inspections.
struct InspectionsPage: VisitorPage {
    let visit: Visit

    func list(_ form: FormState) async throws -> PortalAnswer {
        guard visitor.isReviewer else { throw UnreadableDocument(.forbidden) }
        let page = try await client.page(
            .inspections(inspector: visitor.account), after: form.values.filled("cursor"))
        return .page(
            InspectionsView(
                inspections: page.items, form: form,
                links: PageLinks(.inspections, form.values, next: page.next)
            ).page)
    }

    func draw(_ form: FileForm) async throws -> PortalAnswer {
        try await perform(
            form, at: .inspections, next: { $1.map { .inspection($0) } },
            again: { try await list($0) })
    }

    func page(_ number: LogIndex, _ form: FormState) async throws -> PortalAnswer {
        guard visitor.isReviewer else { throw UnreadableDocument(.forbidden) }
        guard let inspection = try await Inspection(number, client, as: business),
            inspection.summary.inspector == visitor.account
        else {
            return .problem(
                Phrase("No such inspection"),
                tr("Choose from <a>the list</a>.", link: .inspections), .notFound)
        }
        let chosen: DeviceID? = DeviceID(argument: form.values["device"])
        let current: Inspection.Visit? = inspection.visits.first { $0.drawn.device == chosen }
        let devices: [DeviceID: V1.Device] = try await client.devices(
            (current.map { [$0] } ?? inspection.visits).map(\.drawn.device))
        let view: InspectionView = InspectionView(
            inspection: inspection, devices: devices,
            names: try await client.names(of: devices.values.map(\.owner)),
            mayRecall: visitor.ownKind.mayRecall, now: context.clock.now, form: form)
        return .page(current.map(view.page(of:)) ?? view.page)
    }

    func change(_ number: LogIndex, _ form: FileForm) async throws -> PortalAnswer {
        try await perform(
            form, at: .inspection(number),
            next: { $0 == .openRecall ? $1.map { .recall($0) } : nil },
            again: { try await page(number, $0) })
    }
}
