import Foundation
import GRDB
package import Primitives

/// Passwords and second factors that people change themselves.
extension PortalStore {
    func requiresCodes(_ account: AccountID) async throws -> Bool {
        try await !read("SELECT 1 FROM code_rule WHERE account = \(account)") { _ in true }.isEmpty
    }

    package func requireCodes(_ isRequired: Bool, of account: AccountID) async throws {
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
                memory = \(cost.memoryBytes), box = \(Data(box)), password_state = 0,
                is_unannounced = 1 WHERE id = \(person)
            """,
            "DELETE FROM session WHERE person = \(person) AND id != \(Data(session))",
            notifying: notices(.passwordChanged, forPerson: person))
    }
}
