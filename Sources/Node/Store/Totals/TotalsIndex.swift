import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Keeps each account's totals. They follow from the state, so blocks, a snapshot and a migration
/// all arrive at the same rows.
struct TotalsIndex {
    static let tables = """
        CREATE TABLE account_sum (
            account INTEGER NOT NULL, topic INTEGER NOT NULL, key INTEGER NOT NULL,
            value INTEGER NOT NULL, PRIMARY KEY (account, topic, key)) STRICT, WITHOUT ROWID;
        CREATE TABLE device_summary (
            device INTEGER PRIMARY KEY, owner INTEGER NOT NULL, effective INTEGER NOT NULL,
            closed INTEGER NOT NULL, kind INTEGER NOT NULL, country INTEGER NOT NULL,
            watts INTEGER NOT NULL, latitude INTEGER NOT NULL, commissioned INTEGER NOT NULL,
            last_reading INTEGER NOT NULL) STRICT
        """

    /// Bounds the memory of indexing a whole state.
    private static let leavesPerWrite = 10_000

    private let access: ChainAccess
    private var projects: [PoolID: ProtoProjectValue] = [:]
    private var sums = AccountSums()
    var devices: DeviceTotalsIndex

    init(_ access: ChainAccess) {
        self.access = access
        devices = DeviceTotalsIndex(access)
    }

    /// Fills the empty tables from the state.
    static func build(_ access: ChainAccess) throws {
        var (index, count) = (TotalsIndex(access), 0)
        let kinds: [StateKind] = [
            .account, .device, .deviceMonth, .segment, .lot, .retirement, .evidence, .verification,
        ]
        for kind in kinds {
            try access.forEachLeaf(of: kind) { key, data in
                switch kind {
                case .deviceMonth:
                    let month = try access.decode(ProtoDeviceMonthValue.self, data, key)
                    try index.devices.replaceMonth(key, nil, by: month)
                case .lot:
                    let lot = try access.decode(ProtoLotValue.self, data, key)
                    let amount = lot.last &+ 1 &- key.word2
                    index.hold(amount, lot.status, key.series.vintage, of: lot.owner, sign: 1)
                default: try index.count(key, data, sign: 1)
                }
                count += 1
                if count.isMultiple(of: leavesPerWrite) { try index.write() }
            }
        }
        try index.write()
    }

    /// Subtracts the leaves that a block replaces. Call it before its state is written.
    mutating func begin(_ block: FinalBlock) throws {
        for (key, _) in block.changes {
            switch key.kind {
            case .account, .evidence, .verification:
                if let old = try access.value(for: key) { try count(key, old, sign: -1) }
            default: continue
            }
        }
    }

    /// Adds the block's leaves. Call it after its state is written.
    mutating func finish(_ block: FinalBlock) throws {
        for case (let key, let data?) in block.changes { try count(key, data, sign: 1) }
        try write()
    }

    mutating func hold(
        _ kilowattHours: UInt64, _ status: ProtoLotStatus, _ vintage: UInt32, of owner: UInt64,
        sign: Int64
    ) {
        let key = AccountSums.holdingKey(vintage, status)
        sums.add(kilowattHours, .held, key, of: owner, sign: sign)
    }

    private mutating func write() throws {
        try devices.finish()
        try sums.write(to: access)
        projects.removeAll()
    }

    /// The account's own leaf goes on counting for the sponsor that registered it.
    private mutating func countSponsor(_ key: StateKey, _ data: Data, sign: Int64) throws {
        let value: ProtoSponsorshipValue = try access.decode(ProtoSponsorshipValue.self, data, key)
        sums.add(1, .sponsored, key.word0, of: value.sponsor, sign: sign)
        if let first = try access.account(AccountID(key.word0))?.sponsor, first > 0 {
            sums.add(1, .sponsored, key.word0, of: first, sign: -sign)
        }
    }

    private mutating func count(_ key: StateKey, _ data: Data, sign: Int64) throws {
        switch key.kind {
        case .device: try devices.revise(key.word0)
        case .sponsorship: try countSponsor(key, data, sign: sign)
        case .account:
            let account = try access.decode(ProtoAccountValue.self, data, key)
            for delegate in account.delegates {
                sums.add(1, .delegators, key.word0, of: delegate, sign: sign)
            }
            if account.sponsor > 0 {
                sums.add(1, .sponsored, key.word0, of: account.sponsor, sign: sign)
            }
            if account.status == .pending { count(.pendingAccounts, [AccountSums.network], sign) }
        case .evidence:
            let evidence = try access.decode(ProtoEvidenceValue.self, data, key)
            if evidence.review == .held {
                count(.heldReviews, [evidence.account, AccountSums.network], sign)
            } else if evidence.review == .released, evidence.mintedAt == 0 {
                count(.releasedReviews, [evidence.account], sign)
            } else if !evidence.waiting.isEmpty {
                count(.waitingReadings, [evidence.account], sign)
            }
        case .verification:
            let value = try access.decode(ProtoVerificationValue.self, data, key)
            count(AttestedSubmission(entry: LogIndex(key.word0), value: value), sign)
        // Segments and retirements are written once and never change.
        case .segment: try countIssued(key, data, within: 0..<UInt64.max, sign: sign)
        case .retirement:
            let retirement = try access.decode(ProtoRetirementValue.self, data, key)
            guard retirement.reason == .correction else { return }
            for range in retirement.ranges.compactMap({ DRECRange($0) }) {
                try withdraw(range, from: retirement.account)
            }
        default: break
        }
    }

    private mutating func count(_ counter: WorkCounter, _ accounts: [UInt64], _ sign: Int64) {
        for account in accounts { sums.add(1, .work, counter.rawValue, of: account, sign: sign) }
    }

    private mutating func count(_ verification: AttestedSubmission, _ sign: Int64) {
        let attestors = verification.value.attestations.filter { $0.revokedAt == 0 }.map(\.account)
        count(.attestations, attestors, sign)
        let counter: WorkCounter
        switch verification.status {
        case .issued, .corrected: return
        case .frozen: counter = .frozenVerifications
        case .open: counter = attestors.count > 1 ? .attestedVerifications : .openVerifications
        }
        count(counter, [verification.value.account, AccountSums.network], sign)
        count(.pendingAttestations, attestors, sign)
    }

    // MARK: Issued energy

    private mutating func withdraw(_ range: DRECRange, from holder: UInt64) throws {
        let (series, energy) = (range.series, range.energy)
        sums.add(range.count, .withdrawn, UInt64(series.vintage), of: holder, sign: 1)
        let start = StateKey.segment(series, offset: energy.lowerBound)
        let first = try access.last(atOrBefore: start, downTo: .segment(series, offset: 0))
        let segments = try access.leaves(
            from: first?.key ?? start, upTo: .segment(series, offset: energy.upperBound - 1),
            limit: .max)
        for leaf in segments { try countIssued(leaf.key, leaf.value, within: energy, sign: -1) }
    }

    private mutating func countIssued(
        _ key: StateKey, _ data: Data, within energy: Range<UInt64>, sign: Int64
    ) throws {
        let segment = try access.decode(ProtoSegmentValue.self, data, key)
        guard let producer = try producer(of: LogIndex(segment.entry), in: key.series.project)
        else { return }
        let part = (key.word2..<max(key.word2, key.word2 &+ segment.length)).clamped(to: energy)
        sums.add(part.upperBound - part.lowerBound, .issued, key.word1, of: producer, sign: sign)
    }

    /// The owner of the devices whose energy an entry placed. A reservation's project belongs to
    /// the buyer. Nil only for deliveries before a snapshot, under rules without intake leaves.
    private mutating func producer(of entry: LogIndex, in id: PoolID) throws -> UInt64? {
        let project = try projects[id] ?? access.message(ProtoProjectValue.self, for: .project(id))
        projects[id] = project
        guard project?.kind == .reservation else { return project?.owner }
        return try access.message(ProtoIntakeValue.self, for: .intake(entry))?.account
            ?? access.message(ProtoRetirementValue.self, for: .retirement(entry))?.account
            ?? access.transaction(at: entry)?.body.account
    }
}
