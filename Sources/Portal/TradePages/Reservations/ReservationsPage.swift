import Client
import FormData
import Ledger
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles the list of reservations and the creation of a new one.
struct ReservationsPage: VisitorPage {
    let visit: Visit

    func page(_ form: FormState) async throws -> PortalAnswer {
        let view = ReservationsView(
            model: try await ReservationsModel(trading, form.values),
            request: isTrader ? try await requestForm() : nil,
            ownsDevices: visitor.generates, form: form)
        return .page(view.page)
    }

    func review(_ values: FormValues) async throws -> PortalAnswer {
        do {
            let (request, issuance) = try await parse(values)
            let preview = try await trading.preview(request)
            return ReservationReviewView(
                request: request, preview: preview, issuance: issuance, values: values
            ).answer
        } catch let invalid as InvalidRequest {
            return try await page(ReservationForm.names.state(values, invalid))
        } catch ClientFailure.refused(let reason) {
            return try await page(
                FormState(values: values, problems: ["devices": reason.localized]))
        }
    }

    func reserve(_ values: FormValues) async throws -> PortalAnswer {
        let result = try await submit(values, ReservationForm.names, refusalAt: "devices") {
            let (request, issuance) = try await parse(values)
            let entry: UInt64 = try await record(values, .trading) {
                try await trading.preview(request).action
            }.index.rawValue
            let done = tr(
                "The owners are asked: <a>reservation {number}</a>.", ["number": String(entry)],
                link: .reservation(LogIndex(entry)))
            guard let issuance else { return done }
            let order = OrderTerms.request(
                reservation: entry, programme: issuance.programme.number, issuance.frequency)
            return "\(done) \(try await create(order, values))"
        }
        return try await page(result)
    }

    private func requestForm() async throws -> ReservationForm {
        try await ReservationForm(mayOrder: visitor.mayChangeOrders, client)
    }

    private func parse(_ values: FormValues) async throws -> (
        ReservationRequest, ReservationForm.Issuance?
    ) {
        let request = try ReservationRequest(parsing: ReservationForm.names.text(in: values))
        return (request, try await requestForm().issuance(in: values))
    }

    /// The reservation is valid even without its order, so a failure is only reported.
    private func create(_ order: OrderTerms, _ values: FormValues) async throws -> HTML {
        do {
            _ = try await Orders(context).add(
                order, for: visitor.account, by: ownSigner,
                as: operation("order", values, roles: .admin))
            return tr("An <a>order</a> requests its certificates.", link: .orders)
        } catch let failure as ClientFailure {
            return tr("But the <a>order</a> for its certificates failed.", link: .orders)
                + " \(failure.reason.phrase)"
        }
    }
}
