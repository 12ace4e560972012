import Client
import FormData
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire
import Workflows

/// A sponsor's registration of an account.
extension TokenRequest {
    private var sponsor: Signer { context.signer(caller.account, caller.key) }

    func registerAccount() async throws -> ResultResponse {
        guard caller.registersClients, AccountID(argument: parameter("account")) == caller.account
        else {
            throw TokenProblem(
                .forbidden, "This needs the account's own token with the role “Register clients”.")
        }
        return try await withForm(AccountBody.names) { form in
            guard form.files.isEmpty else {
                throw TokenProblem(.badRequest, "This route takes no files.")
            }
            let body: AccountBody = try AccountBody(form.values)
            let content: CanonicalJSON = .array(AccountBody.names.map { .string(form.values[$0]) })
            let scope: JournalKey.Scope = .init(
                key: caller.key.publicKey, account: caller.account, action: .registerAccount)
            let request: OperationRequest = operation(
                "register", roles: .admin, content: content.canonicalBytes, scope: scope)
            // The invitation makes an administrator, so only the page Clients shows one.
            let account: AccountID = try await authenticator.register(
                body.request, for: body.person, lending: body.mandate.roles, by: sponsor,
                channel: .api, as: request
            ) { try await requireNewClient(body) }.account
            let details: LogIndex? =
                body.details.isEmpty ? nil : try await storeDetails(body, of: account)
            return ResultResponse(
                json: CanonicalJSON((account, details), as: Self.newAccountFields),
                location: Resource.account(account).path)
        }
    }

    static let newAccountFields: Fields<(id: AccountID, details: LogIndex?)> = .init("NewAccount") {
        Field("account", .account) { $0.id.rawValue }
        Field("case", .later(.entry), "The document with the private details, if any were sent.") {
            $0.details?.rawValue
        }
    }

    private func requireNewClient(_ body: AccountBody) async throws {
        let client: NodeClient = context.client
        guard try await client.get(.account(caller.account)).kind.maySponsor else {
            throw TokenProblem(.forbidden, "This kind of account cannot register others.")
        }
        let others: [V1.Account] = try await client.clients(TotalsQuery(caller.account))
            .map(\.account)
        if !body.request.legalName.isEmpty, let other = others.first(where: body.request.hasName) {
            throw TokenProblem(.conflict, "Your client \(other.id) already has this name.")
        }
    }

    /// Shares the private details with the account as a case, like those of an application.
    private func storeDetails(_ body: AccountBody, of account: AccountID) async throws -> LogIndex {
        var fields: [String: String] = body.details
        let name: String = body.request.legalName.isEmpty ? body.person : body.request.legalName
        fields["subject"] = Phrase("Application of {name}", ["name": name]).description
        let business: Business = Business(
            sponsor, channel: .api, preparePhoto: PhotoEncoder.prepare)
        let request: OperationRequest = context.outbox.request(
            "case", key: "details \(account)", roles: .admin, from: caller.account)
        do {
            return try await business.openCase(fields, to: [account], as: request)
        } catch let failure as ClientFailure {
            throw TokenProblem(
                .serviceUnavailable,
                """
                \(account) is registered, but its private details are not stored yet. \
                \(failure.reason.phrase) A request with the same Idempotency-Key stores only them.
                """)
        }
    }
}
