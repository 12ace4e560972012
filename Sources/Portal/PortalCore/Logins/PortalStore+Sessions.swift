import Foundation
import GRDB
import Ledger
import Primitives

/// Sessions.
extension PortalStore {
    /// A login in one browser.
    package struct Session: Sendable {
        package let person: Int64
        let login: String
        let name: String
        /// The user's box key, encrypted with a half of the cookie.
        let box: [UInt8]
        /// The account's takeover key, encrypted with the box key, until it is on paper.
        let sheet: [UInt8]?
        /// The account that the user acts for; nil for the own one.
        let acting: AccountID?
        /// The authenticator's secret, encrypted with the box key, and the last code's step.
        let second: (secret: [UInt8], lastStep: UInt64)?
        /// Whether a code of the app is still to come.
        let waits: Bool
        /// The time of the user's last request before this session.
        let since: UInt64
        /// The code of the language of mail to the user.
        let language: String
        let passwordState: PasswordState
        /// When the password was last typed in this session.
        let passwordTime: UInt64
    }

    /// Seconds that a session lasts without a request, and at most.
    static let idleSeconds: UInt64 = 12 * 3_600
    package static let wholeSeconds: UInt64 = 7 * 86_400

    /// Seconds for which a typed password also counts for the forms that ask for it.
    static let recentPasswordSeconds: UInt64 = 600

    /// - Parameter waits: whether a code of the user's app is still to come.
    func begin(
        _ id: [UInt8], of person: Int64, box: [UInt8], waits: Bool = false, at now: UInt64
    ) async throws {
        try await write(
            """
            DELETE FROM session WHERE seen < \(now) - \(PortalStore.idleSeconds)
                OR begun < \(now) - \(PortalStore.wholeSeconds)
            """,
            """
            INSERT INTO session (id, person, box, begun, seen, waits, since, password_time)
            SELECT \(Data(id)), id, \(Data(box)), \(now), \(now), \(waits), seen, \(now)
            FROM person WHERE id = \(person)
            """)
    }

    /// Nil if there is none, or it is over.
    func session(_ id: [UInt8], at now: UInt64) async throws -> Session? {
        let found = try await read(
            """
            SELECT person, login, name, sheet, acting, second, second_step, waits, password_time,
                since, language, password_state, session.box AS box, session.seen AS seen
            FROM session JOIN person ON person.id = person
            WHERE session.id = \(Data(id)) AND session.seen > \(now) - \(PortalStore.idleSeconds)
                AND begun > \(now) - \(PortalStore.wholeSeconds)
            """
        ) { row -> (session: Session, seen: UInt64)? in
            let sheet: Data? = row["sheet"]
            let second: Data? = row["second"]
            let session = Session(
                person: row["person"], login: row["login"], name: row["name"],
                box: row.bytes("box"), sheet: sheet.map { Array($0) },
                acting: (row["acting"] as Int64?).map { AccountID(UInt64(bitPattern: $0)) },
                second: second.map { (Array($0), row.unsigned("second_step")) },
                waits: row["waits"], since: row.unsigned("since"), language: row["language"],
                passwordState: PasswordState(rawValue: row["password_state"]) ?? .locked,
                passwordTime: row.unsigned("password_time"))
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

    func notePassword(in id: [UInt8], at now: UInt64) async throws {
        try await write("UPDATE session SET password_time = \(now) WHERE id = \(Data(id))")
    }

    /// Sets the account that the session acts for.
    func act(for account: AccountID?, _ id: [UInt8]) async throws {
        let acting = account.map { Int64(bitPattern: $0.rawValue) }
        try await write("UPDATE session SET acting = \(acting) WHERE id = \(Data(id))")
    }

    package func end(_ id: [UInt8]) async throws {
        try await write("DELETE FROM session WHERE id = \(Data(id))")
    }

    /// The sessions of a user that have not ended, the newest first.
    package func sessions(
        of person: Int64, at now: UInt64
    ) async throws -> [(id: [UInt8], begun: UInt64, seen: UInt64)] {
        try await read(
            """
            SELECT id, begun, seen FROM session
            WHERE person = \(person) AND seen > \(now) - \(PortalStore.idleSeconds)
                AND begun > \(now) - \(PortalStore.wholeSeconds)
            ORDER BY begun DESC
            """
        ) { ($0.bytes("id"), $0.unsigned("begun"), $0.unsigned("seen")) }
    }

    package func endSessions(of person: Int64, except id: [UInt8]) async throws {
        try await write("DELETE FROM session WHERE person = \(person) AND id != \(Data(id))")
    }
}
