package import Intake
package import Primitives

/// One result of a ``ReadImport``.
package enum ReadEvent: Sendable {
    /// The state of a reading that was not refused.
    package enum Status: Sendable {
        case accepted, heldForReview, heldForAttestors, waitingForApproval
        /// The results of a dry run.
        case acceptable, acceptableForAttestors
    }

    case reading(WholeRead, Status, entry: LogIndex?)
    /// The ledger already has the row. A counter's first value has no entry.
    case known(Intake.ReadRecord, entry: LogIndex?)
    /// The record is nil if the row cannot be read.
    case refused(RefusedRow, Intake.ReadRecord?)
    case issued(V1.SeriesIssue, entry: LogIndex)
    case deferred(count: Int, entry: LogIndex)
    case withdrawn(V1.ReadsWithdrawn, entry: LogIndex)
    /// A dry run found that these rows can replace recorded readings.
    case replaceable(ReadCorrection, by: [Intake.ReadRecord])
}

/// The change that a file makes to one period of one device. Energy is in watt-hours.
package struct ReadCorrection: Codable, Equatable, Sendable {
    package let device: String
    package let start: Timestamp
    package let end: Timestamp
    package let before: UInt64
    /// Nil if the rows' sum is beyond the limit for energy.
    package let after: UInt64?
    /// The number of recorded readings that it replaces.
    package var readings: Int = 1
    /// Whether the new energy would await a review.
    package var isHeld: Bool = false
}

/// The counts of a ``ReadImport``, in rows unless named otherwise.
package struct ReadTotals: Sendable {
    /// Includes the rows that are held.
    package internal(set) var accepted = 0
    package internal(set) var wattHours: UInt64 = 0
    package internal(set) var heldForReview = 0
    package internal(set) var heldForAttestors = 0
    package internal(set) var waitingForApproval = 0
    package internal(set) var waitingWattHours: UInt64 = 0
    /// Issued without an approval, on a network that requires them.
    package internal(set) var declaredWattHours: UInt64 = 0
    /// The Wh of earlier submissions that an approval covers by now.
    package internal(set) var issuedAfterWaiting: UInt64 = 0
    /// If rows wait: the account's allowance; nil if none is left.
    package internal(set) var allowanceWattHours: UInt64?
    /// If rows wait: the recalls that pause devices of the account.
    package internal(set) var pausingRecalls: [LogIndex] = []
    package internal(set) var known = 0
    /// Known rows that an earlier import left pending a review, by their entry.
    package internal(set) var stillHeld: [LogIndex: (rows: Int, wattHours: UInt64)] = [:]
    /// Known rows that are not attested yet.
    package internal(set) var stillUnattested = 0
    /// By the number of the refusal; 0 for rows that never reached the ledger.
    package internal(set) var refusals: [Int: Int] = [:]
    /// Whether replacing recorded readings would admit a refused row.
    package internal(set) var hasReplaceable = false
    package internal(set) var heldWattHours: UInt64 = 0
    var withdrawn: Int = 0
    var lostWattHours: UInt64 = 0

    package var hasWithdrawn: Bool { withdrawn > 0 }

    package var refused: Int { refusals.values.reduce(0, +) }

    /// Adds what a dry run cannot tell row by row.
    package mutating func expect(_ issuance: ExpectedIssuance) {
        declaredWattHours += issuance.declaredWattHours ?? 0
        waitingWattHours += issuance.waitingWattHours ?? 0
    }

    mutating func add(_ other: ReadTotals) {
        accepted += other.accepted
        wattHours &+= other.wattHours
        heldForReview += other.heldForReview
        heldForAttestors += other.heldForAttestors
        waitingForApproval += other.waitingForApproval
        waitingWattHours &+= other.waitingWattHours
        known += other.known
        stillHeld.merge(other.stillHeld) { ($0.rows + $1.rows, $0.wattHours &+ $1.wattHours) }
        stillUnattested += other.stillUnattested
        refusals.merge(other.refusals, uniquingKeysWith: +)
        hasReplaceable = hasReplaceable || other.hasReplaceable
        heldWattHours &+= other.heldWattHours
        withdrawn += other.withdrawn
        lostWattHours &+= other.lostWattHours
    }
}
