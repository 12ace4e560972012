import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Synchronization
import Testing
import Wire

@testable import Store

/// Compares the runs with plain arrays of the same rows.
@Suite("Readings and placements in runs")
struct HistoryTests {
    private struct Dice: RandomNumberGenerator {
        var state = Digest.zero

        mutating func next() -> UInt64 {
            state = Digest.sha256(state.bytes)
            return state.word0
        }
    }

    /// At the edges of their groups. The mask of 63 is negative in SQLite.
    private static let devices: [UInt64] = [1, 62, 63, 64, 127, 128, 9_000]
    private let series = SeriesID(project: PoolID(101), vintage: 2021)
    private let genesis = SampleNetwork().genesis
    private let directory: Directory
    private var dice = Dice()
    private var readings: [ReadRecord] = []
    private var placements: [PlacementRow] = []

    init() throws {
        directory = try Directory()
        let lengths: [UInt64] = [1, 60, 299, 300, 900, 14_399, 14_400, 86_400, 3_000_000]
        for device in Self.devices {
            var end: UInt64 = 1_600_000_000
            for row in 0..<UInt32(80) {
                let start = end + (dice.next() % 9 == 0 ? 40_000 : 0)
                end = start + lengths[Int(dice.next() % 9)]
                let window = ReadWindow(
                    device: DeviceID(device), start: Timestamp(start), end: Timestamp(end),
                    energy: WattHours(dice.next() >> (20 + dice.next() % 44)), kind: .history)
                readings.append(
                    ReadRecord(window: window, entry: LogIndex(dice.next() % 300), row: row))
            }
        }
        // The axis begins after a snapshot.
        var offset: UInt64 = 500
        for (index, reading) in (readings + readings.shuffled(using: &dice)).enumerated() {
            let sign: Int64 = index == 777 ? 0 : dice.next() % 20 == 0 ? -1 : 1
            placements.append(
                PlacementRow(
                    offset: offset, length: 1 + dice.next() % 9,
                    entry: LogIndex(UInt64(index / 300)), device: sign * reading.window.device.sql,
                    start: reading.window.start))
            offset = placements[index].end
        }
    }

    private func store(_ name: String, _ batches: [[ReadRecord]]) throws -> ChainStore {
        let store = try ChainStore(
            path: directory.file(name), genesis: genesis, creating: true, durable: false)
        try store.advance { access in
            for batch in batches { try access.insert(batch) }
            var writer = PlacementWriter(series, access)
            for placement in placements { try writer.add(placement) }
            try writer.finish()
        }
        return store
    }

    private func numbers(_ readings: [ReadRecord]) -> [UInt64] {
        readings.reduce(into: []) { ReadingRun.append($1, to: &$0) }
    }

    private mutating func range(near values: [UInt64]) -> Range<UInt64> {
        let ends = (0..<2).map { _ in
            values[Int(dice.next() >> 1) % values.count] + dice.next() % 3 - 1
        }.sorted()
        return ends[0]..<ends[1]
    }

    @Test("A device's readings of any length come in order, from any period")
    mutating func readingsOfDevice() throws {
        let store = try store("all", [readings])
        for device in Self.devices + [2] {
            for _ in 0..<20 {
                let starts = range(near: readings.map(\.window.start.rawValue))
                let expected = readings.filter {
                    $0.window.device.rawValue == device && starts.contains($0.window.start.rawValue)
                }
                let found = try store.readNow { access in
                    try [.oldestFirst, .latestFirst].map {
                        try Array(access.readings(of: DeviceID(device), starting: starts, $0))
                    }
                }
                #expect(found.map(numbers) == [expected, expected.reversed()].map(numbers))
            }
        }
    }

    @Test("Single rows in any order, with withdrawals, give the same table as one batch")
    mutating func anyOrder() throws {
        let mixed = readings.shuffled(using: &dice)
        try store("batch", [Array(mixed.dropFirst(200))]).close()
        let singly = try store("singly", mixed.shuffled(using: &dice).map { [$0] })
        for expected in [200, 0] {
            #expect(
                try singly.advance { try $0.removeReadings(mixed.prefix(200).map(\.window)).count }
                    == expected)
        }
        #expect(try singly.differences(from: directory.file("batch")) == [])
        #expect(throws: StoreError.self) { try singly.advance { try $0.insert([mixed[300]]) } }
    }

    @Test("Placements are found by their energy, and by their devices")
    mutating func placementsOfRange() throws {
        let store = try store("all", [])
        for count in 0..<200 {
            let energy = range(
                near: placements.map(\.offset) + [1, 1, 1, 1 << 40, 1 << 40, 1 << 40])
            let devices =
                count % 4 == 0 ? nil : Set(Self.devices.shuffled(using: &dice).prefix(count % 4))
            let expected = placements.filter {
                $0.energy.overlaps(energy) && devices?.contains(unsigned($0.device)) != false
            }
            #expect(
                try store.readNow {
                    try Array($0.placements(of: series, in: energy, from: devices))
                } == expected)
        }
    }

    @Test("A migration goes on from a copy of any step, and gives the tables of a replay")
    func interrupted() throws {
        for name in ["replayed", "old"] { try store(name, [readings]).close() }
        let path = directory.file("old")
        try unpackHistory(of: path)
        let steps = Mutex<[Int]>([])
        let history = HistoryMigration(rowsPerStep: 150) { percent in
            steps.withLock { $0.append(percent) }
            #expect(throws: Never.self) {
                try DatabaseQueue(path: path).backup(to: DatabaseQueue(path: path + "\(percent)"))
            }
        }
        try ChainSchema.migrator(history).migrate(DatabaseQueue(path: path))
        let percents = steps.withLock { $0 }
        #expect(percents.count > 10 && percents == percents.sorted() && percents.last == 100)
        for percent in percents {
            let resumed = try ChainStore(
                path: path + "\(percent)", genesis: genesis, creating: false)
            #expect(try resumed.differences(from: directory.file("replayed")) == [])
        }
    }

    @Test("Too little space is named beforehand, and a disk that fills up loses nothing")
    func fullDisk() throws {
        for name in ["replayed", "old"] { try store(name, [readings]).close() }
        try unpackHistory(of: directory.file("old"))
        let queue = try DatabaseQueue(path: directory.file("old"))
        #expect(throws: StoreError.noSpaceToMigrate(megabytes: 1)) {
            try queue.read { try HistoryMigration.requireSpace($0, free: 1_000) }
        }
        try queue.write { db in
            try HistoryMigration.orderByPeriod(db)
            try db.execute(sql: ReadingRun.table + ";" + PlacementRun.tables)
            for name in ["readings by period", "tables of runs"] {
                try db.execute(sql: "INSERT INTO grdb_migrations VALUES (?)", arguments: [name])
            }
        }
        try queue.writeWithoutTransaction {
            try $0.execute(sql: "VACUUM; PRAGMA max_page_count = 1")
        }
        let error = #expect(throws: DatabaseError.self) { try ChainSchema.migrator.migrate(queue) }
        #expect(error?.resultCode == .SQLITE_FULL)
        let resumed = try ChainStore(path: directory.file("old"), genesis: genesis, creating: false)
        #expect(try resumed.differences(from: directory.file("replayed")) == [])
    }

    @Test("Packed rows keep every width, and damaged bytes are refused or read within bounds")
    mutating func packedRows() {
        for width in 0...64 {
            let values = (0..<3 * (width + 1)).map { _ in dice.next() >> width }
            var bytes = PackedRows.pack(values, columns: 3)
            #expect(bytes.withUnsafeBytes { PackedRows($0, columns: 3) }?.values == values)
            for end in bytes.indices {
                #expect(bytes[..<end].withUnsafeBytes { PackedRows($0, columns: 3) } == nil)
            }
            bytes[Int(dice.next() % UInt64(bytes.count))] ^= 1 << (width % 8)
            #expect(bytes.withUnsafeBytes { PackedRows($0, columns: 3) } == nil)
        }
    }
}
