import Primitives
import Wire

/// What an entry did to lots, found consistent in itself: what was created covers exactly what was
/// consumed, all of it was whose it had to be and unspent, and only what was named got another
/// owner or status.
struct LotMovement {
    struct Lot {
        let range: DRECRange
        let owner: UInt64
        let status: ProtoLotStatus
        let entry: UInt64
    }

    let consumed: [Lot]
    let created: [Lot]
    /// As ``SignedMovement/action``.
    let action: String

    /// What an entry did to lots, one after the other: what a registry retired ends offers first,
    /// and is then retired owner by owner.
    static func events(of entry: ProvenEntry) -> [ProtoLotsMoved] {
        if case .recall = entry.body.action {
            // Marking changes no owner, status or entry, and so is in no lot's history.
            let others: [ProtoLotsMoved] = all(of: entry).filter { $0.action != .mark }
            return others.count == 1 ? others : []
        }
        return switch entry.body.action {
        case .anchorRetirement, .anchorCertificates: all(of: entry)
        default: entry.moved.map { [$0] } ?? []
        }
    }

    private static func all(of entry: ProvenEntry) -> [ProtoLotsMoved] {
        entry.receipt.events.compactMap {
            if case .lotsMoved(let event) = $0.event { event } else { nil }
        }
    }

    /// - Parameter events: of the entry, up to the one that is meant.
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    init(
        _ entry: ProvenEntry, _ events: ArraySlice<ProtoLotsMoved>,
        among entries: [UInt64: ProvenEntry]
    ) throws(ProofFailure) {
        func failure(_ reason: String) -> ProofFailure {
            ProofFailure(.lineage, "entry #\(entry.index): \(reason)")
        }
        guard let event = events.last else { throw failure("it moved no lots") }
        let signed = try SignedMovement(entry, event, among: entries)
        let terms = signed.terms
        action = signed.action
        guard let ranges = LotMovement.ascending(signed.ranges),
            let consumed = LotMovement.lots(event.consumed),
            let created = LotMovement.lots(event.created)
        else { throw failure("its lots or ranges overlap or do not ascend") }
        let before = LotMovement.joined(consumed.map(\.range))
        guard before == LotMovement.joined(created.map(\.range)) else {
            throw failure("what it created is not what it consumed")
        }
        guard ranges.allSatisfy({ range in before.contains { $0.covers(range) } }) else {
            throw failure("it moved what was not consumed")
        }
        let owner = terms.from ?? consumed[0].owner
        guard
            consumed.allSatisfy({
                $0.owner == owner && terms.takes.contains($0.status)
                    && terms.offer ?? $0.entry == $0.entry
            })
        else { throw failure("A\(owner) did not own all of it, or it was spent") }
        guard !terms.isUniform || consumed.allSatisfy({ $0.status == consumed[0].status }) else {
            throw failure("it offered D-RECs together with a registry's certificates")
        }
        let isThere =
            if signed.completed.isEmpty {
                event.consumed.allSatisfy { LotMovement.isLeft($0, by: events.dropLast(), entry) }
            } else {
                consumed.filter { $0.entry >= entry.index }.map(\.range) == signed.completed
            }
        guard isThere, consumed.allSatisfy({ $0.entry <= entry.index })
        else { throw failure("it consumed what was not there yet") }
        self.consumed = consumed
        self.created = created
        for (old, new, part) in LotMovement.pairs(consumed, created) {
            let moved = ranges.reduce(UInt64(0)) { sum, range in
                sum + (range.common(with: part)?.count ?? 0)
            }
            if moved > 0 {
                guard new.owner == terms.to ?? owner, new.status == terms.becomes ?? old.status,
                    new.entry == entry.index
                else {
                    throw failure("what was moved does not have the signed owner or status")
                }
            }
            if moved < part.count {
                guard new.owner == old.owner, new.status == old.status, new.entry <= entry.index
                else { throw failure("what was not moved has another owner or status") }
            }
        }
    }

    /// Whether a lot is as earlier events of the same entry left it: one that they created, or none
    /// that they touched.
    private static func isLeft(
        _ lot: ProtoLotRecord, by events: ArraySlice<ProtoLotsMoved>, _ entry: ProvenEntry
    ) -> Bool {
        guard let range = DRECRange(proven: lot.range) else { return false }
        let last = events.last { event in
            event.created.contains { DRECRange(proven: $0.range)?.common(with: range) != nil }
        }
        guard let last else { return lot.entry < entry.index }
        return last.created.contains(lot)
    }

    /// What each created lot has of each consumed one. Both cover the same.
    private static func pairs(
        _ consumed: [Lot], _ created: [Lot]
    ) -> [(old: Lot, new: Lot, part: DRECRange)] {
        var pairs: [(old: Lot, new: Lot, part: DRECRange)] = []
        var (old, new) = (0, 0)
        while old < consumed.count, new < created.count {
            let (first, second) = (consumed[old], created[new])
            if let part = first.range.common(with: second.range) {
                pairs.append((first, second, part))
            }
            if (first.range.series, first.range.last) <= (second.range.series, second.range.last) {
                old += 1
            } else {
                new += 1
            }
        }
        return pairs
    }

    private static func lots(_ records: [ProtoLotRecord]) -> [Lot]? {
        guard ascending(records.map { DRECRange(proven: $0.range) }) != nil else { return nil }
        return records.compactMap { record in
            DRECRange(proven: record.range).map {
                Lot(range: $0, owner: record.owner, status: record.status, entry: record.entry)
            }
        }
    }

    /// Nil unless all are ranges, ascending and apart from one another; one at least.
    private static func ascending(_ ranges: [DRECRange?]) -> [DRECRange]? {
        var result: [DRECRange] = []
        for range in ranges {
            guard let range else { return nil }
            if let last = result.last {
                guard last.series <= range.series,
                    last.series < range.series || last.last < range.first
                else { return nil }
            }
            result.append(range)
        }
        return result.isEmpty ? nil : result
    }

    /// Ascending ranges with those that touch made one.
    static func joined(_ ranges: [DRECRange]) -> [DRECRange] {
        var result: [DRECRange] = []
        for range in ranges {
            if let last = result.last, last.series == range.series,
                last.last.rawValue + 1 == range.first.rawValue,
                let both = DRECRange(series: last.series, first: last.first, last: range.last)
            {
                result[result.count - 1] = both
            } else {
                result.append(range)
            }
        }
        return result
    }
}

extension DRECRange {
    /// Nil where the message names no range.
    init?(proven message: ProtoRange) {
        guard message.project >= PoolID.first.rawValue else { return nil }
        self.init(
            series: SeriesID(project: PoolID(message.project), vintage: message.vintage),
            first: DRECSerial(message.first), last: DRECSerial(message.last))
    }

    /// The serials of both.
    func common(with other: DRECRange) -> DRECRange? {
        guard series == other.series else { return nil }
        return DRECRange(
            series: series, first: max(first, other.first), last: min(last, other.last))
    }

    func covers(_ other: DRECRange) -> Bool {
        series == other.series && first <= other.first && other.last <= last
    }
}
