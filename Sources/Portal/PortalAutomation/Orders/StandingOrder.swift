import PortalCore
package import Primitives

/// Work with an account's certificates that the portal repeats on a schedule.
package struct StandingOrder: Sendable {
    let id: Int64
    package let account: AccountID
    /// The order's own trading key. Its seed is encrypted with the node's key.
    package let publicKey: PublicKey
    let seed: [UInt8]
    package let terms: OrderTerms
    /// The time of the next run.
    package let next: UInt64
    package let result: OrderResult?

    package var hasFailed: Bool { result.map { $0.status != .done } ?? false }

    static func place(_ key: PublicKey) -> Seal.Place { Seal.Place(table: "order", id: key.hex) }

    /// The outbox's number for a step of this month's run.
    func number(_ step: String) -> [UInt8] {
        Array(Digest.sha256(Array("\(step) \(id) \(month.ordinal)".utf8)).bytes.prefix(16))
    }

    /// The month that the next run covers: the one before it.
    var month: CivilMonth { CivilMonth(Timestamp(CivilMonth(Timestamp(next)).start.rawValue - 1)) }
}
