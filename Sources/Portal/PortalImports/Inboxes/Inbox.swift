import Foundation
import Intake
import PortalCore
import Primitives

/// The settings of a connection to which other programs send data.
package struct Inbox: Codable, Equatable, Sendable {
    /// Stored as the connection's kind. A connector's name has no colon.
    package enum Kind: String, Codable, CaseIterable, Sendable {
        case counters = "inbox:counters"
        case payments = "inbox:payments"
    }

    static let unlinkedSeriesLimit: Int = 2_000
    /// Some loggers send every value that they have, which must not crowd out a new site's counter.
    static let unlinkedCounterLimit: Int = 10_000
    package static let paymentLimit: Int = 5_000_000
    /// Payments for unknown devices are kept this long.
    package static let unlinkedDays: UInt64 = 35
    /// Series in other databases get that name in front of theirs.
    package static let database: String = "drec"
    /// The base of the routes for payments.
    package static let prospectPath: String = "/v1/in/"

    var secretHash: String = ""
    /// For payments that do not state their days.
    package var days: Int
    /// Earlier payments are ignored.
    package var firstPayment: UInt64
    /// The purposes of payments that buy no days, separated by commas.
    package var ignoredPurposes: String?
    /// Whether a write gets 400 instead of 204 if samples are dropped. Nil counts as false.
    package var reportsDroppedSamples: Bool?

    package init(days: Int = 0, firstPayment: UInt64 = 0) {
        self.days = days
        self.firstPayment = firstPayment
    }

    func ignores(_ payment: ProspectPayment) -> Bool {
        if payment.paid.rawValue < firstPayment { return true }
        guard let ignoredPurposes, !payment.purpose.isEmpty else { return false }
        let purpose: String = Self.folded(payment.purpose[...])
        return ignoredPurposes.split(separator: ",").contains { Self.folded($0) == purpose }
    }

    private static func folded(_ purpose: Substring) -> String {
        purpose.lowercased().filter { $0.isLetter || $0.isNumber }
    }

    static func suggestsEnergy(_ series: String) -> Bool {
        let name: String = series.lowercased()
        return ["energy", "yield", "total", "wh"].contains { name.contains($0) }
    }

    static func hash(ofSecret secret: String) -> String { Digest.sha256(Array(secret.utf8)).hex }

    /// Returns the only copy of a new secret.
    package mutating func replaceSecret() -> String {
        let secret: String = "drecin_" + Seal.random(24).hex
        secretHash = Self.hash(ofSecret: secret)
        return secret
    }
}

extension Connection {
    package var inboxKind: Inbox.Kind? { Inbox.Kind(rawValue: kind) }

    /// Identifies a series, payer or payment without its name, so that the name can be erased.
    func code(of name: String, _ portalKey: [UInt8]) -> String {
        Array(Digest.sha256(Array("inbox \(id) \(name)".utf8) + portalKey).bytes.prefix(12)).hex
    }
}
