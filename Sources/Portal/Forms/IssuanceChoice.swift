import Client
import Markup
import Primitives

/// The part of the reservation form that asks how often registry certificates are requested.
struct IssuanceChoice {
    static let names = ["issuance", "programme"]

    /// Those that take reserved energy and issue by period.
    private let programmes: [CanonicalJSON]

    /// - Parameter isAllowed: whether the visitor may create standing orders.
    init(isAllowed: Bool, _ client: NodeClient) async throws {
        programmes =
            isAllowed
            ? try await client.all("/v1/programmes").filter {
                try $0["attested"] == false && DueCertificates.issuesByPeriod($0.decoded())
            } : []
    }

    var fields: [HTML.FormField] {
        guard !programmes.isEmpty else { return [] }
        let frequencies = RequestOrder.Frequency.allCases.map { ($0.rawValue, $0.rawValue) }
        return [
            HTML.FormField(
                "issuance", "Request registry certificates", .choice([("", "never")] + frequencies),
                hint: "For each whole MWh that was delivered.", isRequired: false),
            HTML.FormField(
                "programme", "Of the programme",
                .choice(programmes.map { ($0.text("number"), $0.text("code")) }),
                isRequired: false),
        ]
    }

    /// What the form asks for; nil for no requests, or with a problem.
    func chosen(
        in values: FormValues, _ problems: inout [String: String]
    ) -> (frequency: RequestOrder.Frequency, programme: CanonicalJSON)? {
        guard let word = values.filled("issuance") else { return nil }
        guard let frequency = RequestOrder.Frequency(rawValue: word) else {
            problems["issuance"] = "Choose weekly, monthly or quarterly."
            return nil
        }
        guard let programme = programmes.first(where: { $0.text("number") == values["programme"] })
        else {
            problems[programmes.isEmpty ? "" : "programme"] =
                "You cannot order requests for this programme."
            return nil
        }
        return (frequency, programme)
    }
}
