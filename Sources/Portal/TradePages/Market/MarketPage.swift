import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles new offers, payments, and the issuance of attested readings.
struct MarketPage: VisitorPage {
    static let offerNames = FieldNames([.ranges: "range", .price: "price", .until: "until"])
    static let paymentNames = FieldNames([.recipient: "to", .amount: "amount"])

    let visit: Visit

    func page(_ form: FormState) async throws -> PortalAnswer {
        let model = try await MarketModel(trading, form.values)
        return .page(
            MarketView(
                model: model, mayTrade: isTrader, form: form, catalogue: try await catalogue(form),
                generates: visitor.generates
            ).page)
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        let view = MarketReviewView(values: values)
        switch values["do"] {
        case "issue": return try await issue(values)
        case "sell":
            let done = tr("The certificates are now for sale.")
            return try await confirm(MarketActions.offer, values, Self.offerNames, done: done) {
                view.offer($0, try await trading.preview($0, typed: values["range"]))
            }
        case "pay":
            let done = tr("The payment was sent.")
            return try await confirm(MarketActions.transfer, values, Self.paymentNames, done: done)
            {
                view.payment($0, to: try await trading.preview($0))
            }
        default: return .redirect(.market)
        }
    }

    /// Shows the review of a form. Once it is confirmed, repeats the review's checks and signs.
    private func confirm<Request>(
        _ action: Action<Request>, _ values: FormValues, _ names: FieldNames, done: HTML,
        review: (Request) async throws -> PortalAnswer
    ) async throws -> PortalAnswer {
        let (request, problems) = try await action.read(values, client)
        guard problems.isEmpty else {
            return try await page(FormState(values: values, problems: problems))
        }
        guard ConfirmationPage.isConfirmed(values) else {
            do {
                return try await review(request)
            } catch let invalid as InvalidRequest {
                return try await page(names.state(values, invalid))
            }
        }
        let result = try await submit(values, names) {
            try await record(values, .trading) {
                _ = try await review(request)
                return action.wrap(request)
            }
            return done
        }
        return try await page(result)
    }

    private func issue(_ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: values["evidence"]) else {
            return .redirect(.market)
        }
        let result = try await submit(values) {
            _ = try await carryOut("issue-attested", .all, values) {
                try await VerifiedReads(LogIndex(entry), client).issue(in: $0)
            }
            return tr("The certificates are issued.")
        }
        return try await page(result)
    }
}
