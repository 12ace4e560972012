import Foundation
package import Primitives
package import Wire

/// Applies ordered transactions to a state: the rules, L1 to L85.
///
/// The machine knows no clock, disk or thread. A transaction is applied whole, with a receipt, or
/// refused whole, with a reason and no trace (L9).
package struct BlockExecution {
    package let context: BlockContext
    package let rules: Rules
    package internal(set) var state: StateOverlay
    package internal(set) var applied: [AppliedTransaction] = []
    /// What the block's work budget has been spent on so far.
    package internal(set) var work = BlockWork()

    // The transaction at hand.
    var transaction: Transaction?
    var events: [ProtoEvent] = []
    var placements: [Placement] = []
    var windows: [ReadWindow] = []
    var withdrawals: [Withdrawal] = []
    /// Keys that the transaction itself registers: they may sign it although the state knows them
    /// only afterwards.
    var newKeys: Set<PublicKey> = []
    /// Keys of an authority that the transaction shows: they sign it and are no account's.
    var shownKeys: Set<PublicKey> = []
    /// The takeover key that the transaction spends.
    var takeoverKeyBytes: Data?
    /// Set while the action of a proposal is tried or carried out.
    var decision: Decision?
    /// Whether any device is suspended; nil until it is looked up.
    var hasSuspendedDevices: Bool?
    /// Whether any producer may owe replacements; nil until it is looked up.
    var hasDebts: Bool?
    /// Whether any recall was opened under rules 10; nil until it is looked up.
    var hasRestrictions: Bool?
    /// Ceilings that were computed in this block.
    var ceilings = CeilingCache()
    /// No expired operation is left before this key; nil if none is left at all. Without it each
    /// search would pass again over those that the block has deleted.
    var expirySearchStart: StateKey? = StateKey(.operationExpiry)

    package init(context: BlockContext, over base: any StateReader) {
        self.init(context: context, continuing: StateOverlay(over: base))
    }

    /// On top of changes that were made before.
    package init(context: BlockContext, continuing changes: StateOverlay) {
        self.context = context
        rules = Rules(context.parameters)
        state = changes
    }

    /// The log index that the next transaction gets.
    package var nextIndex: LogIndex { LogIndex(context.logSize + UInt64(applied.count)) }

    /// Applies a transaction whose signatures were checked.
    ///
    /// - Returns: its entry. Of a group that is the first step, and ``applied`` has them all.
    /// - Throws: ``Refusal`` when the rules say no, and then nothing has changed; whatever the
    ///   state's reader throws when it fails.
    package mutating func apply(_ transaction: Transaction) throws -> AppliedTransaction {
        let mark = state.mark
        let first: Int = applied.count
        do {
            let lots: Int =
                try transaction.usesOperations
                ? applyOperation(transaction) : applyPlain(transaction)
            work.add(transaction, lots: lots)
        } catch {
            state.rollBack(to: mark)
            applied.removeSubrange(first...)
            forgetLookups()
            throw error
        }
        state.forgetJournal()
        return applied[first]
    }

    /// - Returns: the lots that it touched.
    private mutating func applyPlain(_ transaction: Transaction) throws -> Int {
        begin(transaction)
        try checkLifetime(of: transaction)
        try perform(transaction)
        try spendNonces(of: transaction)
        applied.append(sealed(transaction, submitted: transaction))
        return lotsTouched
    }

    /// Must follow a rollback, since these may describe a state that is undone.
    mutating func forgetLookups() {
        hasSuspendedDevices = nil
        hasDebts = nil
        hasRestrictions = nil
    }

    /// Lots that the transaction at hand consumed or created.
    var lotsTouched: Int {
        events.reduce(0) { $0 + $1.lotsMoved.consumed.count + $1.lotsMoved.created.count }
    }

    mutating func begin(_ transaction: Transaction) {
        self.transaction = transaction
        events.removeAll()
        placements.removeAll()
        windows.removeAll()
        withdrawals.removeAll()
        newKeys.removeAll()
        shownKeys.removeAll()
        takeoverKeyBytes = nil
    }

    func checkLifetime(of transaction: Transaction) throws {
        let notAfter = transaction.body.notAfter
        guard notAfter >= context.time.rawValue else {
            throw Refusal(.expired, "not_after", "The block's time is \(context.time).")
        }
        guard notAfter - context.time.rawValue <= LedgerLimits.validitySeconds else {
            throw Refusal(.expiresTooLate, "not_after", limit: LedgerLimits.validitySeconds)
        }
    }

    /// A new field of an older action waits until its rules are switched on (L13).
    func requireRules(_ difference: KeyPath<Rules, Bool>, _ field: String) throws {
        guard !rules[keyPath: difference] else { return }
        throw rules.refusal(before: Rules.first(with: difference), field)
    }

    mutating func perform(_ transaction: Transaction) throws {
        let account = AccountID(transaction.body.account)
        let action = transaction.body.action
        if let name = action.map({ ActionName($0) }), !rules.allows(name) {
            throw rules.refusal(before: name.firstRules, "action")
        }
        let mark: Int = state.mark
        do {
            try perform(action, by: account)
            try noteReviewers(signing: transaction)
        } catch is QuorumRequired {
            state.rollBack(to: mark)
            events.removeAll()
            try propose(action, by: account)
        }
    }

    mutating func perform(_ action: ProtoTransactionBody.OneOf_Action?, by account: AccountID)
        throws
    {
        switch action {
        case .setParameters(let action): try setParameters(action, by: account)
        case .setYield(let action): try setYield(action, by: account)
        case .approveAccount(let action): try approve(AccountID(action.account), by: account)
        case .suspendAccount(let action): try suspend(action, by: account)
        case .cancelPending(let action): try cancelPending(action, by: account)
        case .proposeAuthorityChange(let action):
            try proposeAuthorityChange(action, by: account)
        case .approveAuthorityChange(let action):
            try approve(numbered: LogIndex(action.change), by: account)
        case .withdrawAuthorityChange(let action):
            try withdraw(numbered: LogIndex(action.change), by: account)
        case .joinAuthorities(let action): try joinAuthorities(action, by: account)
        case .reportDoubleVote(let action): try reportDoubleVote(action, by: account)
        case .registerAccount(let action): try registerAccount(action, sponsor: account)
        case .changeKeys(let action): try changeKeys(action, of: account)
        case .changeDelegation(let action): try changeDelegation(action, of: account)
        case .takeOver(let action): try takeOver(action, of: account)
        case .commitProfile(let action): try commitProfile(action, of: account)
        case .registerDevices(let action): try registerDevices(action, of: account)
        case .updateDevice(let action): try updateDevice(action, of: account)
        case .closeDevice(let action): try closeDevice(action, of: account)
        case .handOverMeter(let action): try handOverMeter(action, of: account)
        case .submitReads(let action): try submitReads(action, of: account)
        case .reviewEvidence(let action): try reviewEvidence(action, by: account)
        case .withdrawReads(let action): try withdrawReads(action, of: account)
        case .mint(let action): try mint(action, of: account)
        case .trade(let action): try trade(action, of: account)
        case .redeem(let action): try redeem(action, of: account)
        case .recordClaim(let action): try recordClaim(action, of: account)
        case .recall(let action): try recall(action, by: account)
        case .inspect(let action): try inspect(action, by: account)
        case .retire(let action): try retire(action, of: account)
        case .reserve(let action): try reserve(action, by: account)
        case .answerReservation(let action): try answerReservation(action, of: account)
        case .changeReservation(let action): try changeReservation(action, of: account)
        case .suspendDevice(let action): try suspendDevice(action, by: account)
        case .commitDocument(let action): try commitDocument(action, by: account)
        case .reviewDocument(let action): try reviewDocument(action, by: account)
        case .replaceTakeoverKey(let action): try replaceTakeoverKey(action, by: account)
        case .openSale(let action): try openSale(action, by: account)
        case .settleSale(let action): try settleSale(action, by: account)
        case .endRound: try endRound(of: account)
        case .some(let action): try performVerified(action, by: account)
        case nil: throw Refusal(.actionMissing, "action")
        }
    }

    /// What came with verified energy (L20 to L29).
    private mutating func performVerified(
        _ action: ProtoTransactionBody.OneOf_Action, by account: AccountID
    ) throws {
        switch action {
        case .setRoutePolicy(let action): try setRoutePolicy(action, by: account)
        case .setProgramme(let action): try setProgramme(action, by: account)
        case .commentOnProposal(let action): try comment(action, by: account)
        case .declare(let action): try declare(action, by: account)
        case .waiveAllowance: try waiveAllowance(of: account)
        case .changeSponsor(let action): try changeSponsor(action, by: account)
        case .setRate(let action): try setRate(action, by: account)
        case .setAttestor(let action): try setAttestor(action, by: account)
        case .openProject(let action): try openProject(action, of: account)
        case .assignDevices(let action): try assignDevices(action, of: account)
        case .replaceMeter(let action): try replaceMeter(action, of: account)
        case .submitEvidence(let action): try submitEvidence(action, of: account)
        case .attest(let action): try attest(action, by: account)
        case .revokeAttestation(let action): try revokeAttestation(action, by: account)
        case .issue(let action): try issue(action, by: account)
        case .requestCertificates(let action): try requestCertificates(action, of: account)
        case .anchorCertificates(let action): try anchorCertificates(action, by: account)
        case .anchorRetirement(let action): try anchorRetirement(action, by: account)
        case .offer(let action): try offer(action, of: account)
        case .withdrawOffer(let action): try withdrawOffer(action, of: account)
        case .buy(let action): try buy(action, by: account)
        case .transferUnits(let action): try transferUnits(action, of: account)
        case .extendOffer(let action): try extendOffer(action, of: account)
        case .reduceOffer(let action): try reduceOffer(action, of: account)
        default: throw Refusal(.actionMissing, "action")
        }
    }

    func sealed(
        _ transaction: Transaction, submitted: Transaction?, previousRound: UInt64 = 0
    ) -> AppliedTransaction {
        var receipt = ProtoReceipt()
        receipt.logIndex = nextIndex.rawValue
        receipt.height = context.height.rawValue
        receipt.time = context.time.rawValue
        receipt.events = events
        receipt.previousRound = previousRound
        let receiptBytes = receipt.encoded
        var logEntry: [UInt8] = []
        logEntry.reserveCapacity(2 * Digest.byteCount)
        transaction.submissionHash.append(to: &logEntry)
        Digest.sha256(receiptBytes).append(to: &logEntry)
        return AppliedTransaction(
            transaction: transaction, submitted: submitted, index: nextIndex, receipt: receipt,
            receiptBytes: receiptBytes, logEntry: logEntry, placements: placements,
            windows: windows, withdrawals: withdrawals)
    }

    /// Notes what the rules did.
    mutating func record(_ event: ProtoEvent.OneOf_Event) {
        var wrapper = ProtoEvent()
        wrapper.event = event
        events.append(wrapper)
    }
}

/// What a block's transactions cost, in the units of the work budget.
package struct BlockWork: Equatable, Sendable {
    package private(set) var bytes = 0
    package private(set) var signatures: UInt64 = 0
    package private(set) var lots: UInt64 = 0
    package private(set) var reads: UInt64 = 0
    package private(set) var transactions: UInt64 = 0

    package init() {}

    /// Adds what a transaction cost, or what trying it did.
    package mutating func add(_ transaction: Transaction, lots: Int) {
        bytes += transaction.bytes.count + 8
        signatures += UInt64(transaction.signatureCount)
        self.lots += UInt64(lots)
        reads += UInt64(transaction.readCount)
        transactions += 1
    }

    /// Whether one more transaction may be tried. Lots and leaves are known only after execution,
    /// so a block may exceed their budget by one transaction, whose own cost is limited.
    package func hasRoom(
        for transaction: Transaction, leaves: Int, in parameters: ProtoParameters
    ) -> Bool {
        if transactions == 0 { return true }
        return bytes + transaction.bytes.count + 8
            <= LedgerLimits.blockBytes - LedgerLimits.headerBytes
            && signatures + UInt64(transaction.signatureCount) <= parameters.blockSignatures
            && reads + UInt64(transaction.readCount) <= parameters.blockReads
            && lots < parameters.blockLots && UInt64(leaves) < parameters.blockLeaves
    }
}
