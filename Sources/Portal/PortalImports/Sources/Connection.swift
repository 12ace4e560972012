import Client
package import Foundation
import GRDB
package import Localization
package import PortalCore
package import Primitives

/// An account's connection to a source of readings. Times are seconds since 1970.
package struct Connection: Codable, Sendable, FetchableRecord, PersistableRecord {
    /// The names are stored.
    package enum State: String, Codable, Sendable {
        case active
        /// Only new credentials resume it, because vendors lock accounts after failed logins.
        case stopped
        /// Many recorded days have changed, and the owner has to decide.
        case paused
    }

    /// The user's answers to a connector's fields, and the results of its last login.
    package struct Secrets: Codable, Equatable, Sendable {
        package var answers: [String: String]
        var captured: [String: String] = [:]

        package init(answers: [String: String]) { self.answers = answers }
    }

    static let databaseTableName: String = "connection"
    package static let limit: Int = 20
    package static let nameLimit: Int = 60
    /// The owner is notified of so many failures in a row.
    package static let failuresToReport: Int = 3

    /// Random, so that secrets can be bound to it before the row exists.
    package let id: Int64
    package let accountNumber: UInt64
    /// The name of its connector.
    package let kind: String
    package let name: String
    /// The region's scheme, host and port.
    package var host: String = ""
    var sealedSecrets: Data = Data()
    /// A keyed hash of its credentials. Connections with the same ones share a quota.
    var login: Data = Data()
    var publicKey: Data = Data()
    package var sealedSeed: Data = Data()
    var keyCreated: UInt64 = 0
    /// All keys that it has had, in hexadecimal. It corrects only readings that they signed.
    var keys: [String] = []
    package var state: State = .active
    package var problem: Phrase?
    package var failures: Int = 0
    package var nextRun: UInt64 = 0
    /// The vendor's quota allows no request before this time.
    var quotaUntil: UInt64 = 0
    package var lastSuccess: UInt64?
    /// The number of the current listing of sites, its next page, and when that is due.
    var listing: Int = 1
    var listingPage: Int = 1
    var listingDue: UInt64 = 0
    package var isListed: Bool = false
    /// The reason why the last listing is incomplete. Linked sites are fetched regardless.
    package var listingProblem: Phrase?
    var recheckDue: UInt64 = 0
    /// Whether the owner has accepted the changes that paused it.
    var acceptsChanges: Bool = false
    package var inbox: Inbox?
    /// The reason why an inbox has last refused data, and the time.
    package var rejection: String?
    package var rejectionTime: UInt64?

    package init(id: Int64, accountNumber: UInt64, kind: String, name: String) {
        self.id = id
        self.accountNumber = accountNumber
        self.kind = kind
        self.name = name
    }

    package var account: AccountID { AccountID(accountNumber) }
    package var path: PortalURL { .source(id) }
    package var key: PublicKey? { PublicKey(bytes: Array(publicKey)) }
    var keyPlace: Seal.Place { Seal.Place(table: "connection", id: "\(id)") }
    /// Includes the host, so that a changed description cannot send them elsewhere.
    private var secretsPlace: Seal.Place {
        Seal.Place(table: "connection", id: "\(id) \(accountNumber) \(host)")
    }

    func secrets(_ portalKey: [UInt8]) -> Secrets? {
        Seal.decrypt(Array(sealedSecrets), portalKey, at: secretsPlace).flatMap {
            try? JSONDecoder().decode(Secrets.self, from: Data($0))
        }
    }

    package mutating func seal(_ secrets: Secrets, _ portalKey: [UInt8]) throws {
        let facts: [String] = [kind, host] + secrets.answers.values.sorted()
        login = Data(Digest.keyed(portalKey, over: Array(facts.joined(separator: "\n").utf8)).bytes)
        sealedSecrets = Data(
            Seal.encrypt(Array(try JSONEncoder().encode(secrets)), portalKey, at: secretsPlace))
    }

    /// - Parameter cause: a notice with the same kind and cause is not repeated.
    func notice(_ kind: NoticeKind, amount: Int = 0, cause: String, at now: Timestamp) -> Notice {
        Notice(
            kind: kind, account: account, source: "connection \(id) \(cause)",
            time: now, amount: UInt64(amount), name: Phrase(value: .user(name)),
            page: path)
    }

    /// Puts the next run off.
    mutating func fail(_ reason: Phrase, retryAfterSeconds: UInt64? = nil, at time: Timestamp)
        -> [Notice]
    {
        failures += 1
        problem = reason
        let now: UInt64 = time.rawValue
        let isLasting: Bool = failures >= Self.failuresToReport
        nextRun = now + Self.retrySeconds(after: failures)
        if let retryAfterSeconds {
            quotaUntil = now + 1 + retryAfterSeconds
            nextRun = max(quotaUntil, isLasting ? nextRun : 0)
        }
        return isLasting ? [notice(.sourceFailed, cause: "\(lastSuccess ?? 0)", at: time)] : []
    }

    /// Ten minutes, doubling up to six hours.
    static func retrySeconds(after failures: Int) -> UInt64 {
        min(600 << UInt64(min(max(failures, 1) - 1, 6)), 6 * 3_600)
    }

    /// Only the owner can resume the connection.
    struct Stop: Error {
        var state: State = .stopped
        let reason: Phrase
    }
}
