import Foundation
import GRDB
import Primitives

/// Passwords and second factors that people change themselves.
extension PortalStore {
    static let secondFactorColumns = [
        // The authenticator's secret, encrypted with the box key, and the last code's step.
        "ALTER TABLE person ADD COLUMN second BLOB",
        "ALTER TABLE person ADD COLUMN second_step INTEGER NOT NULL DEFAULT 0",
        // 1 until the code is there.
        "ALTER TABLE session ADD COLUMN waits INTEGER NOT NULL DEFAULT 0",
        // The time of the user's last request before this session.
        "ALTER TABLE session ADD COLUMN since INTEGER NOT NULL DEFAULT 0",
    ]

    /// The accounts whose users must all have a second factor.
    static let codeRuleTable = "CREATE TABLE code_rule (account INTEGER PRIMARY KEY) STRICT"

    func requiresCodes(_ account: AccountID) async throws -> Bool {
        try await !read("SELECT 1 FROM code_rule WHERE account = \(account)") { _ in true }.isEmpty
    }

    func requireCodes(_ isRequired: Bool, of account: AccountID) async throws {
        try await write(
            isRequired
                ? "INSERT OR IGNORE INTO code_rule VALUES (\(account))"
                : "DELETE FROM code_rule WHERE account = \(account)")
    }

    /// Spends a correct code on one session.
    ///
    /// - Returns: false if another session has spent it meanwhile.
    func letIn(_ id: [UInt8], of person: Int64, step: UInt64) async throws -> Bool {
        try await queue.write { db in
            try db.execute(
                literal: """
                    UPDATE person SET second_step = \(step)
                    WHERE id = \(person) AND second_step < \(step)
                    """)
            guard db.changesCount == 1 else { return false }
            try db.execute(literal: "UPDATE session SET waits = 0 WHERE id = \(Data(id))")
            return true
        }
    }

    func setSecond(_ secret: [UInt8]?, step: UInt64, of person: Int64) async throws {
        let secret = secret.map { Data($0) }
        try await write(
            "UPDATE person SET second = \(secret), second_step = \(step) WHERE id = \(person)",
            notifying: notices(secret == nil ? .codesTurnedOff : .codesTurnedOn, forPerson: person))
    }

    func setPassword(
        _ cost: PasswordCost, box: [UInt8], of person: Int64, keeping session: [UInt8]
    ) async throws {
        try await write(
            """
            UPDATE person SET salt = \(Data(cost.salt)), passes = \(cost.passes),
                memory = \(cost.memoryBytes), box = \(Data(box)) WHERE id = \(person)
            """,
            "DELETE FROM session WHERE person = \(person) AND id != \(Data(session))",
            notifying: notices(.passwordChanged, forPerson: person))
    }
}
