import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// Asks to confirm an offer or a payment.
struct MarketReviewView {
    let values: FormValues

    func offer(_ offer: ProtoOffer, _ preview: OfferPreview) -> PortalAnswer {
        let sentence = tr(
            "You offer {range} until {day}: <b>{terms}</b>.",
            [
                "range": HTML(user: values["range"]), "day": HTML.date(Timestamp(offer.until)),
                "terms": preview.terms,
            ])
        return page(
            sentence + (preview.band.map { " \($0)" } ?? .empty), tr("Yes, offer them"),
            keeping: MarketPage.offerNames)
    }

    func payment(_ payment: ProtoTransferUnits, to recipient: V1.Account) -> PortalAnswer {
        let sentence = tr(
            "You send <b>{amount}</b> to {name}. This cannot be undone.",
            [
                "amount": HTML.edm(payment.micro),
                "name": HTML.party(recipient.id, recipient.legalName),
            ])
        return page(sentence, tr("Yes, send the payment"), keeping: MarketPage.paymentNames)
    }

    private func page(_ sentence: HTML, _ button: HTML, keeping names: FieldNames) -> PortalAnswer {
        ConfirmationPage.page(
            sentence, values, to: .market, button, place: .market,
            back: values.address(.market, ["do"] + names.all))
    }
}
