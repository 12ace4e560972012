import Client
import Foundation
import GRDB
import Ledger
import Primitives

/// Sessions, and logins that failed.
extension PortalStore {
    struct Session: Sendable {
        let person: Int64
        let login: String
        let name: String
        /// The person's box key, closed by a half of the cookie.
        let box: [UInt8]
        /// The account's takeover key, closed by the box key, until it is on paper.
        let sheet: [UInt8]?
        /// The account that the person works for; nil for the own one.
        let acting: AccountID?
        /// The secret of the person's app, closed by the box key, and the last code that let in.
        let second: (secret: [UInt8], lastStep: UInt64)?
        /// Whether a code of the app is still to come.
        let waits: Bool
        /// When the person was here the last time before this session.
        let since: UInt64
    }

    /// Seconds that a session lasts without a request, and at most.
    static let idleSeconds: UInt64 = 12 * 3_600
    static let wholeSeconds: UInt64 = 7 * 86_400

    /// - Parameter waits: whether a code of the person's app is still to come.
    func begin(
        _ id: [UInt8], of person: Int64, box: [UInt8], waits: Bool = false, at now: UInt64
    ) async throws {
        try await write(
            """
            DELETE FROM session WHERE seen < \(now) - \(PortalStore.idleSeconds)
                OR begun < \(now) - \(PortalStore.wholeSeconds)
            """,
            """
            INSERT INTO session (id, person, box, begun, seen, waits, since)
            SELECT \(Data(id)), id, \(Data(box)), \(now), \(now), \(waits), seen
            FROM person WHERE id = \(person)
            """)
    }

    /// Nil where there is none, or it is over.
    func session(_ id: [UInt8], at now: UInt64) async throws -> Session? {
        let found = try await read(
            """
            SELECT person, login, name, sheet, acting, second, second_step, waits,
                since, session.box AS box, session.seen AS seen
            FROM session JOIN person ON person.id = person
            WHERE session.id = \(Data(id)) AND session.seen > \(now) - \(PortalStore.idleSeconds)
                AND begun > \(now) - \(PortalStore.wholeSeconds)
            """
        ) { row -> (session: Session, seen: UInt64)? in
            let (sheet, second): (Data?, Data?) = (row["sheet"], row["second"])
            let session = Session(
                person: row["person"], login: row["login"], name: row["name"],
                box: row.bytes("box"), sheet: sheet.map { Array($0) },
                acting: (row["acting"] as Int64?).map { AccountID(UInt64(bitPattern: $0)) },
                second: second.map { (Array($0), row.unsigned("second_step")) },
                waits: row["waits"], since: row.unsigned("since"))
            return (session, row.unsigned("seen"))
        }.first
        // Once a minute is enough: each is a wait for the disk.
        if let found, found.seen + 60 < now {
            try await write(
                "UPDATE session SET seen = \(now) WHERE id = \(Data(id))",
                "UPDATE person SET seen = \(now) WHERE id = \(found.session.person)")
        }
        return found?.session
    }

    /// Says for whom the person works from now on.
    func act(for account: AccountID?, _ id: [UInt8]) async throws {
        let acting = account.map { Int64(bitPattern: $0.rawValue) }
        try await write("UPDATE session SET acting = \(acting) WHERE id = \(Data(id))")
    }

    func end(_ id: [UInt8]) async throws {
        try await write("DELETE FROM session WHERE id = \(Data(id))")
    }

    // MARK: Failed logins

    /// Failures of a login by one client that cost no time yet.
    private static let freeFailures = 5
    private static let longestWait: UInt64 = 900

    /// Seconds that a client still has to wait before it may try a login again.
    func wait(for login: String, of client: String, at now: UInt64) async throws -> UInt64 {
        let until = try await read(
            "SELECT until FROM failed_entry WHERE login = \(login) AND client = \(client)"
        ) { $0.unsigned("until") }.first
        return until.map { $0 > now ? $0 - now : 0 } ?? 0
    }

    /// Clients are counted apart, so that nobody can lock a person out from elsewhere.
    func fail(_ login: String, of client: String, at now: UInt64) async throws {
        try await queue.write { db in
            try db.execute(literal: "DELETE FROM failed_entry WHERE until < \(now) - 86400")
            let count = try Int.fetchOne(
                db, sql: "SELECT count FROM failed_entry WHERE login = ? AND client = ?",
                arguments: [login, client])
            let failures = (count ?? 0) + 1
            let doublings = failures - PortalStore.freeFailures
            let wait =
                doublings < 0 ? 0 : min(PortalStore.longestWait, 1 << UInt64(min(doublings, 20)))
            try db.execute(
                sql: "INSERT OR REPLACE INTO failed_entry VALUES (?, ?, ?, ?)",
                arguments: [login, client, failures, Int64(now + wait)])
        }
    }

    func forgive(_ login: String, of client: String) async throws {
        try await write("DELETE FROM failed_entry WHERE login = \(login) AND client = \(client)")
    }

    // MARK: Forms

    /// What a form's number says of it.
    enum SentForm: Equatable {
        case new
        /// It was sent before, and what came of it is here.
        case answered(String)
        /// It was sent before, and nobody knows what came of it yet.
        case working
    }

    /// Does what a form or a program asks for once, however often it is sent.
    ///
    /// - Returns: what came of it, now or before; nil where that is not known yet.
    func once(_ number: [UInt8], _ make: () async throws -> String) async throws -> String? {
        switch try await take(number, at: Entrance.now) {
        case .answered(let answer): return answer
        case .working: return nil
        case .new: break
        }
        do {
            let answer = try await make()
            try await settle(number, answer)
            return answer
        } catch let error as ClientFailure {
            // Of what failed on its way nobody knows whether it became final: again could be twice.
            if error.isRefusal { try await settle(number, nil) }
            throw error
        } catch let error where !(error is CancellationError) {
            try await settle(number, nil)
            throw error
        }
    }

    /// Takes a form in, once.
    func take(_ number: [UInt8], at now: UInt64) async throws -> SentForm {
        try await queue.write { db in
            let answer = try String.fetchOne(
                db, sql: "SELECT answer FROM sent_form WHERE number = ?", arguments: [Data(number)])
            if let answer { return answer.isEmpty ? .working : .answered(answer) }
            try db.execute(literal: "DELETE FROM sent_form WHERE made < \(now) - 7 * 86400")
            try db.execute(literal: "INSERT INTO sent_form VALUES (\(Data(number)), '', \(now))")
            return .new
        }
    }

    /// Keeps where the answer is; nil for a form that did nothing and may be sent again.
    func settle(_ number: [UInt8], _ answer: String?) async throws {
        if let answer {
            try await write(
                "UPDATE sent_form SET answer = \(answer) WHERE number = \(Data(number))")
        } else {
            try await write("DELETE FROM sent_form WHERE number = \(Data(number))")
        }
    }
}
