import Primitives
import Wire

/// What an action that was signed for does to lots, if the receipt's event is of that action.
struct SignedMovement {
    /// What becomes of the lots of some ranges.
    struct Terms {
        /// Whose they are before; nil for one account's, whichever that is.
        var from: UInt64?
        /// Who owns them afterwards; nil for the same.
        var to: UInt64?
        /// What they may be before.
        var takes: Set<ProtoLotStatus> = [.active, .registryLocked]
        /// Nil for what they were.
        var becomes: ProtoLotStatus?
        /// Whether all are of one status before.
        var isUniform = false
        /// The offer or sale by which all are listed.
        var offer: UInt64?
    }

    /// `trade`, `redeem`, `retire`, `offer`, `withdrawOffer`, `sell`, `request`, `release`,
    /// `escrow`, `deliver`, `cancelSale` or `replace`.
    let action: String
    let ranges: [DRECRange?]
    let terms: Terms
    /// D-RECs that the entry completed itself, and then took: only a withdrawal does.
    private(set) var completed: [DRECRange] = []

    init(_ action: String, _ ranges: [DRECRange?], _ terms: Terms) {
        self.action = action
        self.ranges = ranges
        self.terms = terms
    }

    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    init(
        _ entry: ProvenEntry, _ event: ProtoLotsMoved, among entries: [UInt64: ProvenEntry]
    ) throws(ProofFailure) {
        if let movement = try SignedMovement.ofOwner(entry, event) {
            self = movement
        } else if let movement = try SignedMovement.ofOffer(entry, event, among: entries) {
            self = movement
        } else if let movement = try SignedMovement.ofSale(entry, event, among: entries) {
            self = movement
        } else if let movement = try SignedMovement.ofRegistry(entry, event) {
            self = movement
        } else if let movement = try SignedMovement.ofRecall(entry, event, among: entries) {
            self = movement
        } else {
            throw ProofFailure(
                .lineage,
                "entry #\(entry.index): the receipt does not match the signed action")
        }
    }

    /// What an owner does with D-RECs of his.
    private static func ofOwner(
        _ entry: ProvenEntry, _ event: ProtoLotsMoved
    ) throws(ProofFailure) -> SignedMovement? {
        let owner = entry.body.account
        func ranges(_ messages: [ProtoRange]) -> [DRECRange?] {
            messages.map { DRECRange(proven: $0) }
        }
        switch (entry.body.action, event.action) {
        case (.trade(let trade), .trade):
            return SignedMovement("trade", ranges(trade.ranges), Terms(from: owner, to: trade.to))
        case (.redeem(let redeem), .redeem):
            return SignedMovement(
                "redeem", ranges(redeem.ranges), Terms(from: owner, becomes: .redeemed))
        case (.retire(let retire), .retire):
            return SignedMovement(
                "retire", ranges(retire.ranges), Terms(from: owner, becomes: .retired))
        case (_, .retire) where entry.withdraws:
            // Which D-RECs have the energy is the rules' finding; the reads are held against it.
            var movement = SignedMovement(
                "retire", retired(by: entry, event),
                Terms(from: owner, becomes: .retired))
            movement.completed = try WithdrawnEnergy(entry).filled.compactMap(\.minted)
            return movement
        default: return nil
        }
    }

    private static func retired(
        by entry: ProvenEntry, _ event: ProtoLotsMoved
    ) -> [DRECRange?] {
        event.created.filter { $0.status == .retired && $0.entry == entry.index }
            .map { DRECRange(proven: $0.range) }
    }

    /// What is offered for sale, and what becomes of it.
    private static func ofOffer(
        _ entry: ProvenEntry, _ event: ProtoLotsMoved, among entries: [UInt64: ProvenEntry]
    ) throws(ProofFailure) -> SignedMovement? {
        let owner = entry.body.account
        func takenBack(from index: UInt64, units: UInt64?) throws(ProofFailure) -> SignedMovement {
            let offer = try OfferedLots(index, before: entry, among: entries)
            guard offer.seller == owner else {
                throw ProofFailure(
                    .lineage, "entry #\(entry.index) withdrew another account's offer")
            }
            let range = try offer.rest(event, entry)
            guard units.map({ offer.isOf($0, range) }) ?? true else {
                throw ProofFailure(
                    .lineage, "entry #\(entry.index) took back a quantity other than the one signed"
                )
            }
            return SignedMovement("withdrawOffer", [range], offer.terms)
        }
        switch (entry.body.action, event.action) {
        case (.offer(let offer), .offer):
            return SignedMovement(
                "offer", [DRECRange(proven: offer.range)],
                Terms(from: owner, becomes: .listed, isUniform: true))
        case (.withdrawOffer(let withdrawal), .withdrawOffer):
            return try takenBack(from: withdrawal.offer, units: nil)
        case (.reduceOffer(let reduction), .withdrawOffer):
            return try takenBack(from: reduction.offer, units: reduction.units)
        case (.anchorRetirement, .withdrawOffer):
            let offer = try OfferedLots(
                event.consumed.first?.entry ?? .max, before: entry, among: entries)
            return SignedMovement("withdrawOffer", [try offer.rest(event, entry)], offer.terms)
        case (.buy(let purchase), .sell):
            let offer = try OfferedLots(purchase.offer, before: entry, among: entries)
            var terms = offer.terms
            terms.to = owner
            return SignedMovement("sell", [try offer.sold(purchase, entry)], terms)
        default: return nil
        }
    }

    /// Escrow, and its end. Deadlines rest on the quorum's word.
    private static func ofSale(
        _ entry: ProvenEntry, _ event: ProtoLotsMoved, among entries: [UInt64: ProvenEntry]
    ) throws(ProofFailure) -> SignedMovement? {
        let signer: UInt64 = entry.body.account
        if case .openSale(let sale) = entry.body.action, event.action == .escrow {
            return SignedMovement(
                "escrow", sale.ranges.map { DRECRange(proven: $0) },
                Terms(from: signer, becomes: .listed, isUniform: true))
        }
        if event.action == .cancelSale, let run = entry.endedCertificates {
            guard let opening = entries[event.consumed.first?.entry ?? .max],
                opening.index < entry.index,
                opening.body.openSale.ranges.contains(where: {
                    DRECRange(proven: $0)?.common(with: run.range) != nil
                }), opening.escrowedStatus == .registryLocked
            else {
                throw ProofFailure(
                    .lineage, "entry #\(entry.index) ended a sale of other certificates")
            }
            return closing(opening, delivers: false)
        }
        let proposal: ProvenEntry? = try proposal(approvedBy: entry, among: entries)
        guard case .settleSale(let action) = (proposal ?? entry).body.action,
            [.deliver: .deliver, .cancel: .cancelSale][action.step] == event.action
        else { return nil }
        guard action.sale < entry.index, let opening = entries[action.sale],
            case .openSale(let sale) = opening.body.action
        else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index): entry #\(action.sale) opened no sale")
        }
        let seller: UInt64 = opening.body.account
        let delivers: Bool = action.step == .deliver
        // That the approvers were a quorum of members rests on the authorities' word.
        let maySettle: Bool =
            if let proposer = proposal?.body.account {
                proposer != signer
                    && Set([seller, sale.buyer]).isDisjoint(with: [proposer, signer])
            } else {
                !entry.isOfProposal
                    && [seller, sale.buyer, AccountID.initiative.rawValue].contains(signer)
                    && (!delivers || signer != sale.buyer)
            }
        guard maySettle else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index): A\(signer) may not settle the sale this way")
        }
        return closing(opening, delivers: delivers)
    }

    private static func closing(_ opening: ProvenEntry, delivers: Bool) -> SignedMovement {
        let sale: ProtoOpenSale = opening.body.openSale
        let seller: UInt64 = opening.body.account
        return SignedMovement(
            delivers ? "deliver" : "cancelSale", sale.ranges.map { DRECRange(proven: $0) },
            Terms(
                from: seller, to: delivers ? sale.buyer : seller, takes: [.listed],
                becomes: opening.escrowedStatus, offer: opening.index))
    }

    /// Nil if the entry is no approval.
    private static func proposal(
        approvedBy entry: ProvenEntry, among entries: [UInt64: ProvenEntry]
    )
        throws(ProofFailure) -> ProvenEntry?
    {
        guard case .approveAuthorityChange(let approval) = entry.body.action else { return nil }
        guard approval.change < entry.index, let proposal = entries[approval.change],
            proposal.isOfProposal
        else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index): entry #\(approval.change) made no proposal")
        }
        return proposal
    }

    /// What an official registry is asked for, and what it says.
    private static func ofRegistry(
        _ entry: ProvenEntry, _ event: ProtoLotsMoved
    ) throws(ProofFailure) -> SignedMovement? {
        switch (entry.body.action, event.action) {
        case (.requestCertificates(let request), .request):
            return SignedMovement(
                "request", [CertificateRun(request)?.range],
                Terms(from: entry.body.account, takes: [.active], becomes: .registryLocked))
        case (.anchorCertificates(let answer), .release) where answer.refused:
            return SignedMovement(
                "release", [CertificateRun(answer)?.range],
                Terms(takes: [.registryLocked], becomes: .active))
        case (.anchorRetirement(let retirement), .retire):
            let run = CertificateRun(retirement)?.range
            let ranges = retired(by: entry, event)
            guard ranges.allSatisfy({ $0.map { run?.covers($0) ?? false } ?? false }) else {
                throw ProofFailure(
                    .lineage, "entry #\(entry.index) retired what it does not name")
            }
            return SignedMovement(
                "retire", ranges, Terms(takes: [.registryLocked], becomes: .retired))
        default: return nil
        }
    }
}

extension ProvenEntry {
    /// The status to which the lots of the sale that it opened return.
    fileprivate var escrowedStatus: ProtoLotStatus {
        moved?.consumed.first?.status == .registryLocked ? .registryLocked : .active
    }

    /// The certificates whose cancellation or retirement it records.
    fileprivate var endedCertificates: CertificateRun? {
        switch body.action {
        case .anchorCertificates(let action) where action.refused: CertificateRun(action)
        case .anchorRetirement(let action): CertificateRun(action)
        default: nil
        }
    }
}
