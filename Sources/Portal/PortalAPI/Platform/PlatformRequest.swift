import Client
import FormData
import Hummingbird
import Intake
import Ledger
import LedgerSchema
import NIOCore
import PortalCore
import PortalImports
import Primitives
import Wire

/// A request with a valid token, and the account that it acts for.
struct PlatformRequest: Sendable {
    /// The items of an unpaged list that are in memory at a time.
    private static let chunkSize: Int = 500

    let service: PlatformService
    let caller: TokenClient
    /// The name or id in the path.
    let name: String
    /// The parameters' names are in lower case, since the platform's routes spell them differently.
    let query: PlatformFields
    let body: PlatformBody
    private(set) var account: AccountID
    private(set) var namesAccount: Bool = false
    private let idempotencyKey: String?

    var client: NodeClient { service.context.client }
    var store: PortalStore { service.context.store }
    var chain: any HostChain { service.chain }
    var directory: PlatformDirectory {
        PlatformDirectory(client: client, store: store, network: chain.network)
    }

    /// A list includes the caller's clients unless the request names an account.
    var scope: TotalsQuery { TotalsQuery(account, withClients: !namesAccount) }

    init(
        _ service: PlatformService, _ caller: TokenClient, name: String, query: PlatformFields,
        body: PlatformBody, idempotencyKey: String?
    )
        async throws
    {
        self.service = service
        self.caller = caller
        self.name = name.singleLine
        self.query = query
        self.body = body
        self.idempotencyKey = idempotencyKey
        account = caller.account
        let texts: [String] = ["organizationId", "orgId"].flatMap {
            [query[$0.lowercased()], body.json.members[$0]?.cell].compactMap(\.self)
        }
        // The platform treats 0 as no id, and its examples have it.
        for text in Set(texts).subtracting(["", "0"]) {
            let id: UInt64 = try PlatformFields(["organizationId": text]).number("organizationId")
            guard let named = try await store.account(platformID: id),
                try await !roles(for: [named]).isEmpty
            else {
                throw PlatformError(.forbidden, "This token may not act for organization \(id).")
            }
            guard !namesAccount || named == account else {
                throw PlatformError(.badRequest, "The request names two organizations.")
            }
            account = named
            namesAccount = true
        }
    }

    /// The operation that the request's Idempotency-Key names, or a new one.
    func operation(_ name: String, roles: KeyRoles) throws -> OperationRequest {
        guard let idempotencyKey else { return OperationRequest(name, roles: roles) }
        return service.context.outbox.request(
            name, key: idempotencyKey, input: try body.json.bytes(), roles: roles,
            from: caller.account, journal: JournalKey("api \(caller.token.hex) \(idempotencyKey)"))
    }

    static func query(of http: Request) -> PlatformFields {
        // Scripts in JavaScript send these words for parameters that they have not set.
        let pairs: [(String, String)] = FormValues(encoded: http.uri.query ?? "").filled
            .filter { !["undefined", "null"].contains($0.value) }.map { ($0.lowercased(), $1) }
        return PlatformFields(Dictionary(pairs) { "\($0),\($1)" })
    }

    /// The token's roles for those of the accounts for which it has any.
    func roles(for accounts: Set<AccountID>) async throws -> [AccountID: KeyRoles] {
        if accounts == [caller.account] { return [caller.account: caller.roles] }
        var key: ProtoKeyValue = ProtoKeyValue()
        key.account = caller.account.rawValue
        key.roles = caller.roles.rawValue
        let single: [KeyRoles] = (0..<UInt32.bitWidth).map { KeyRoles(rawValue: 1 << $0) }
            .filter(caller.roles.contains)
        return try await chain.read { [key] pages in
            var found: [AccountID: KeyRoles] = [:]
            for id in accounts {
                guard let account = try pages.message(ProtoAccountValue.self, for: .account(id))
                else { continue }
                for role in single where try pages.permits(key, role, for: id, account) {
                    found[id, default: []].insert(role)
                }
            }
            return found
        }
    }

    func may(_ wanted: KeyRoles, for account: AccountID) async throws -> Bool {
        try await roles(for: [account])[account]?.isDisjoint(with: wanted) == false
    }

    func signer(_ role: KeyRoles, for owner: AccountID) async throws -> Signer {
        guard try await may(role, for: owner) else {
            throw PlatformError(
                .forbidden, "This token lacks the permission “\(role.phrase)” for \(owner).")
        }
        return service.context.signer(owner, caller.key)
    }

    /// The device in the path.
    ///
    /// - Parameter role: the role that a change of the device needs; nil to read it.
    func device(changedWith role: KeyRoles? = nil, prefersName: Bool = false) async throws
        -> NamedDevice
    {
        var numbered: NamedDevice?
        if UInt64(decimal: name) != nil {
            let type: OrganizationType = OrganizationType(
                try await client.get(.account(account)).kind)
            if type == .buyer || type == .apiUser && !namesAccount {
                numbered = try await directory.device(number: name)
            }
        }
        let named: NamedDevice? = try await namedDevice()
        // The platform takes only names for changes, so an own name must win there.
        guard let device = prefersName || role != nil ? named ?? numbered : numbered ?? named,
            role == nil || !namesAccount || device.owner == account
        else { throw PlatformError.unknownDevice }
        if let role { _ = try await signer(role, for: device.owner) }
        return device
    }

    /// Finds the usual name, an external id, without a request to the node.
    private func namedDevice() async throws -> NamedDevice? {
        let naming: DeviceNaming = try await client.latestNaming(of: account)
        for hash in ExternalID(platformName: name).map(naming.hashes) ?? [] {
            let id: DeviceID? = try await chain.read { pages in
                try pages.message(ProtoReferenceValue.self, for: .externalID(hash)).map {
                    DeviceID($0.number)
                }
                .flatMap {
                    try pages.lastRevision(of: $0)?.value.owner == account.rawValue ? $0 : nil
                }
            }
            if let id { return NamedDevice(id: id, owner: account, hash: hash) }
        }
        return try await directory.devices(named: [name], of: account)[name]
    }

    /// The times between two parameters, of which either may be missing.
    func period(_ first: String, _ last: String) throws -> ClosedRange<Timestamp> {
        let start: Timestamp = query[first] == nil ? Timestamp(0) : try query.time(first)
        let end: Timestamp = query[last] == nil ? .maximum : try query.time(last)
        guard start <= end else { throw query.problem(last, "must not be before \(first)") }
        return start...end
    }

    /// An array of any length, which is sent while it is read.
    func stream(
        _ rows: Range<Int>, _ items: @escaping @Sendable (Range<Int>) async throws -> [PlatformJSON]
    ) -> Response {
        let body: ResponseBody = ResponseBody { writer in
            var separator: String = ""
            try await writer.write(ByteBuffer(string: "["))
            for first in stride(from: rows.lowerBound, to: rows.upperBound, by: Self.chunkSize) {
                let chunk: [PlatformJSON] = try await items(
                    (first..<first + Self.chunkSize).clamped(to: rows))
                guard !chunk.isEmpty else { continue }
                var buffer: ByteBuffer = ByteBuffer(string: separator)
                buffer.writeBytes(try PlatformJSON.array(chunk).bytes().dropFirst().dropLast())
                try await writer.write(buffer)
                separator = ","
            }
            try await writer.write(ByteBuffer(string: "]"))
            try await writer.finish(nil)
        }
        return Response(status: .ok, headers: PlatformJSON.headers, body: body)
    }
}
