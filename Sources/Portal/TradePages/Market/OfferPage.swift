import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import SwiftProtobuf
import Wire
import Workflows

/// Handles purchases from an offer, and its seller's changes.
struct OfferPage: VisitorPage {
    let visit: Visit

    func page(_ id: String, _ submitted: FormState) async throws -> PortalAnswer {
        var form = submitted
        let values = form.values
        let units = values.filled("units") == nil ? nil : values.number("units", &form.problems)
        guard let entry = UInt64(decimal: id),
            let model = try await OfferModel(LogIndex(entry), units: units, trading)
        else { return .page(OfferView.ended) }
        return .page(OfferView(model: model, mayTrade: isTrader, form: form).page)
    }

    func change(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id) else { return .redirect(.market) }
        let result =
            switch values["do"] {
            case "buy": try await buy(entry, values)
            case "extend": try await extend(values)
            case "reduce": try await reduce(values)
            default: try await withdraw(entry, values)
            }
        return try await result.hasProblems
            ? page(id, result) : MarketPage(visit: visit).page(result)
    }

    private func buy(_ offer: UInt64, _ values: FormValues) async throws -> FormState {
        let purchase = ProtoBuy.with {
            $0.offer = offer
            $0.units = UInt64(decimal: values["units"]) ?? 0
            // The buyer never pays more than the page showed.
            $0.atMost = UInt64(millionth: values["total"]) ?? 0
        }
        return try await submit(values) {
            let receipt: FinalReceipt = try await record(values, .trading) {
                try await trading.preview(purchase)
                return .buy(purchase)
            }
            let range = receipt.events.first(V1.Sold.self)?.range
            let link = range.map { HTML.link("/drecs/\($0)", HTML($0.shortName)) } ?? .empty
            return tr("They are yours: {certificates}.", ["certificates": link]) + " "
                + tr(
                    "Find them under <a>Registry certificates</a>.",
                    link: .registryCertificates)
        }
    }

    private func extend(_ values: FormValues) async throws -> FormState {
        let (change, problems) = try await MarketActions.extend.read(values, client)
        guard problems.isEmpty else { return FormState(values: values, problems: problems) }
        return try await submit(values, refusalAt: "until") {
            try await record(values, .trading) {
                try await trading.check(change)
                return .extendOffer(change)
            }
            return tr("The offer now ends on {day}.", ["day": HTML.date(Timestamp(change.until))])
        }
    }

    private func reduce(_ values: FormValues) async throws -> FormState {
        let (change, problems) = try await MarketActions.reduce.read(values, client)
        guard problems.isEmpty else { return FormState(values: values, problems: problems) }
        return try await submit(values, refusalAt: "units") {
            try await record(values, .trading) { .reduceOffer(change) }
            return tr(
                "You withdrew {count} unit from the offer.",
                plural: "You withdrew {count} units from the offer.", count: change.units)
        }
    }

    private func withdraw(_ offer: UInt64, _ values: FormValues) async throws -> FormState {
        try await submit(values) {
            try await record(values, .trading) { .withdrawOffer(.with { $0.offer = offer }) }
            return tr("The offer has ended.")
        }
    }
}
