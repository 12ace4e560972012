import Consensus
import FairShares
import Foundation
package import Gateway
package import Ledger
package import LedgerSchema
import OffChainStore
import Peering
package import Primitives
import Store
import Wire

/// The node's side of the gateway: submissions go to the driver's inbox, questions to the store.
package struct NodeGateway: LedgerGateway {
    package let network: NetworkIdentity
    let store: ChainStore
    let profiles: ProfileStore
    let inbox: Inbox
    let checked: CheckedTransactions
    let signers: KnownSigners
    let health: NodeHealth
    let version: String
    let environment: NodeEnvironment
    let peering: PeeringService?

    let gate: ReadGate
    let shelf: CosignatureShelf
    let audience: ProfileAudience
    let admission: Admission
    let restoreGate: RestoreGate
    let nameRegistry: NameRegistry
    let samples: SampleCache = SampleCache()
    package var documents: (any DocumentGateway)?
    package var market: (any MarketGateway)?

    var claims: ClaimIndex { ClaimIndex(of: store, network: network.hash) }
    var now: Timestamp { Timestamp(environment.time() / 1_000) }

    /// A question to the store.
    ///
    /// - Throws: ``GatewayError`` when too many wait or the store cannot answer now.
    func read<Result: Sendable>(
        _ body: @Sendable @escaping (ChainAccess) throws -> Result
    ) async throws -> Result {
        do {
            return try await gate.pass { try await store.read(body) }
        } catch let error as StoreError where error.disposition == .retry {
            throw GatewayError.unavailable(error.description)
        }
    }

    /// The same, of things as they are at the node's time.
    func readNow<Result: Sendable>(
        _ body: @Sendable @escaping (ChainAccess, Timestamp) throws -> Result
    ) async throws -> Result {
        let time = now
        return try await read { try body($0, time) }
    }

    package func status() async throws -> NodeStatus { presentStatus }

    var presentStatus: NodeStatus {
        health.status(
            version: version, network: network.hash, base: store.base,
            newer: health.isRefusing ? newerProgram : nil)
    }

    package func totals() async throws -> NetworkTotals {
        let height = health.status(version: version, network: network.hash).height
        return try await read { try $0.totals(height: height) }
    }

    /// A question or an order to the registry.
    ///
    /// - Throws: ``GatewayError`` when it cannot be done now.
    func registry<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch let error as RegistryError where error.isTemporary {
            throw GatewayError.unavailable(error.description)
        }
    }

    // MARK: Profiles

    package func storeProfiles(_ documents: [[UInt8]]) async throws {
        let parsed = documents.compactMap { Profile(parsing: $0) }
            .map { (json: Data($0.bytes), root: $0.root) }
        let committed = try await read { access in
            try parsed.filter { try access.isCommitted($0.root) }
        }
        try await chargeNew(committed)
        let kept =
            committed.isEmpty ? [] : try await registry { try await profiles.store(committed) }
        guard parsed.count == documents.count else {
            throw GatewayError.profileRefused("this is not a profile")
        }
        guard committed.count == parsed.count else {
            throw GatewayError.profileRefused("no account has committed to this profile")
        }
        guard !kept.contains(false) else {
            throw GatewayError.profileRefused("this profile was erased")
        }
    }

    /// Anybody can send a profile again, so only new ones count against their owners' shares.
    private func chargeNew(_ committed: [(json: Data, root: Digest)]) async throws {
        let known = try await registry { try await profiles.lookUp(committed.map(\.root)) }
        let new: [(json: Data, root: Digest)] = zip(committed, known)
            .filter { $1.json == nil && $1.order == nil }.map(\.0)
        let bytes: [AccountID?: Int] = try await read { access in
            try new.reduce(into: [:]) {
                $0[try access.owner(ofProfile: $1.root), default: 0] += $1.json.count
            }
        }
        for case (let owner?, let count) in bytes {
            try admission.shares.spend(count, of: .profiles, for: .account(owner), at: now)
        }
    }

    package func profile(_ request: ProfileRequest) async throws -> [UInt8]? {
        guard request.isValid(network: network.hash, at: now) else {
            throw GatewayError.notPermitted(
                "the signature does not match, or its time is more than "
                    + "\(ProfileRequest.validitySeconds) s away from the node's")
        }
        try await awaitErasures()
        let isPermitted = try await read { access in
            try access.mayRead(profile: request.root, key: request.key)
        }
        guard isPermitted else {
            throw GatewayError.notPermitted(
                "the key is not an admin or devices key of the profile's owner, of a delegate in "
                    + "those roles, or of the initiative")
        }
        return try await registry { try await profiles.profile(root: request.root) }
            .map { Array($0) }
    }

    package func eraseProfile(
        root: Digest, key: PublicKey, signature: Signature
    ) async throws {
        let payload = network.hash.bytes + root.bytes
        guard key.verifies(signature, .profileErasure, payload) else {
            throw GatewayError.profileRefused("the signature does not match")
        }
        let isOwner = try await read { access in
            try access.commits(to: root, key: key)
        }
        guard isOwner else {
            throw GatewayError.profileRefused(
                "the key is not an admin or devices key of an account with this profile")
        }
        let order = ProfileErasure(root: root, key: key, signature: signature)
        try await registry { try await profiles.erase([ProfileStore.Order(order)]) }
        // To whoever is there; the others ask when they are back.
        let bytes = PeerMessage.erase(ErasureMessage.order(order)).bytes
        for peer in peering?.peers ?? []
        where peer.role == .authority || audience.readers.contains(peer.key) {
            peering?.send(bytes, to: peer.key, lane: .bulk)
        }
    }
}

extension NodeGateway {
    package func head(beyond height: Height, withinMilliseconds limit: Int) async -> HeadNews {
        await health.watch.head(beyond: height, withinMilliseconds: limit)
    }

    package func blocks(before: Height?, limit: Int) async throws -> [BlockRecord] {
        try await read { try $0.blocks(before: before, limit: limit) }
    }

    package func block(_ height: Height) async throws -> BlockRecord? {
        try await read { try $0.block(height) }
    }

    package func block(hash: Digest) async throws -> BlockRecord? {
        try await read { try $0.block(hash: hash) }
    }

    package func transaction(_ id: Digest) async throws -> TransactionRecord? {
        try await read { try $0.transaction(id) }
    }

    package func transaction(at index: LogIndex) async throws -> TransactionRecord? {
        try await read { try $0.transaction(at: index) }
    }

    package func transactionBytes(at index: LogIndex) async throws -> [UInt8]? {
        try await read { try $0.transactionBytes(at: index).map { Array($0) } }
    }

    package func key(_ key: PublicKey) async throws -> KeyRecord? {
        try await read { access in
            try access.message(ProtoKeyValue.self, for: .key(key))
                .map { KeyRecord(key: key, value: $0) }
        }
    }

    package func devices(externalIDs hashes: [Digest]) async throws -> [DeviceRecord?] {
        try await readNow { access, time in
            try hashes.map { hash in
                try access.message(ProtoReferenceValue.self, for: .externalID(hash))
                    .flatMap { try access.deviceRecord(DeviceID($0.number), at: time) }
            }
        }
    }

    package func openAssignments(of devices: [DeviceID]) async throws -> [OpenAssignment?] {
        try await read { try devices.map($0.openAssignment) }
    }

    package func reads(
        touching periods: [DevicePeriod], limit: Int
    ) async throws -> [[ReadRecord]] {
        try await read { try $0.reads(touching: periods, limit: limit) }
    }

    package func months(
        of device: DeviceID, before: CivilMonth?, limit: Int
    ) async throws -> [DeviceMonthRecord] {
        try await readNow { try $0.months(of: device, before: before, limit: limit, at: $1) }
    }

    package func issuance(
        of device: DeviceID, from first: CivilMonth
    ) async throws -> IssuanceRecord {
        try await read { try $0.issuance(of: device, from: first) }
    }

    package func lots(holding range: DRECRange) async throws -> [LotRecord]? {
        try await readNow { try $0.lots(holding: range, at: $1) }
    }

    package func accountsAffected(by subject: OversightSubject, isLifted: Bool) async throws
        -> [AccountID: UInt64]
    {
        try await readNow { try $0.accountsAffected(by: subject, isLifted: isLifted, at: $1) }
    }

    package func accounts(relyingOn ranges: [DRECRange]) async throws -> [AccountID: UInt64] {
        try await readNow { try $0.accounts(relyingOn: ranges, at: $1) }
    }

    package func replacements(of producer: AccountID, from devices: DeviceRanges?) async throws
        -> RecallScope
    {
        try await readNow { try $0.replacements(of: producer, from: devices, at: $1) }
    }

    package func scope(ofRecall entry: LogIndex) async throws -> RecallScope? {
        try await readNow { try $0.scope(ofRecall: entry, at: $1) }
    }

    package func scope(of readings: FalseReadings) async throws -> RecallScope {
        // Too little would be recalled.
        try requireAllReadings()
        return try await readNow { try $0.scope(of: readings, at: $1) }
    }

    package func provenance(of range: DRECRange) async throws -> ProvenanceRecord? {
        try await readNow { try $0.provenance(of: range, at: $1) }
    }

    package func readings(behind ranges: [DRECRange], limit: Int) async throws -> [ReadWindow] {
        try await read { try $0.readings(behind: ranges, limit: limit) }
    }

    package func periods(of range: DRECRange) async throws -> GenerationPeriods? {
        try await read { try $0.periods(of: range) }
    }

    package func generation(of ranges: [DRECRange]) async throws -> GenerationSummary {
        try await read { try $0.generation(of: ranges) }
    }
}
