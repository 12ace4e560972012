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

extension Request {
    /// An empty one would make all of a careless client's requests the same.
    var idempotencyKey: String? {
        HTTPField.Name("Idempotency-Key").flatMap { headers[$0] }.flatMap { $0.isEmpty ? nil : $0 }
    }
}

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
        let work: StoredWork = .init(kind.work, body.text)
        let scope: JournalKey.Scope = .init(
            key: caller.key.publicKey, account: account, action: kind.action)
        let request: OperationRequest = operation(
            work, roles: .trading, content: bytes, scope: scope, isMove: kind != .reservation)
        do {
            let done: FinishedOperation<Void> = try await work.trade(
                as: request, by: context.signer(account, caller.key), channel: .api)
            return TransactionResponse(
                url: Resource.entry(done.number ?? LogIndex(0)).path,
                entries: done.receipts.map(\.index))
        } catch let invalid as InvalidRequest {
            throw body.problem(invalid)
        } catch ClientFailure.unsettled(let transaction, _) {
            return TransactionResponse(url: "\(TransactionRecord.list.path)/\(transaction)")
        }
    }

    /// The operation that the Idempotency-Key names, for work that the portal can finish by itself.
    ///
    /// - Parameter content: the body as the journal knows it.
    func operation(
        _ work: StoredWork, roles: KeyRoles, content: [UInt8], scope: JournalKey.Scope? = nil,
        isMove: Bool = false
    ) -> OperationRequest {
        guard let key = http.idempotencyKey else {
            return OperationRequest(work.name, roles: roles)
        }
        return context.outbox.request(
            work, key: key, roles: roles, from: caller.account,
            journal: journal(key, content, scope: scope, isMove: isMove))
    }

    /// The same for other work.
    ///
    /// - Parameter content: the body or its hash. A key must not be reused with other content.
    func operation(
        _ name: String, roles: KeyRoles, content: [UInt8], scope: JournalKey.Scope? = nil
    ) -> OperationRequest {
        guard let key = http.idempotencyKey else { return OperationRequest(name, roles: roles) }
        return context.outbox.request(
            name, key: key, input: Array((http.uri.query ?? "").utf8) + [0] + content, roles: roles,
            from: caller.account, journal: journal(key, content, scope: scope, isMove: false))
    }

    private func journal(_ key: String, _ content: [UInt8], scope: JournalKey.Scope?, isMove: Bool)
        -> JournalKey
    {
        JournalKey(
            number: Digest.sha256(caller.token + Array(key.utf8)).bytes,
            request: Digest.sha256(Array(http.uri.description.utf8) + content).hex, scope: scope,
            isMove: isMove)
    }
}
