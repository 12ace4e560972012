import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// A piece of a window: whose it is, the second at which it ends, and its Wh.
private struct Piece: Equatable, Sendable {
    let isBuyers: Bool
    var end: UInt64
    var energy: UInt64

    /// As the ledger places them: none without energy, neighbours of one owner as one, and the last
    /// one to the window's end.
    static func joined(_ pieces: [Piece], until end: Timestamp) -> [Piece] {
        var joined: [Piece] = []
        for var piece in pieces where piece.energy > 0 {
            if joined.last?.isBuyers == piece.isBuyers {
                piece.energy += joined.removeLast().energy
            }
            joined.append(piece)
        }
        if !joined.isEmpty { joined[joined.count - 1].end = end.rawValue }
        return joined
    }
}

/// How energy is shared, in a second writing that knows no axis and no state.
private struct ReservationModel {
    let terms: ProtoReserve
    /// Wh that the buyer has of each device's country.
    private var energy: [String: UInt64] = [:]

    init(_ terms: ProtoReserve) { self.terms = terms }

    var completed: UInt64 { energy.values.reduce(0) { $0 + $1 / 1_000 } }

    mutating func place(_ country: String, _ row: ReadRow) -> [Piece] {
        let (start, end, all) = (row.start.rawValue, row.end.rawValue, row.energy.rawValue)
        func share(_ time: UInt64) -> UInt64 { all * (time - start) / (end - start) }
        var pieces: [Piece] = []
        let bounds: Set<UInt64> = [start, end, terms.start, terms.end]
        let cuts = bounds.filter { $0 >= start && $0 <= end }.sorted()
        for (from, to) in zip(cuts, cuts.dropFirst()) {
            let open = terms.target - min(terms.target, completed)
            let lacking = open > 0 ? open * 1_000 - (energy[country] ?? 0) % 1_000 : 0
            var stop = from
            if from >= terms.start, to <= terms.end {
                if share(to) - share(from) <= lacking { stop = to }
                // Second by second, which needs no formula.
                while stop < to, share(stop) - share(from) < lacking { stop += 1 }
            }
            energy[country, default: 0] += share(stop) - share(from)
            pieces.append(Piece(isBuyers: true, end: stop, energy: share(stop) - share(from)))
            pieces.append(Piece(isBuyers: false, end: to, energy: share(to) - share(stop)))
        }
        return Piece.joined(pieces, until: row.end)
    }
}

/// A random reservation, and what the ledger made of random readings for it.
private struct RandomReservation: Sendable {
    let seed: UInt64
    let value: ProtoReservationValue
    let now: Timestamp
    let rows: [(country: String, row: ReadRow, pieces: [Piece])]

    init(seed: UInt64, in network: LedgerHarness) throws {
        var random = SmallRandom(seed: seed)
        var ledger = network
        ledger.isAudited = seed <= 5
        let month = time("2023-05-01").rawValue
        let target = UInt64.random(in: 1...50, using: &random)
        let first = month + UInt64.random(in: 0...86_400, using: &random)
        let last = month + UInt64.random(in: 2...20, using: &random) * 86_400
        let reservation = try ledger.reserved(target: target) {
            ($0.start, $0.end) = (first, last)
            $0.frequency = .weekly
        }
        var ends = [UInt64: UInt64]()
        var rows: [(country: String, row: ReadRow, pieces: [Piece])] = []
        for _ in 0..<30 {
            let device = UInt64.random(in: 3...5, using: &random)
            let start = (ends[device] ?? month) + UInt64.random(in: 0...40_000, using: &random)
            let lengths: [UInt64] = [1, 7, 300, 900, 3_600, 86_400, 7 * 86_400]
            let end = start + (lengths.randomElement(using: &random) ?? 1)
            let most = 100_000 * (end - start) / 3_600 / 6
            let row = ReadRow(
                device: DeviceID(device), start: Timestamp(start), end: Timestamp(end),
                energy: WattHours(.random(in: 0...most, using: &random)), kind: .history)
            guard row.energy > .zero, ledger.now.rawValue > end else { continue }
            guard let entry = try? ledger.submit([row]) else { continue }
            ends[device] = end
            let projects = try ledger.value(of: reservation).projects
            let pieces = entry.placements.map {
                Piece(
                    isBuyers: projects.contains($0.series.project.rawValue), end: $0.end.rawValue,
                    energy: $0.length)
            }
            rows.append((device == 5 ? "UGA" : "KEN", row, pieces))
        }
        try ledger.seal()
        self.seed = seed
        self.rows = rows
        value = try ledger.value(of: reservation)
        now = ledger.now
    }
}

/// The same rule in Python, written before the ledger's.
enum ReservationScript {
    private static let script = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "reservation_model.py")

    /// The pieces of each row of all reservations, in their order.
    fileprivate static func pieces(of reservations: [RandomReservation]) throws -> [[Piece]] {
        var lines = ""
        for one in reservations {
            let terms = one.value.terms
            lines += "new \(terms.target) \(terms.start) \(terms.end) \(terms.lateSeconds)\n"
            for (country, row, _) in one.rows {
                lines += "\(country) \(row.start.rawValue) \(row.end.rawValue) "
                lines += "\(row.energy.rawValue) \(one.now.rawValue)\n"
            }
        }
        let path = NSTemporaryDirectory() + "drec-reservations-\(UUID().uuidString)"
        try lines.write(toFile: path, atomically: false, encoding: .utf8)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let (process, output) = (Process(), Pipe())
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = ["python3", "-B", script.path(percentEncoded: false), path]
        process.standardOutput = output
        try process.run()
        let bytes = try output.fileHandleForReading.readToEnd() ?? Data()
        return String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { line in
            line.split(separator: ",").compactMap { text -> Piece? in
                let numbers = text.split(separator: " ").compactMap { UInt64($0) }
                guard numbers.count == 3 else { return nil }
                return Piece(isBuyers: numbers[0] == 1, end: numbers[1], energy: numbers[2])
            }
        }
    }
}

struct ReservationModelTests {
    /// Made once for both tests. DREC_RESERVATIONS says how many; a long run has 20000.
    private static let reservations = Result<[RandomReservation], any Error> {
        let count = ProcessInfo.processInfo.environment["DREC_RESERVATIONS"].flatMap { UInt64($0) }
        var network = try Reserving.network()
        network.isAudited = false
        return try (1...(count ?? 40)).map { try RandomReservation(seed: $0, in: network) }
    }

    @Test("Random reservations are shared out as a second writing of the rule does, to the second")
    func random() throws {
        let all = try Self.reservations.get()
        for one in all {
            var model = ReservationModel(one.value.terms)
            for (country, row, pieces) in one.rows {
                let expected = model.place(country, row)
                #expect(pieces == expected, "seed \(one.seed), \(row)")
            }
            #expect(one.value.completed == model.completed)
            #expect(one.value.completed <= one.value.terms.target)
        }
        // Rows that are refused or never cut would agree too.
        let rows = all.flatMap { $0.rows }
        let cut = rows.filter { $0.pieces.count > 1 }
        #expect(rows.count >= 15 * all.count)
        #expect(cut.count >= all.count / 2)
    }

    @Test("The same reservations are shared out as reservation_model.py does")
    func script() throws {
        let all = try Self.reservations.get()
        var answers = try ReservationScript.pieces(of: all)[...]
        for one in all {
            for (_, row, pieces) in one.rows {
                let next = answers.popFirst()
                let answer = try #require(next, "the script has stopped")
                #expect(pieces == Piece.joined(answer, until: row.end), "seed \(one.seed), \(row)")
            }
        }
    }
}
