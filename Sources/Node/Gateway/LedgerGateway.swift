package import Foundation
package import Ledger
package import LedgerSchema
package import Merkle
package import Primitives
package import Verifier
package import Wire

/// What an outsider may ask of a node or submit to it. Nothing else of a node is reachable.
package protocol LedgerGateway: Sendable {
    /// The network's name, hash and founding document.
    var network: NetworkIdentity { get }
    var documents: (any DocumentGateway)? { get }
    var market: (any MarketGateway)? { get }
    var names: (any NameGateway)? { get }

    func status() async throws -> NodeStatus
    /// What operators ask.
    func operation() async throws -> OperationStatus
    func totals() async throws -> NetworkTotals

    /// Takes canonical `SignedTransaction`s in their order: decoded, their signers looked up, their
    /// signatures checked. It does not wait for the rules; ``settled(_:withinMilliseconds:)`` does.
    ///
    /// - Returns: for each the transaction's id, or what is wrong, which keeps no other one back: a
    ///   ``Ledger/Refusal`` of the envelope, the signers or the signatures, or a ``GatewayError``.
    ///   Received is not final: a crash may lose it, and sending the same bytes again is safe.
    func submit(_ transactions: [[UInt8]]) async -> [Result<Digest, any Error>]
    /// Waits until a transaction that was received is decided.
    ///
    /// - Parameter withinMilliseconds: 0 looks without waiting.
    /// - Returns: nil when it is not final within the time, or not known.
    /// - Throws: ``Ledger/Refusal`` when the rules said no; ``GatewayError``.
    func settled(_ id: Digest, withinMilliseconds: Int) async throws -> SettledTransaction?
    /// Why the rules refused a transaction, as long as the node remembers.
    func refusal(of id: Digest) async -> Refusal?
    /// Whether a transaction was received and is not final yet.
    func isPending(_ id: Digest) async -> Bool
    /// The operations of an id that a key can continue, from one view of the state.
    func operationState(_ id: Data, of key: PublicKey) async throws -> OperationState
    /// The receipts that steps would get now.
    ///
    /// - Throws: the ``Ledger/Refusal`` that a submission would get.
    func dryRun(steps: [UnsignedStep]) async throws -> [ProtoReceipt]
    /// The rows that the rules would refuse, after withdrawing the replaced readings.
    ///
    /// - Parameters:
    ///   - isDeferred: whether rows above the expected generation are held, not refused.
    ///   - takesEvidence: whether rows of attested devices are checked as evidence, not refused.
    func dryRun(
        reads: [ReadRow], of account: AccountID, replacing replaced: [ProtoReplacedReads],
        isDeferred: Bool, takesEvidence: Bool
    ) async throws -> ReadsDryRun
    /// The outcome of each row's energy, after `spent` Wh of the account's allowance are gone.
    func dryRun(grading rows: [ReadRow], of account: AccountID, spent: UInt64) async throws
        -> [RowOutcome]
    /// The new devices that the rules would refuse.
    func dryRun(devices: [ProtoDeviceRegistration], of account: AccountID) async throws
        -> [RowRefusal]
    /// Stores the off-chain profiles whose roots the chain commits to, and then throws if there
    /// were others.
    func storeProfiles(_ documents: [[UInt8]]) async throws
    /// A profile as JSON, if this node has it and it was not erased.
    ///
    /// - Throws: ``GatewayError/notPermitted(_:)`` unless the request is signed by an admin or
    ///   devices key of the owner, of an account that may act for it in one of those roles, or of
    ///   the initiative, within the last minutes.
    func profile(_ request: ProfileRequest) async throws -> [UInt8]?
    /// Erases a profile on its owner's word.
    ///
    /// - Parameters:
    ///   - key: an admin or devices key of the owner.
    ///   - signature: over ``Primitives/HashTag/profileErasure`` and the network's hash ‖ root.
    func eraseProfile(root: Digest, key: PublicKey, signature: Signature) async throws

    /// Waits until the head is beyond a height.
    ///
    /// - Parameter withinMilliseconds: 0 looks without waiting.
    func head(beyond height: Height, withinMilliseconds: Int) async -> HeadNews

    func blocks(before: Height?, limit: Int) async throws -> [BlockRecord]
    func block(_ height: Height) async throws -> BlockRecord?
    func block(hash: Digest) async throws -> BlockRecord?
    func transaction(_ id: Digest) async throws -> TransactionRecord?
    func transaction(at index: LogIndex) async throws -> TransactionRecord?
    /// The bytes that were submitted, with the detached reads.
    func transactionBytes(at index: LogIndex) async throws -> [UInt8]?

    func key(_ key: PublicKey) async throws -> KeyRecord?
    /// The device of each hash of an external id.
    func devices(externalIDs hashes: [Digest]) async throws -> [DeviceRecord?]
    /// For each device the attested project that it feeds without an end date.
    func openAssignments(of devices: [DeviceID]) async throws -> [OpenAssignment?]
    /// Each period's readings, newest first, for as many periods as fit into `limit` readings.
    func reads(touching periods: [DevicePeriod], limit: Int) async throws -> [[ReadRecord]]
    /// The latest months first.
    func months(
        of device: DeviceID, before: CivilMonth?, limit: Int
    ) async throws -> [DeviceMonthRecord]
    /// How much of a device's energy was issued and spent, by month from a first one on.
    func issuance(of device: DeviceID, from first: CivilMonth) async throws -> IssuanceRecord
    /// Newest first by start.
    ///
    /// - Parameter month: only those that start in it (UTC); nil for all.
    func reads(
        of device: DeviceID, in month: CivilMonth?, before: Timestamp?, limit: Int
    ) async throws -> [ReadRecord]
    /// The lots that hold a range now; nil where a part of it was never minted.
    ///
    /// - Throws: ``Ledger/RangeTooWideError``.
    func lots(holding range: DRECRange) async throws -> [LotRecord]?
    /// The kWh that a suspension puts in doubt now, or no longer once it is lifted, by holder,
    /// buyer in escrow and registrar.
    func accountsAffected(by subject: OversightSubject, isLifted: Bool) async throws -> [AccountID:
        UInt64]
    /// The same for any D-RECs.
    func accounts(relyingOn ranges: [DRECRange]) async throws -> [AccountID: UInt64]
    /// The sample of the energy that was issued before an entry; nil draws from all of it.
    func sample(of plan: ProtoInspectionPlan, before entry: LogIndex?, seed: Digest) async throws
        -> ProtoInspectionSample
    func inspections(covering ranges: [DRECRange]) async throws -> InspectionCoverage
    /// Nil if there is no such recall.
    func scope(ofRecall entry: LogIndex) async throws -> RecallScope?

    /// The D-RECs that a producer can give for recalled ones, of some devices or of all.
    func replacements(of producer: AccountID, from devices: DeviceRanges?) async throws
        -> RecallScope
    /// The D-RECs that a recall of some readings has to name.
    func scope(of readings: FalseReadings) async throws -> RecallScope
    /// Nil where a part of the range was never minted.
    ///
    /// - Throws: ``Ledger/RangeTooWideError``.
    func provenance(of range: DRECRange) async throws -> ProvenanceRecord?
    /// When and by which devices D-RECs were generated: exact, at the cost of their readings.
    func generation(of ranges: [DRECRange]) async throws -> GenerationSummary
    /// When the MWh of a range were generated; nil where a part of it was never minted.
    func periods(of range: DRECRange) async throws -> GenerationPeriods?
    /// The first readings behind some D-RECs, each once, as far as the node holds them.
    func readings(behind ranges: [DRECRange], limit: Int) async throws -> [ReadWindow]
    /// The latest reading for attestors that has a claim id.
    func reading(claim id: Digest) async throws -> ReadRecord?
    /// What proves a subject to anybody who has the genesis document, as of the head; nil where
    /// there is no such subject.
    ///
    /// - Parameter earlier: the size of a log that the head's is shown to go on from.
    /// - Throws: ``Verifier/ProofUnavailableError``, ``Ledger/RangeTooWideError``.
    func proof(
        of subject: ProofSubject, goingOnFrom earlier: UInt64?, form: ProofForm
    ) async throws -> ProofFile?

    /// A page of any list; it may have fewer items than `limit` and go on all the same.
    func list<Item: Listed>(
        _ query: ListQuery<Item>, behind position: Item.Position?, limit: Int
    ) async throws -> ListPage<Item, Item.Position>
    /// How many items a list has, counted up to a limit.
    func count<Item: Listed>(_ query: ListQuery<Item>, upTo limit: Int) async throws -> ListCount
    /// An item of a list by its number; nil where there is none.
    func item<Item: NumberedItem>(_ number: UInt64) async throws -> Item?
    /// Several items in the order of their numbers. Unknown numbers are omitted.
    func items<Item: NumberedItem>(_ numbers: [UInt64]) async throws -> [Item]
    /// The reads of an entry in the order of its rows, as the rules took them, from a row on; nil
    /// where the node does not hold the entry.
    func reads(by entry: LogIndex, from row: Int, limit: Int) async throws -> [ReadRecord]?

    /// What came to the projects of a reservation, the latest month first.
    func reservedMonths(of projects: [PoolID]) async throws -> [ReservedMonth]
    /// Devices that a reservation asks for, in ascending order; nil where there is none.
    func reservedDevices(
        of entry: LogIndex, owner: AccountID?, after last: DeviceID?, limit: Int
    ) async throws -> [ReservedDevice]?
    /// The reservations that a device is given to and that are not over, the earliest first.
    func promises(of device: DeviceID) async throws -> [DevicePromise]
    /// The devices that are suspended, or whose owners are, ascending.
    func suspended(among devices: DeviceRanges) async throws -> [DeviceID]
    /// Devices that can be reserved, as many as one reservation asks for.
    func selection(_ criteria: DeviceCriteria) async throws -> DeviceSelection
    /// Available D-RECs of an account that are wholly of some origin: the oldest first.
    func matching(
        _ origin: EnergyOrigin, of owner: AccountID, atMost count: UInt64, after: LotPosition?
    ) async throws -> ListPage<DRECRange, LotPosition>
    /// Programmes of registries, each as it is latest, ascending.
    func programmes() async throws -> [ProgrammeRecord]
    /// Unresolved double claims from rules before 7, ascending by their numbers.
    func doubleClaims(after number: UInt64, limit: Int) async throws -> [DoubleClaimRecord]
    /// What units of an offer cost; nil where there is no such offer, or not so many.
    func quote(of offer: LogIndex, units: UInt64) async throws -> QuoteRecord?
    /// What the EACs that a range touches are made of; at most so many records.
    func granules(of range: DRECRange, limit: Int) async throws -> [GranuleRecord]
    /// Who stands behind a range; nil for energy that neither attestors nor registries know.
    func verifiedEnergy(of range: DRECRange) async throws -> VerifiedEnergy?
    /// Accounts and beneficiaries by the beginnings of the words in their names.
    func named(_ text: String, limit: Int) async throws -> NameMatches
    /// The network's numbers by kind, country, month and day.
    func statistics() async throws -> NetworkStatistics
    /// The exact totals of an account, optionally with those of its clients.
    func totals(_ query: TotalsQuery) async throws -> AccountTotals
    /// The accounts that one has registered or may act for, ascending.
    func clients(
        _ query: TotalsQuery, after last: AccountID?
    ) async throws -> ListPage<ClientRecord, AccountID>
    /// A sorted page of an account's devices, optionally with those of its clients.
    func fleet(_ query: FleetQuery) async throws -> FleetPage

    /// The network's parameters by when they take effect, the latest first.
    func parameters(before: Timestamp?, limit: Int) async throws -> [ParametersRecord]
    /// Yields by country, then by when they take effect.
    func yields(
        of country: CountryCode?, after: YieldRecord.Position?, limit: Int
    ) async throws -> [YieldRecord]
    /// Sets of authorities by epoch, the latest first.
    func authoritySets(before: Epoch?, limit: Int) async throws -> [AuthoritySetRecord]
    /// An authority change by the log index of its proposal.
    func authorityChange(_ number: LogIndex) async throws -> AuthorityChange?
    /// Authority changes, open and over, the newest proposal first.
    func authorityChanges(before: LogIndex?, limit: Int) async throws -> [AuthorityChange]
    /// Keys that were shown for a seat and not used yet, by account.
    func authorityJoins(after: AccountID?, limit: Int) async throws -> [AuthorityJoinsRecord]
    /// Authorities that signed twice, as members put them on record, the latest epoch first.
    func doubleVotes(
        before: DoubleVoteRecord.Position?, limit: Int
    ) async throws -> [DoubleVoteRecord]
    /// Who may act for an account, and who might once, by delegate.
    func delegations(
        of account: AccountID, after: AccountID?, limit: Int
    ) async throws -> [DelegationRecord]
    /// The revisions of a device, the latest first.
    func revisions(
        of device: DeviceID, before: Timestamp?, limit: Int
    ) async throws -> [DeviceRecord]
    /// The newest state of the log that a quorum of authorities has cosigned, as a signed note
    /// (C2SP tlog-checkpoint); nil while there is none.
    func checkpoint() async throws -> String?
    /// The hashes of a tile of the log; nil where they are not here.
    func logTile(_ tile: LogTile) async throws -> [UInt8]?
    /// The entries under a tile of level 0, each behind its length (C2SP tlog-tiles).
    func logEntries(_ bundle: LogTile) async throws -> [UInt8]?
    /// An entry with its path to the root of the first `size` entries; nil where either is not
    /// here.
    func loggedEntry(_ index: LogIndex, in size: UInt64) async throws -> LoggedEntry?
    /// The canonical receipt of an entry.
    func receiptBytes(at index: LogIndex) async throws -> [UInt8]?
    /// The 48-byte records of the energy that an entry placed.
    func placementBytes(at index: LogIndex) async throws -> [UInt8]?
    /// The deferred reads of an entry.
    func evidence(_ entry: LogIndex) async throws -> EvidenceRecord?
    /// Deferred reads, newest first.
    func evidence(before: LogIndex?, limit: Int) async throws -> [EvidenceRecord]
}

/// Which network a node serves.
package struct NetworkIdentity: Sendable {
    package let name: String
    package let hash: Digest
    /// The founding document's canonical JSON.
    package let genesis: [UInt8]

    package init(name: String, hash: Digest, genesis: [UInt8]) {
        self.name = name
        self.hash = hash
        self.genesis = genesis
    }

    /// An id in any form; a device's DID too, where it is of this network.
    package func identifier(_ text: String) -> Identifier? {
        if let did = DeviceDID(text), did.isOf(hash) { return .device(did.device) }
        return Identifier(text)
    }
}

/// A node's health and place in the chain.
package struct NodeStatus: Sendable {
    package let height: Height
    package let headHash: Digest
    /// The head's time in milliseconds.
    package let headTimeMilliseconds: UInt64
    package let logSize: UInt64
    package let logRoot: Digest
    package let stateRoot: Digest
    package let epoch: Epoch
    package let view: View
    package let authorities: [String]
    package let pendingTransactions: Int
    /// Why the node is not ready, or nil.
    package let notReadyBecause: String?
    /// What to do about that, in sentences; empty where there is nothing to do.
    package let advice: String
    /// What readers should know of a node that is ready, or nil: what it shows is right all the
    /// same.
    package let warning: String?
    package let version: String
    /// The block after which the node's own history begins; nil where it begins with genesis.
    package let base: FinalHeader?

    package init(
        height: Height, headHash: Digest, headTimeMilliseconds: UInt64, logSize: UInt64,
        logRoot: Digest, stateRoot: Digest, epoch: Epoch, view: View, authorities: [String],
        pendingTransactions: Int, notReadyBecause: String?, advice: String = "",
        warning: String? = nil, version: String, base: FinalHeader? = nil
    ) {
        self.height = height
        self.headHash = headHash
        self.headTimeMilliseconds = headTimeMilliseconds
        self.logSize = logSize
        self.logRoot = logRoot
        self.stateRoot = stateRoot
        self.epoch = epoch
        self.view = view
        self.authorities = authorities
        self.pendingTransactions = pendingTransactions
        self.notReadyBecause = notReadyBecause
        self.advice = advice
        self.warning = warning
        self.version = version
        self.base = base
    }
}

/// Why a node cannot answer or take something in, other than by the rules.
package enum GatewayError: Error, Equatable, Sendable {
    /// Too much waits already; try again later.
    case busy
    /// The node is stopping or cannot write; the text says why, in words that anybody may read.
    case unavailable(String)
    /// The key may not see it; the text says why.
    case notPermitted(String)
    /// The rules refuse a transaction as things stand. Other nodes have it too, so that a block of
    /// that time or an earlier one may still take it.
    case refusedForNow(Refusal, until: Timestamp)
    /// A profile or an erasure that does not fit the chain; the text says why.
    case profileRefused(String)
    /// The answer needs history from before this node's snapshot; the text names the question.
    case beforeHistory(String)
}
