import Client
import Foundation
import GRDB
import Ledger
import Primitives

/// What is done with an account's certificates at regular times, while nobody looks.
struct StandingOrder: Sendable {
    /// The day of the month on which it is done: readings of the month before are there by then.
    static let day = 5

    let id: Int64
    let account: AccountID
    /// A trading key of its own, closed by the node's.
    let publicKey: PublicKey
    let seed: [UInt8]
    /// As a form for certificates has it, but for the amount: that is `share` percent of what the
    /// account holds then.
    let values: [String: String]
    /// Who hears of it.
    let login: String
    /// When it is done next, and what came of it the last time.
    let next: UInt64
    let note: String

    static let refused = "not done."
    var wasRefused: Bool { note.drop { $0 != ":" }.hasPrefix(": \(StandingOrder.refused)") }

    static let unanswered = "the network did not answer; it will be retried"
    var hasFailed: Bool { wasRefused || note.contains(StandingOrder.unanswered) }

    /// `monthly`, unless it requests certificates at another frequency.
    var frequency: String { (RequestOrder(values)?.frequency ?? .monthly).rawValue }

    static func place(_ key: PublicKey) -> Seal.Place { Seal.Place(table: "order", id: key.hex) }

    /// The next time after a moment.
    static func time(after moment: UInt64) -> UInt64 {
        var month = CivilMonth(Timestamp(moment))
        while true {
            let time = month.start.rawValue + UInt64(day - 1) * Timestamp.secondsPerDay
            if time > moment { return time }
            month = month.next
        }
    }

    /// Under which a step of this month is done once.
    func number(_ step: String) -> [UInt8] {
        Array(Digest.sha256(Array("\(step) \(id) \(month.ordinal)".utf8)).bytes.prefix(16))
    }

    /// The month that it is about: the one before it is done.
    var month: CivilMonth {
        let begin = CivilMonth(Timestamp(next)).start.rawValue
        return CivilMonth(Timestamp(begin - 1))
    }
}

extension PortalStore {
    static let orderTable = """
        CREATE TABLE standing_order (
            id INTEGER PRIMARY KEY, account INTEGER NOT NULL, public_key BLOB NOT NULL UNIQUE,
            seed BLOB NOT NULL, terms TEXT NOT NULL, login TEXT NOT NULL, next INTEGER NOT NULL,
            note TEXT NOT NULL) STRICT
        """

    func add(
        _ values: [String: String], _ key: PersonKey, login: String, next: UInt64
    ) async throws {
        let terms = String(decoding: try JSONEncoder().encode(values), as: UTF8.self)
        try await queue.write { db in
            // SQLite would reuse the id of an order that has ended, and with it its done months.
            let last = try Int64.fetchOne(db, sql: "SELECT max(id) FROM standing_order") ?? 0
            let id = max(last + 1, Int64(clamping: SystemClock.milliseconds()))
            try db.execute(
                literal: """
                    INSERT INTO standing_order VALUES (\(id), \(key.account), \(key.publicKey),
                        \(Data(key.seed)), \(terms), \(login), \(next), '')
                    """)
        }
    }

    func orders(of account: AccountID) async throws -> [StandingOrder] {
        try await orders("account = \(account)")
    }

    /// Those whose time has come.
    func orders(dueAt now: UInt64) async throws -> [StandingOrder] {
        try await orders("next <= \(now)")
    }

    private func orders(_ condition: SQL) async throws -> [StandingOrder] {
        try await read("SELECT * FROM standing_order WHERE \(condition) ORDER BY id") { row in
            guard let key = row.key("public_key") else { return nil }
            let terms: String = row["terms"]
            return StandingOrder(
                id: row["id"], account: row.account("account"), publicKey: key,
                seed: row.bytes("seed"),
                values: try JSONDecoder().decode([String: String].self, from: Data(terms.utf8)),
                login: row["login"], next: row.unsigned("next"), note: row["note"])
        }
    }

    func settle(_ order: StandingOrder, next: UInt64, note: String) async throws {
        try await write(
            "UPDATE standing_order SET next = \(next), note = \(note) WHERE id = \(order.id)")
    }
}
