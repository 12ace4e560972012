import Client
import GRDB
import Localization
import Markup
import Primitives

/// A device, an account or a project page that somebody reports.
enum ReportSubject: Equatable, Sendable {
    case device(DeviceID)
    case account(AccountID)
    case page(LogIndex)

    /// Parses `D5`, `A17` or a page's number, also at the end of a URL.
    init?(_ text: String) {
        switch Identifier((text.split(separator: "/").last ?? "").uppercased()) {
        case .device(let id): self = .device(id)
        case .account(let id): self = .account(id)
        case .block(let number): self = .page(LogIndex(number.rawValue))
        default: return nil
        }
    }

    var link: HTML {
        switch self {
        case .device(let id): .link("/devices/\(id)", tr("Device {id}", ["id": "\(id)"]))
        case .account(let id): .link("/accounts/\(id)", tr("Account {id}", ["id": "\(id)"]))
        case .page(let number):
            .link("/pages/\(number.rawValue)", "\(tr("Project page")) \(number.rawValue)")
        }
    }

    /// Nil if there is no such subject.
    func owner(_ client: NodeClient) async throws -> V1.Account? {
        let id: AccountID? =
            switch self {
            case .device(let id): try await client.find(.device(id))?.owner
            case .account(let id): id
            case .page(let number): try await client.find(.document(number))?.author
            }
        guard let id else { return nil }
        return try await client.find(.account(id))
    }
}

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

    static let reportTable: String = """
        CREATE TABLE report (
            id INTEGER PRIMARY KEY AUTOINCREMENT, about TEXT NOT NULL, text TEXT NOT NULL,
            contact TEXT NOT NULL, time INTEGER NOT NULL) STRICT
        """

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
