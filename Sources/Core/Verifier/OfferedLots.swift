import Primitives
import Wire

/// What an entry offered for sale.
struct OfferedLots {
    let seller: UInt64
    private let entry: UInt64
    private let range: DRECRange
    private let price: UInt64
    /// What the D-RECs were before.
    private let status: ProtoLotStatus

    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    init(
        _ index: UInt64, before later: ProvenEntry, among entries: [UInt64: ProvenEntry]
    ) throws(ProofFailure) {
        guard index < later.index, let entry = entries[index],
            case .offer(let action) = entry.body.action, let event = entry.moved,
            event.action == .offer, let status = event.consumed.first?.status,
            let range = DRECRange(proven: action.range)
        else {
            throw ProofFailure(
                .lineage, "entry #\(later.index): entry #\(index) offered nothing for sale")
        }
        seller = entry.body.account
        self.entry = index
        self.range = range
        price = action.price
        self.status = status
    }

    /// What becomes of its lots when they are offered no more.
    var terms: SignedMovement.Terms {
        SignedMovement.Terms(from: seller, takes: [.listed], becomes: status, offer: entry)
    }

    /// Whether a range has so many units: EACs where a registry issued them, else D-RECs.
    func isOf(_ units: UInt64, _ range: DRECRange) -> Bool {
        let unit = status == .registryLocked ? WattHours.drecsPerEAC : 1
        return range.count.quotientAndRemainder(dividingBy: unit) == (units, 0)
    }

    /// What an entry gave back to the seller.
    func rest(
        _ event: ProtoLotsMoved, _ entry: ProvenEntry
    ) throws(ProofFailure) -> DRECRange {
        // A recall's marks may keep it in several lots.
        let left: [DRECRange] = LotMovement.joined(
            event.created.filter { $0.entry == entry.index }
                .compactMap { DRECRange(proven: $0.range) })
        guard left.count == 1, let rest = left.first, range.covers(rest) else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index) ended more than was offered for sale")
        }
        return rest
    }

    /// What an entry bought of it, at the price that both signed for.
    func sold(_ purchase: ProtoBuy, _ entry: ProvenEntry) throws(ProofFailure) -> DRECRange {
        let event: ProtoSold? = entry.only { if case .sold(let event) = $0 { event } else { nil } }
        let gross = purchase.units.multipliedReportingOverflow(by: price)
        guard let event, event.offer == self.entry, event.seller == seller,
            event.buyer == entry.body.account, let sold = DRECRange(proven: event.range),
            range.covers(sold), isOf(purchase.units, sold), !gross.overflow,
            event.gross == gross.partialValue
        else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index) bought something other than what was signed")
        }
        let paid = event.gross.addingReportingOverflow(event.buyerFee)
        guard !paid.overflow, paid.partialValue <= purchase.atMost else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index) cost more than its buyer's maximum")
        }
        return sold
    }
}
