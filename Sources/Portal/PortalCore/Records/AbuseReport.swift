import FairShares
import GRDB
package import Primitives

/// A report from the public. It stays at this portal until it is forwarded, for 90 days at most.
package struct AbuseReport: Sendable {
    package var id: Int64
    package let about: String
    package let text: String
    package let contact: String
    package let time: Timestamp

    package init(id: Int64 = 0, about: String, text: String, contact: String, time: Timestamp) {
        self.id = id
        self.about = about
        self.text = text
        self.contact = contact
        self.time = time
    }
}

extension PortalStore {
    /// - Throws: ``FairShares/ShareExceeded`` if too many reports are waiting.
    package func add(_ report: AbuseReport, notifying accounts: Set<AccountID>) async throws {
        try await shares.check(stored: reportCount() + 1, of: .waitingAbuseReports)
        let source: String = Seal.random(8).hex
        try await write(
            """
            INSERT INTO report VALUES (
                NULL, \(report.about), \(report.text), \(report.contact), \(report.time.rawValue))
            """,
            notifying: accounts.map {
                Notice(
                    kind: .reportReceived, account: $0, source: source, time: report.time, amount: 1
                )
            })
    }

    package func reportCount() async throws -> Int {
        try await read("SELECT count(*) FROM report") { $0[0] as Int }.first ?? 0
    }

    package func reports() async throws -> [AbuseReport] {
        try await read("SELECT * FROM report ORDER BY id") {
            AbuseReport(
                id: $0["id"], about: $0["about"], text: $0["text"], contact: $0["contact"],
                time: Timestamp($0.unsigned("time")))
        }
    }

    package func deleteReport(_ id: Int64) async throws {
        try await write("DELETE FROM report WHERE id = \(id)")
    }
}
