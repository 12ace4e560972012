import Client
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import LedgerSchema
import Localization
import NIOCore
import PortalAutomation
import PortalCore
import PortalImports
import Primitives
import Wire
import Workflows

/// A request with a valid token.
struct TokenRequest: Sendable {
    var http: Request
    let parameters: Parameters
    let caller: TokenClient
    let authenticator: Authenticator
    let jobs: JobService
    let claims: ClaimService

    var context: PortalContext { authenticator.context }

    func parameter(_ name: String) -> String { parameters.get(name)?.removingPercentEncoding ?? "" }

    /// The account in the path, if the token has at least one of the roles for it.
    func account(requiringAnyOf roles: KeyRoles) async throws -> AccountID {
        let text = parameter("account")
        guard let account = AccountID(argument: text) else {
            throw TokenProblem(.notFound, "\(text) is not an account number. Example: A17")
        }
        // Where administrators may do more, the node would take any admin key for one.
        guard caller.roles == caller.keyRoles || !roles.contains(.admin),
            try await !authenticator.roles(of: caller, for: account).isDisjoint(with: roles)
        else {
            throw TokenProblem(.forbidden, "This token may not do that for \(account).")
        }
        return account
    }

    func findDevice() async throws -> DeviceResponse {
        let owner = try await account(requiringAnyOf: [.devices, .metering])
        let text = parameter("externalId")
        guard let name = ExternalID(written: text),
            let hash = try await context.client.devices(named: [name], of: owner)[name]?.nameHash,
            let device = try await context.client.first(
                ListResource.devices(externalIdHash: hash).withJSON)
        else { throw TokenProblem(.notFound, "\(owner) has no device with the id \(text).") }
        return DeviceResponse(device: device)
    }

    func sign(_ kind: TradingBody.Kind) async throws -> TransactionResponse {
        let account = try await account(requiringAnyOf: .trading)
        let bytes = Array(
            try await http.body.collect(upTo: TradingBody.byteLimit).readableBytesView)
        let body = try TradingBody(kind, parsing: bytes)
        let scope = Outbox.Scope(key: caller.key.publicKey, account: account, action: kind.action)
        let signer: Signer = context.signer(account, caller.key)
        let trading: Trading = Trading(account, context.client)
        let keyed: Outbox.Operation? = operation(bytes, scope: scope)
        var actions: [AnyAction] = []
        do {
            let created: CreatedResource = try await once(bytes, scope: scope) {
                actions = try await body.actions(trading)
                let receipt = try await signer.submit(actions[0], channel: .api)
                return CreatedResource(path: Resource.entry(receipt.index).path)
            }
            guard let move = try body.move(), let first = created.number else {
                return TransactionResponse(url: created.path)
            }
            let entries: [LogIndex] = try await context.outbox.finishMove(
                move, planned: actions, after: LogIndex(UInt64(first)),
                of: keyed ?? Outbox.Operation(number: Seal.random()), by: signer, channel: .api)
            return TransactionResponse(url: created.path, entries: entries)
        } catch let interruption as MoveInterrupted {
            throw Self.problem(interruption, hasKey: keyed != nil)
        } catch let failure as ClientFailure {
            guard case .unsettled(let transaction, _) = failure else { throw failure }
            if let move = try body.move(),
                let interruption = await MoveInterrupted(pending: failure, of: move, trading)
            {
                throw Self.problem(interruption, hasKey: keyed != nil)
            }
            return TransactionResponse(url: "\(TransactionRecord.list.path)/\(transaction)")
        }
    }

    private static func problem(_ interruption: MoveInterrupted, hasKey: Bool) -> TokenProblem {
        let advice: String =
            hasKey
            ? "The same Idempotency-Key moves only the rest."
            : "Check the account's transactions, and request only the rest."
        return TokenProblem(
            interruption.isTemporary && hasKey ? .serviceUnavailable : .conflict,
            "\(interruption.phrase) \(advice)")
    }

    /// Nil for a request without an Idempotency-Key.
    private func operation(_ content: [UInt8], scope: Outbox.Scope?) -> Outbox.Operation? {
        guard let name = HTTPField.Name("Idempotency-Key"), let key = http.headers[name] else {
            return nil
        }
        return Outbox.Operation(
            number: Digest.sha256(caller.token + Array(key.utf8)).bytes,
            request: Digest.sha256(Array(http.uri.description.utf8) + content).hex, scope: scope)
    }

    /// Runs `work` once for each Idempotency-Key.
    ///
    /// - Parameters:
    ///   - content: the body or its hash. A key must not be reused with other content.
    ///   - scope: where the ledger shows the operation, if it signs one transaction.
    /// - Returns: the resource that `work` returned, now or for an earlier request.
    func once(
        _ content: [UInt8], scope: Outbox.Scope? = nil, _ work: () async throws -> CreatedResource
    ) async throws -> CreatedResource {
        guard let operation = operation(content, scope: scope) else { return try await work() }
        let reused = TokenProblem(
            .unprocessableContent,
            "This Idempotency-Key was already used for a different request; nothing was done.")
        let outcome: Outbox.Outcome<CreatedResource>
        do {
            outcome = try await context.outbox.once(
                operation, recovered: { CreatedResource(path: Resource.entry($0).path) }, work: work
            )
        } catch is Outbox.OtherRequest {
            throw reused
        }
        switch outcome {
        case .done(let created), .doneBefore(let created, isSameInput: true): return created
        case .doneBefore(_, isSameInput: false): throw reused
        case .running:
            throw TokenProblem(
                .conflict, "A request with this Idempotency-Key is running. Try again.")
        }
    }
}
