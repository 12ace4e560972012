import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Workflows

/// The form for a new monthly order.
enum OrderForm {
    static let names = FieldNames([
        .share: "share", .amount: "most", .country: "made", .offTaker: "madeFor",
        .deviceKind: "madeBy", .minGrade: "minGrade",
        .recipient: "to", .beneficiary: "beneficiary", .location: "location", .purpose: "purpose",
        .anyYear: "anyYear",
    ])

    static func order(_ values: FormValues) throws(InvalidRequest) -> MonthlyOrder {
        try MonthlyOrder(
            redeems: CertificateForm(values) == .redeem, parsing: names.text(in: values))
    }

    static func html(_ state: FormState) -> HTML {
        let redeems = CertificateForm(state.values) == .redeem
        let anyYear: HTML.FormField = .init(
            "anyYear", tr("Also take energy of other years"), .check,
            hint: tr("Most standards do not count it."), isRequired: false)
        var claim = form(
            .redeem, state.only(if: redeems), CertificateForm.claimFields(for: nil) + [anyYear])
        if redeems { claim = state.alert("to") + claim }
        let transfer = form(.transfer, state.only(if: !redeems), [CertificateForm.recipientField])
        return .columns(
            .card(tr("Redeem each month"), claim), .card(tr("Transfer each month"), transfer))
    }

    private static func form(
        _ kind: CertificateForm, _ state: FormState, _ fields: [HTML.FormField]
    ) -> HTML {
        let shares = [100, 75, 50, 25].map {
            ("\($0)", Phrase("{percent}%", ["percent": $0]).localized)
        }
        let amount: [HTML.FormField] = [
            .init("share", tr("Share of the available certificates"), .choice(shares)),
            .init(
                "most", tr("At most, kWh"),
                hint: tr("Optional. For a fixed amount, choose the full share."),
                isRequired: false),
        ]
        return .form(
            .orderReview, tr("Preview the order"), isQuestion: true,
            isPrimary: kind == .redeem,
            HTML.formNumber + .hidden("deed", kind.rawValue)
                + state.html(amount + fields, of: kind.rawValue)
                + CertificateForm.origin(state, of: kind.rawValue))
    }
}
