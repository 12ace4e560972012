import Client
import FormData
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Wire
import Workflows

/// The form in which a buyer describes the energy that it wants to reserve.
struct ReservationForm: Sendable {
    /// Regular requests of registry certificates for the delivered energy.
    struct Issuance {
        let frequency: OrderFrequency
        let programme: V1.Programme
    }

    static let names = FieldNames(
        ReservationRequest.searchFields.reduce(
            into: [
                .amount: "amount", .frequency: "frequency", .answerBy: "allBy",
                .programme: "programme", .schedule: "issuance", .devices: "named",
            ]
        ) { $0[$1.value] = $1.key })

    /// The programmes that take reserved energy; empty if the user may not create orders.
    private let programmes: [V1.Programme]

    init(mayOrder: Bool, _ client: NodeClient) async throws {
        let all = mayOrder ? try await client.all(.programmes) : []
        programmes = all.filter { !$0.attested && DueCertificates.issuesByPeriod($0) }
    }

    /// Nil if the buyer wants no registry certificates.
    func issuance(in values: FormValues) throws(InvalidRequest) -> Issuance? {
        guard let word = values.filled("issuance") else { return nil }
        guard let frequency = OrderFrequency(rawValue: word) else {
            throw InvalidRequest([.schedule: Phrase("Choose weekly, monthly or quarterly.")])
        }
        guard let programme = programmes.first(where: { String($0.number) == values["programme"] })
        else {
            throw InvalidRequest([
                .programme: Phrase("Choose one of the listed programmes.")
            ])
        }
        return Issuance(frequency: frequency, programme: programme)
    }

    func html(_ state: FormState) -> HTML {
        let search = DeviceWish.questions.map {
            HTML.FormField(
                $0.name, HTML($0.label),
                $0.choices.isEmpty ? .input(HTML($0.input)) : .choice($0.choices),
                isRequired: $0.input == "date")
        }
        let rare: [RequestField?] = [.minimumSize, .maximumSize, .commissioned]
        func isRare(_ field: HTML.FormField) -> Bool {
            rare.contains(ReservationRequest.searchFields[field.name])
        }
        let amount = HTML.FormField(
            "amount", tr("Amount, kWh"), hint: tr("0 for all that they generate."))
        let parts = [
            HTML.formNumber, state.html(search.filter { !isRare($0) } + [amount]),
            state.folded(tr("More conditions"), search.filter(isRare) + conditions),
            programmes.isEmpty
                ? state.alert("issuance") + state.alert("programme")
                : state.folded(tr("Registry certificates"), issuanceFields),
        ]
        return .form(.reservationReview, tr("Find devices"), isQuestion: true, "\(parts)")
    }

    private var conditions: [HTML.FormField] {
        [
            .init(
                "named", tr("Only these devices"),
                hint: tr("Such as D5..9, D12, instead of a country, type or size."),
                isRequired: false),
            .init(
                "frequency", tr("Minimum reading frequency"),
                .choice(of: ProtoFrequency.self, or: Phrase("Any").localized),
                hint: tr("Coarser readings do not count for you."), isRequired: false),
            .init(
                "allBy", tr("Only if every device is committed by"), .input("date"),
                hint: tr("Leave it empty to take whichever devices are committed."),
                isRequired: false),
        ]
    }

    private var issuanceFields: [HTML.FormField] {
        let schedules = OrderFrequency.allCases.map { ($0.rawValue, $0.schedule.localized) }
        return [
            .init(
                "issuance", tr("Request registry certificates"),
                .choice([("", Phrase("Never").localized)] + schedules),
                hint: tr("For each whole MWh that was delivered."), isRequired: false),
            .init(
                "programme", tr("Programme"),
                .choice(programmes.map { (String($0.number), $0.code) }), isRequired: false),
        ]
    }
}
