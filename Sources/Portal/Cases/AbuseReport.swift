import GRDB
import Primitives

/// A report from the public. It stays at this portal until it is forwarded, for 90 days at most.
struct AbuseReport: Sendable {
    var id: Int64 = 0
    let about: String
    let text: String
    let contact: String
    let time: Timestamp
}

extension PortalStore {
    private static let reportLimit: Int = 500

    /// - Returns: false if too many reports are waiting.
    func add(_ report: AbuseReport, notifying accounts: Set<AccountID>) async throws -> Bool {
        guard try await reportCount() < Self.reportLimit else { return false }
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
        return true
    }

    func reportCount() async throws -> Int {
        try await read("SELECT count(*) FROM report") { $0[0] as Int }.first ?? 0
    }

    func reports() async throws -> [AbuseReport] {
        try await read("SELECT * FROM report ORDER BY id") {
            AbuseReport(
                id: $0["id"], about: $0["about"], text: $0["text"], contact: $0["contact"],
                time: Timestamp($0.unsigned("time")))
        }
    }

    func deleteReport(_ id: Int64) async throws {
        try await write("DELETE FROM report WHERE id = \(id)")
    }
}
