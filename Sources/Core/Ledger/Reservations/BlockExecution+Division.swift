import Foundation
import Primitives
import Wire

/// Energy between a device's owner and who reserved it (L15, L16).
extension BlockExecution {
    /// Places one year's part of a window: cut where assignments begin and end, and at the second
    /// that completes a reservation's last D-REC.
    mutating func divide(
        _ part: ReadWindow.YearPart, of row: Int, lasting seconds: UInt64, own: PoolID,
        _ assignments: [Assignment], _ book: inout EnergyBook
    ) throws {
        let inner = assignments.flatMap { [$0.start, $0.end] }
            .filter { part.start < $0 && $0 < part.end }
        let bounds = ([part.start, part.end] + inner).sorted()
        // A piece begins where the one before ended, over moments without energy too.
        var begin = part.start
        for (from, to) in zip(bounds, bounds.dropFirst()) where from < to {
            let energy = part.energy(from: from, to: to)
            guard energy > 0 else { continue }
            let assignment = assignments.first { $0.start <= from && to <= $0.end }
            let lacking = try assignment.map {
                try self.lacking($0, part.vintage, lasting: seconds, &book)
            }
            guard let assignment, let lacking, lacking > 0 else {
                let series = try series(like: own, part.vintage, &book)
                try append(energy, of: row, from: begin, to: to, on: series, &book)
                begin = to
                continue
            }
            let reserved = try series(like: assignment.project, part.vintage, &book)
            var stop = to
            if energy > lacking {
                // The first second by whose end the last watt-hour is there.
                let wanted = part.energy(from: part.start, to: from) + lacking
                let length = UInt128(part.end - part.start)
                let product = UInt128(wanted) * length + UInt128(part.energy) - 1
                stop = part.start + UInt64(product / UInt128(part.energy))
            }
            let taken = part.energy(from: from, to: stop)
            try append(taken, of: row, from: begin, to: stop, on: reserved, &book)
            begin = stop
            guard energy > taken else { continue }
            let rest = try series(like: own, part.vintage, &book)
            try append(energy - taken, of: row, from: stop, to: to, on: rest, &book)
            begin = to
        }
        if begin < part.end { extendLastPlacement(to: Timestamp(part.end)) }
    }

    private mutating func series(
        like declared: PoolID, _ vintage: UInt32, _ book: inout EnergyBook
    ) throws -> SeriesID {
        SeriesID(project: try pool(like: declared, &book), vintage: vintage)
    }

    /// The assignments with their bounds as they apply to one window (L38).
    func localized(_ assignments: [Assignment], for window: ReadWindow) throws -> [Assignment] {
        guard assignments.contains(where: \.hasLocalDays), let sun = try solarTime(of: window)
        else { return assignments }
        return assignments.map { assignment in
            guard assignment.hasLocalDays else { return assignment }
            var local = assignment
            local.start = sun.bound(assignment.start, for: window)
            local.end = sun.bound(assignment.end, for: window)
            return local
        }
    }

    private mutating func extendLastPlacement(to end: Timestamp) {
        guard let last = placements.popLast() else { return }
        placements.append(
            Placement(
                series: last.series, offset: last.offset, length: last.length,
                readIndex: last.readIndex, start: last.start, end: end))
    }

    /// Wh that a reservation still takes of a year's energy; none where the window is too coarse or
    /// came too late.
    private mutating func lacking(
        _ assignment: Assignment, _ vintage: UInt32, lasting seconds: UInt64,
        _ book: inout EnergyBook
    ) throws -> UInt64 {
        let entry = assignment.reservation
        if book.reservations[entry] == nil {
            guard let value = try reservation(entry) else { return 0 }
            let buyer = try state.account(AccountID(value.buyer))
            let takes =
                buyer?.status == .active && (value.isWhole || !value.terms.allOrNone)
                && book.submitted.rawValue <= value.terms.end + value.terms.lateSeconds
            book.reservations[entry] = EnergyBook.Open(value: value, takes: takes)
        }
        guard let open = book.reservations[entry], open.takes,
            seconds <= open.value.terms.frequency.longestWindow ?? .max
        else { return 0 }
        guard open.value.terms.target > 0 else { return .max }
        guard !open.value.isMet else { return 0 }
        let series = try series(like: assignment.project, vintage, &book)
        try turn(to: series, &book, reservedBy: entry)
        let missing = open.value.terms.target - open.value.completed
        return missing * WattHours.perDREC - (book.axis?.issued ?? 0) % WattHours.perDREC
    }

    /// Appends a piece to its axis, and to the placement before it where both are one.
    private mutating func append(
        _ energy: UInt64, of row: Int, from: UInt64, to: UInt64, on series: SeriesID,
        _ book: inout EnergyBook
    ) throws {
        let entry = book.reservation(of: series)
        try turn(to: series, &book, reservedBy: entry)
        let before = book.axis?.issued ?? 0
        try append(energy, of: row, from: Timestamp(from), to: Timestamp(to), &book)
        let isUsual = entry == nil && book.grade == .declared
        book.routes.note(isUsual ? nil : series.project, row: row, from: from)
        if let entry {
            let after = book.axis?.issued ?? 0
            book.reservations[entry]?.complete(
                after / WattHours.perDREC - before / WattHours.perDREC)
        }
        joinLastPlacements()
    }

    private mutating func joinLastPlacements() {
        guard placements.count > 1 else { return }
        let (last, before) = (placements[placements.count - 1], placements[placements.count - 2])
        guard before.readIndex == last.readIndex, before.series == last.series,
            before.end == last.start
        else { return }
        placements.removeLast(2)
        placements.append(
            Placement(
                series: last.series, offset: before.offset, length: before.length + last.length,
                readIndex: last.readIndex, start: before.start, end: last.end))
    }
}
