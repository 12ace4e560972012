import Foundation
import GRDB
import Mutations
import Testing

@testable import Store

@Suite("Commits that gather their pages")
struct GatheredLogTests {
    private static let counters = "/proc/thread-self/io"

    private static func writer(at path: String, _ pragmas: String...) throws -> DatabaseQueue {
        let queue = try DatabaseQueue(path: path, configuration: GatheredLog.configuration())
        try queue.writeWithoutTransaction { db in
            for pragma in pragmas + ["journal_mode = WAL"] {
                try db.execute(sql: "PRAGMA \(pragma)")
            }
            try db.execute(sql: "CREATE TABLE item (id INTEGER PRIMARY KEY, bytes BLOB)")
        }
        return queue
    }

    private static func items(_ queue: DatabaseQueue) throws -> [Int: Data] {
        let rows = try queue.read { try Row.fetchAll($0, sql: "SELECT id, bytes FROM item") }
        return Dictionary(uniqueKeysWithValues: rows.map { ($0[0], $0[1]) })
    }

    /// A small cache spills pages before the commit, which then overwrites frames and their sums.
    @Test(
        "Readers and the files that a killed process leaves have each commit whole",
        arguments: ["OFF", "FULL"], [(512, 2_000), (4_096, 2_000), (4_096, 8), (65_536, 2_000)])
    func whole(_ synchronous: String, _ pages: (bytes: Int, cached: Int)) throws {
        let directory = try Directory()
        let writer = try Self.writer(
            at: directory.file(), "page_size = \(pages.bytes)", "cache_size = \(pages.cached)",
            "synchronous = \(synchronous)", "wal_autocheckpoint = 300")
        let reader = try DatabaseQueue(path: directory.file())
        var random = SmallRandom(seed: 12)
        var expected: [Int: Data] = [:]
        for round in 0..<24 {
            var changed = expected
            try writer.writeWithoutTransaction { db in
                try db.run(.beginWriting)
                for _ in 0..<1 << Int.random(in: 0...8, using: &random) {
                    let id = Int.random(in: 0..<200, using: &random)
                    let bytes = Data(
                        repeating: .random(in: 0...255, using: &random),
                        count: .random(in: 1...6_000, using: &random))
                    try db.execute(sql: "REPLACE INTO item VALUES (?, ?)", arguments: [id, bytes])
                    changed[id] = bytes
                }
                guard round % 5 != 4 else { return try db.rollback() }
                try GatheredLog.commit(db)
                expected = changed
            }
            #expect(try Self.items(reader) == expected)
            let left = try Directory()
            for suffix in ["", "-wal"] {
                try FileManager.default.copyItem(
                    atPath: directory.file() + suffix, toPath: left.file() + suffix)
            }
            #expect(try Self.items(DatabaseQueue(path: left.file())) == expected)
            withExtendedLifetime(left) {}
        }
    }

    /// Without "powersafe overwrite" SQLite fills the last sector and cuts a page at its end.
    @Test("The rest of a page that is as long as a header is written too")
    func cutPage() throws {
        let directory = try Directory()
        let writer = try Self.writer(
            at: "file:\(directory.file())?psow=0", "page_size = 1024", "synchronous = FULL",
            "wal_autocheckpoint = 0")
        var rests: Set<Int> = []
        for round in 0..<400 {
            try writer.writeWithoutTransaction { db in
                try db.run(.beginWriting)
                try db.execute(
                    sql: "REPLACE INTO item VALUES (1, ?)",
                    arguments: [Data([UInt8(round % 251)]) + Data(count: 100)])
                try GatheredLog.commit(db)
            }
            let file = try FileManager.default.attributesOfItem(atPath: directory.file() + "-wal")
            let size = try #require(file[.size] as? NSNumber).intValue
            try #require((size - 32) % (24 + 1_024) == 0)
            rests.insert(size % 4_096)
        }
        #expect(rests.contains(24))
    }

    @Test(
        "Three hundred pages take a few dozen system calls, not six hundred",
        .enabled(if: FileManager.default.fileExists(atPath: counters), "needs \(counters)"))
    func fewCalls() throws {
        func writes() throws -> Int {
            let text = try String(contentsOfFile: Self.counters, encoding: .utf8)
            return try #require(text.firstMatch(of: /syscw: (\d+)/).flatMap { Int($0.1) })
        }
        let directory = try Directory()
        try Self.writer(at: directory.file(), "page_size = 4096").writeWithoutTransaction { db in
            try db.run(.beginWriting)
            try db.execute(sql: "INSERT INTO item VALUES (1, zeroblob(300 * 4096))")
            let before = try writes()
            try GatheredLog.commit(db)
            #expect((20...40).contains(try writes() - before))
        }
        withExtendedLifetime(directory) {}
    }
}
