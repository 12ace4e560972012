import Foundation
import Intake
import Ledger
import Primitives

/// Finds rows whose energy is recorded at other hours, with other rounding or in rows of another
/// length. No value need be equal then, but the course of the day is.
struct ShiftedCurve {
    private struct Piece {
        let time: Range<Int>
        let wattHours: Double

        var middle: Int { time.lowerBound + time.count / 2 }
    }

    private static let longestHourlyRow: Int = 3 * 3_600

    /// The rows that are recorded elsewhere, and their readings. Both ascend.
    let records: [Intake.ReadRecord]
    let reads: [RecordedReads.Read]

    /// - Parameter rows: energy, ascending.
    init?(_ rows: [Intake.ReadRecord], among all: [RecordedReads.Read], solarOffset: Int) {
        let rows: [Intake.ReadRecord] = rows.filter { $0.start != nil }
        let all: [RecordedReads.Read] = all.sorted { $0.row.end < $1.row.end }
        let new: [Piece] = rows.map {
            Self.piece($0.start ?? $0.end, $0.end, $0.nanoWattHours.wattHours)
        }
        let old: [Piece] = all.map { Self.piece($0.row.start, $0.row.end, $0.row.energy) }
        guard let oldNoon = Self.noon(of: old) else { return nil }
        let areDays: Bool = new.allSatisfy { $0.time.count >= 20 * 3_600 }
        guard let newNoon = areDays ? 43_200 - solarOffset : Self.noon(of: new) else { return nil }
        let apart: Int = Int(Double(oldNoon - newNoon).remainder(dividingBy: 86_400)) / 900 * 900
        guard abs(apart) >= 2_700 else { return nil }
        let shifts: [Int] = [0, -86_400, 86_400].flatMap { day in
            [0, 1, -1, 2, -2, 3, -3, 4, -4].map { apart + day + $0 * 900 }
        }.filter { (3_600...14 * 3_600).contains(abs($0)) }
        let scores: [Int] = shifts.map { Self.agreement(new, old, at: $0) }
        guard let best = scores.max(), best > Self.agreement(new, old, at: 0),
            let shift = zip(shifts, scores).first(where: { $1 == best })?.0
        else { return nil }
        let moved: [Range<Int>] = new.map {
            $0.time.lowerBound + shift..<$0.time.upperBound + shift
        }
        let common: RangeSet<Int> = RangeSet(moved).intersection(RangeSet(old.map(\.time)))
        records = zip(rows, moved).filter { !common.isDisjoint(RangeSet($1)) }.map(\.0)
        reads = zip(all, old).filter { common.contains($1.middle) }.map(\.0)
        if records.isEmpty || reads.isEmpty { return nil }
    }

    private static func piece(_ start: Timestamp, _ end: Timestamp, _ energy: WattHours) -> Piece {
        Piece(
            time: Int(min(start, end).rawValue)..<Int(end.rawValue),
            wattHours: Double(energy.rawValue))
    }

    /// The second of the UTC day around which the energy gathers; nil if it does not.
    private static func noon(of pieces: [Piece]) -> Int? {
        var sum: SIMD3<Double> = .zero
        for piece in pieces where piece.time.count <= longestHourlyRow && piece.wattHours > 0 {
            let angle: Double = Double(piece.middle % 86_400) / 43_200 * .pi
            sum += SIMD3(cos(angle), sin(angle), 1) * piece.wattHours
        }
        return hypot(sum.x, sum.y) > sum.z / 2 ? Int(atan2(sum.y, sum.x) / .pi * 43_200) : nil
    }

    /// The number of the longer rows that the shorter ones add up to; 0 if that may be chance.
    private static func agreement(_ new: [Piece], _ old: [Piece], at shift: Int) -> Int {
        func length(_ pieces: [Piece]) -> Int { pieces.map(\.time.count).min() ?? 0 }
        let isNewLonger: Bool = length(new) >= length(old)
        let long: [Piece] = isNewLonger ? new : old
        let offset: Int = isNewLonger ? -shift : shift
        let areDays: Bool = length(long) > longestHourlyRow
        let tolerance: Double = long.map(\.wattHours).reduce(0, max) / (areDays ? 200 : 30)
        var rest: ArraySlice<Piece> = (isNewLonger ? old : new)[...]
        var equal: [Piece] = []
        var compared: Int = 0
        for whole in long where whole.wattHours > tolerance {
            rest = rest.drop { $0.time.lowerBound + offset < whole.time.lowerBound }
            let parts: ArraySlice<Piece> = rest.prefix {
                $0.time.upperBound + offset <= whole.time.upperBound
            }
            guard !parts.isEmpty else { continue }
            compared += 1
            if abs(parts.reduce(0) { $0 + $1.wattHours } - whole.wattHours) <= tolerance {
                equal.append(whole)
            }
        }
        let energies: [Double] = equal.map(\.wattHours).sorted()
        guard let low = energies.first, let high = energies.last, equal.count * 2 > compared else {
            return 0
        }
        let seconds: Int = equal.reduce(0) { $0 + $1.time.count }
        return (areDays ? equal.count > 1 : seconds >= 6 * 3_600 && high > 2 * low)
            ? equal.count : 0
    }
}
