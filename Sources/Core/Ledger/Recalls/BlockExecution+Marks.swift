import Primitives
import Wire

/// The mark of a lot that a recall freezes.
struct RecallMark: Equatable {
    let recall: UInt64
    let replacedBy: UInt64
}

/// Marks are fields of lots, because a proof can omit any other leaf but never a lot (L53).
extension BlockExecution {
    /// Nil also if the mark is void. The next movement of its lot drops such a mark.
    func mark(of lot: ProtoLotValue) throws -> RecallMark? {
        guard try state.isMarked(lot, at: context.time) else { return nil }
        return RecallMark(recall: lot.recall, replacedBy: lot.replacedBy)
    }

    /// The kWh of some ranges that each recall has frozen.
    func marked(in ranges: [ProtoRange]) throws -> [UInt64: UInt64] {
        var amounts: [UInt64: UInt64] = [:]
        for range in ranges {
            guard let series = DRECRange(range)?.series, try state.hasRecalls(in: series) else {
                continue
            }
            try forEachLot(in: range) { part, lot in
                if try mark(of: lot) != nil { amounts[lot.recall, default: 0] += part.count }
            }
        }
        return amounts
    }

    /// The lots of an issued range, each with its part of the range.
    func forEachLot(in range: ProtoRange, _ body: (DRECRange, ProtoLotValue) throws -> Void) throws
    {
        var rest: ProtoRange = range
        while rest.first <= rest.last {
            let found: (part: DRECRange, lot: ProtoLotValue) = try firstLot(of: rest)
            try body(found.part, found.lot)
            rest.first = found.part.last.rawValue + 1
        }
    }

    /// Marks the recall's next lots, apart from those that another recall has frozen.
    ///
    /// - Returns: the marked D-RECs, ascending.
    mutating func markNext(of value: inout ProtoRecallValue, _ entry: LogIndex) throws
        -> [DRECRange]
    {
        var parts: [DRECRange] = []
        for _ in 0..<LedgerLimits.lotsConsumedPerTransaction where !value.isWhollyMarked {
            var rest: ProtoRange = value.terms.ranges[Int(value.nextRange)]
            rest.first = max(rest.first, value.nextSerial)
            let found: (part: DRECRange, lot: ProtoLotValue) = try firstLot(of: rest)
            let isDone: Bool = found.part.last.rawValue == rest.last
            value.nextRange += isDone ? 1 : 0
            value.nextSerial = isDone ? 0 : found.part.last.rawValue + 1
            guard try mark(of: found.lot) == nil else { continue }
            parts.append(found.part)
            value.count += found.part.count
            if try isOwed(found.lot, by: AccountID(value.terms.producer), in: entry) {
                value.owed += found.part.count
            }
        }
        try setMark(RecallMark(recall: entry.rawValue, replacedBy: 0), on: parts)
        for series in Set(parts.map(\.series)).sorted() {
            set(reference(to: entry.rawValue), for: .recalled(series, by: entry.rawValue))
        }
        return parts
    }

    /// The lot at the start of an issued range, and its part of the range.
    func firstLot(of range: ProtoRange) throws -> (part: DRECRange, lot: ProtoLotValue) {
        guard let whole = DRECRange(range),
            let lot = try state.lot(holding: whole.first, of: whole.series)?.value,
            let part = DRECRange(
                series: whole.series, first: whole.first,
                last: min(whole.last, DRECSerial(lot.last)))
        else { throw Refusal(.beyondMinted, "ranges") }
        return (part, lot)
    }

    /// Cuts lots so that each part is a lot with the mark. Owners, statuses and entries stay.
    ///
    /// - Parameter parts: ascending, each within one lot.
    mutating func setMark(_ mark: RecallMark, on parts: [DRECRange]) throws {
        guard !parts.isEmpty else { return }
        var event: ProtoLotsMoved = ProtoLotsMoved()
        event.action = .mark
        for part in parts {
            guard let (first, lot) = try state.lot(holding: part.first, of: part.series) else {
                throw Refusal(.beyondMinted, "ranges")
            }
            let whole: ProtoLotRecord = record(of: lot, part.series, first: first.rawValue)
            // The part before may have left this lot, which then never was in the state.
            if event.created.last == whole {
                event.created.removeLast()
            } else {
                event.consumed.append(whole)
            }
            var marked: ProtoLotValue = lot
            marked.recall = mark.recall
            marked.replacedBy = mark.replacedBy
            let start: UInt64 = part.first.rawValue
            let end: UInt64 = part.last.rawValue + 1
            store(lot, over: first.rawValue..<start, of: part.series, in: &event)
            store(marked, over: start..<end, of: part.series, in: &event)
            store(lot, over: end..<lot.last + 1, of: part.series, in: &event)
        }
        record(.lotsMoved(event))
    }

    private mutating func store(
        _ lot: ProtoLotValue, over serials: Range<UInt64>, of series: SeriesID,
        in event: inout ProtoLotsMoved
    ) {
        guard !serials.isEmpty else { return }
        var piece: ProtoLotValue = lot
        piece.last = serials.upperBound - 1
        set(piece, for: .lot(series, first: DRECSerial(serials.lowerBound)))
        event.created.append(record(of: piece, series, first: serials.lowerBound))
    }
}
