import FormData
import HTTPTypes
import Localization
import PortalCore

/// The body of a request that registers an account.
struct AccountBody {
    static let names: [String] =
        ["kind", "legalName", "country", "person", "delegation"]
        + CompanyPapers.lengths.keys.sorted()
    private static let personLimit: Int = 100

    let request: AccountRequest
    /// The name of the account's first administrator.
    let person: String
    let mandate: ClientMandate
    /// The fields that stay off the ledger.
    private(set) var details: [String: String] = [:]

    init(_ values: FormValues) throws(TokenProblem) {
        var phrases: [String: Phrase] = [:]
        let request: AccountRequest? = AccountRequest(parsing: { values[$0] }, &phrases)
        var problems: [String: String] = phrases.mapValues(\.description)
        person = values["person"]
        if person.isEmpty || person.count > Self.personLimit {
            problems["person"] = "Send a name of 1 to \(Self.personLimit) characters."
        }
        let mandate: ClientMandate? = ClientMandate(rawValue: values.filled("delegation") ?? "none")
        if mandate == nil { problems["delegation"] = "Send none, site or all." }
        for name in CompanyPapers.lengths.keys where !values[name].isEmpty {
            details[name] = values.exact(name)
        }
        values.checkLengths(CompanyPapers.lengths, &problems)
        guard problems.isEmpty, let request, let mandate else {
            throw TokenProblem(
                .unprocessableContent, "The request is invalid; nothing was done.", fields: problems
            )
        }
        self.request = request
        self.mandate = mandate
    }
}
