import Localization

/// A resource that a node's users compete for. The raw values are the names of the settings.
package enum Share: String, CaseIterable, Sendable {
    case requests, inboxRequests, arrivingFiles, receivedFiles, forms
    case pendingTransactions, transactions, profiles
    case documents, threadDocuments, publicDocuments, privateDocuments
    case uploads, uploadFiles, reportFiles, confirmationMails
    case applications, moves, abuseReports
    case waitingApplications, waitingMoves, waitingAbuseReports, applicationFiles

    /// When used amounts become free again.
    package enum Span: Equatable, Sendable {
        /// When the work ends.
        case atOnce
        /// Evenly, over so many seconds.
        case seconds(UInt64)
        /// When something is deleted.
        case stored

        package static let hour: Span = .seconds(3_600)
        package static let day: Span = .seconds(86_400)
    }

    /// The limits of a resource. Nil means none, or that such consumers cannot use it.
    package struct Rule: Sendable {
        package let span: Span
        /// The bytes in one unit of the limits; 1 for things that are counted.
        package var unit: Int = 1
        package var account: Int?
        package var visitor: Int?
        package var allAccounts: Int?
        package var allVisitors: Int?
    }

    private static let megabyte: Int = 1_000_000

    package var rule: Rule {
        let unit: Int = Self.megabyte
        return switch self {
        case .requests: Rule(span: .atOnce, account: 1_024, visitor: 128, allVisitors: 4_096)
        case .inboxRequests: Rule(span: .atOnce, account: 64, allAccounts: 256)
        case .arrivingFiles:
            Rule(
                span: .atOnce, unit: unit, account: 260, visitor: 34, allAccounts: 500,
                allVisitors: 100)
        case .receivedFiles:
            Rule(span: .day, unit: unit, account: 10_000, visitor: 250, allVisitors: 2_000)
        case .forms: Rule(span: .hour, account: 20_000, visitor: 3_000)
        case .pendingTransactions: Rule(span: .atOnce, unit: unit, account: 24)
        case .transactions: Rule(span: .day, unit: unit, account: 10_000)
        case .profiles: Rule(span: .day, unit: unit, account: 2_000)
        case .documents: Rule(span: .day, account: 200)
        case .threadDocuments: Rule(span: .stored, account: 1_000)
        case .publicDocuments: Rule(span: .stored, unit: unit, account: 100)
        case .privateDocuments: Rule(span: .stored, unit: unit, account: 2_000)
        case .uploads: Rule(span: .stored, account: 1_000)
        case .uploadFiles: Rule(span: .stored, unit: unit, account: 1_100)
        case .reportFiles: Rule(span: .stored, unit: unit, account: 1_000)
        case .confirmationMails: Rule(span: .day, account: 100, visitor: 25, allVisitors: 500)
        case .applications: Rule(span: .day, visitor: 20)
        case .moves: Rule(span: .day, visitor: 5)
        case .abuseReports: Rule(span: .hour, visitor: 5)
        case .waitingApplications, .waitingMoves, .waitingAbuseReports:
            Rule(span: .stored, allVisitors: 500)
        case .applicationFiles: Rule(span: .stored, unit: unit, allVisitors: 1_000)
        }
    }

    /// The resource in words, with a limit in the rule's unit.
    func phrase(limit: Int) -> Phrase {
        switch self {
        case .requests, .inboxRequests:
            Phrase("{count} request at once", plural: "{count} requests at once", count: limit)
        case .arrivingFiles: Phrase("{limit} MB of files that arrive at once", ["limit": limit])
        case .receivedFiles: Phrase("{limit} MB of files a day", ["limit": limit])
        case .forms: Phrase("{count} form an hour", plural: "{count} forms an hour", count: limit)
        case .pendingTransactions: Phrase("{limit} MB of pending transactions", ["limit": limit])
        case .transactions: Phrase("{limit} MB of transactions a day", ["limit": limit])
        case .profiles: Phrase("{limit} MB of profiles a day", ["limit": limit])
        case .documents:
            Phrase("{count} document a day", plural: "{count} documents a day", count: limit)
        case .threadDocuments:
            Phrase(
                "{count} document in one thread", plural: "{count} documents in one thread",
                count: limit)
        case .publicDocuments: Phrase("{limit} MB of project pages", ["limit": limit])
        case .privateDocuments: Phrase("{limit} MB of private documents", ["limit": limit])
        case .uploads:
            Phrase(
                "{count} upload that is not recorded yet",
                plural: "{count} uploads that are not recorded yet", count: limit)
        case .uploadFiles:
            Phrase("{limit} MB of uploads that are not recorded yet", ["limit": limit])
        case .reportFiles: Phrase("{limit} MB of reports", ["limit": limit])
        case .confirmationMails:
            Phrase(
                "{count} confirmation mail a day", plural: "{count} confirmation mails a day",
                count: limit)
        case .applications, .moves:
            Phrase("{count} application a day", plural: "{count} applications a day", count: limit)
        case .abuseReports:
            Phrase("{count} report an hour", plural: "{count} reports an hour", count: limit)
        case .waitingApplications, .waitingMoves:
            Phrase(
                "{count} application that waits", plural: "{count} applications that wait",
                count: limit)
        case .waitingAbuseReports:
            Phrase("{count} report that waits", plural: "{count} reports that wait", count: limit)
        case .applicationFiles: Phrase("{limit} MB of applicants’ papers", ["limit": limit])
        }
    }
}
