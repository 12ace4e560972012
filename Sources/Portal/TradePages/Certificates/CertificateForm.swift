import Client
import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The forms that redeem, transfer or withdraw certificates. The raw values are released.
enum CertificateForm: String {
    case redeem = "use"
    case transfer
    case withdraw = "retire"

    static let names = FieldNames([
        .amount: "amount", .ranges: "drecs", .vintage: "year", .country: "made",
        .offTaker: "madeFor", .deviceKind: "madeBy", .recipient: "to", .beneficiary: "beneficiary",
        .location: "location", .purpose: "purpose", .period: "period", .minGrade: "minGrade",
    ])

    init?(_ values: FormValues) { self.init(rawValue: values["deed"]) }

    var work: StoredWork.Kind {
        switch self {
        case .redeem: .redemption
        case .transfer: .transfer
        case .withdraw: .writeOff
        }
    }

    static func preview(_ values: FormValues, _ trading: Trading) async throws -> CertificateReview
    {
        let text: RequestText = names.text(in: values)
        return switch CertificateForm(values) {
        case .redeem: .redeem(try await RedemptionRequest(parsing: text).preview(trading))
        case .transfer: .transfer(try await TransferRequest(parsing: text).preview(trading))
        case .withdraw: .withdraw(try await WriteOffRequest(parsing: text).preview(trading))
        case nil: throw noAction
        }
    }

    private static var noAction: InvalidRequest {
        InvalidRequest([.ranges: Phrase("Choose an action.")])
    }

    /// - Parameter holder: the default beneficiary, since most companies redeem for themselves.
    static func claimFields(for holder: V1.Account?) -> [HTML.FormField] {
        [
            .init(
                "beneficiary", tr("Beneficiary"), value: holder?.legalName ?? "",
                hint: tr(
                    "Public. A company as named in its report, or words such as: a home in Kisumu.")
            ),
            .init(
                "location", tr("Country of consumption"),
                value: holder.map { fieldText(of: $0.country) } ?? "", hint: tr("Its code or name.")
            ),
            .init("purpose", tr("Purpose"), hint: tr("Such as: Scope 2 report.")),
        ]
    }

    /// The country's local name if the form can read it back, or else its code.
    private static func fieldText(of country: CountryCode) -> String {
        let name = Language.current.country(country.description)
        return Country.named(name)?.code == country ? name : country.description
    }

    static func periodField(_ year: UInt32) -> HTML.FormField {
        .init(
            "period", tr("Year of consumption"), .input("number"), value: String(year),
            hint: tr("Most reporting standards count only energy of the same year and market."))
    }

    static var recipientField: HTML.FormField {
        .init("to", tr("Recipient"), hint: tr("A name, or a number such as A17."))
    }

    static func origin(_ state: FormState, of form: String? = nil) -> HTML {
        let any = Phrase("Any").localized
        let fields: [HTML.FormField] = [
            .init(
                "made", tr("Country of generation"), hint: tr("Its code or name."),
                isRequired: false),
            .init(
                "madeFor", tr("Off-taker"), .choice(of: ProtoOffTaker.self, or: any),
                isRequired: false),
            .init(
                "madeBy", tr("Device type"), .choice(of: ProtoDeviceKind.self, or: any),
                isRequired: false),
            .minimumGrade(),
        ]
        return state.folded(tr("Choose the origin"), fields, of: form)
    }

    func html(_ state: FormState, _ fields: [HTML.FormField], asksOrigin: Bool = true) -> HTML {
        let state = state.only(if: CertificateForm(state.values) == self)
        let button =
            switch self {
            case .redeem: tr("Preview the statement")
            case .transfer: tr("Preview the transfer")
            case .withdraw: tr("Preview the write-off")
            }
        let origin = asksOrigin ? CertificateForm.origin(state, of: rawValue) : .empty
        return .form(
            .certificateReview, button, isQuestion: true, isPrimary: self == .redeem,
            HTML.formNumber + .hidden("deed", rawValue) + state.html(fields, of: rawValue)
                + origin)
    }

    /// The two main forms side by side.
    static func cards(redeem: HTML, transfer: HTML) -> HTML {
        let left = HTML.card(
            tr("Redeem certificates"),
            note: tr("For a company’s own electricity: a public, permanent statement."),
            id: "redeem", redeem)
        let right = HTML.card(
            tr("Transfer certificates"),
            note: tr("To another account. You arrange any payment yourselves."),
            id: "transfer", transfer)
        return .columns(left, right)
    }
}

extension HTML.FormField {
    static func minimumGrade(_ current: ProtoGrade? = nil) -> HTML.FormField {
        HTML.FormField(
            "minGrade", tr("Minimum grade"),
            .choice(of: ProtoGrade.self, or: Phrase("Any").localized),
            value: current.map { "\($0)" } ?? "", isRequired: false)
    }
}
