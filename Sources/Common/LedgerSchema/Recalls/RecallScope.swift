package import Ledger
package import Primitives
import Wire

/// The readings that reviewers hold to be false.
package struct FalseReadings: Sendable {
    package let devices: DeviceRanges
    /// Of the readings' starts.
    package let period: Range<UInt64>
    /// The case about them. Only energy issued before it counts, so that a second reviewer
    /// computes the same D-RECs; nil counts all.
    package var document: LogIndex?

    /// - Parameter end: nil for an open period.
    package init(of devices: DeviceRanges, from start: Timestamp?, until end: Timestamp?) {
        self.devices = devices
        let first: UInt64 = start?.rawValue ?? 0
        period = first..<max(first, (end ?? Timestamp.maximum).rawValue)
    }
}

/// The D-RECs of a recall, by their holders.
package struct RecallScope: Sendable {
    /// An account's part of a recall.
    package struct Holder: Sendable {
        package let account: AccountID
        /// Those that are not replaced, ascending and divided where their lots end.
        package var ranges: [DRECRange] = []
        package var kilowattHours: UInt64 = 0
        package var redeemed: UInt64 = 0
        package var replaced: UInt64 = 0
        package var waived: UInt64 = 0

        package init(_ account: AccountID) { self.account = account }
    }

    /// Ascending.
    package var ranges: [DRECRange] = []
    /// The largest first.
    package var holders: [Holder] = []

    package init() {}

    package static let fields: Fields<RecallScope> = Fields("RecallScope") {
        Field("ranges", "D-RECs", .list(.drecs)) { $0.ranges.map { ProtoRange($0) } }
        Field("holders", "Holders", .list(.record(holder))) { $0.holders }
    }

    private static let holder: Fields<Holder> = Fields("RecallHolder") {
        Field("account", "Account", .account) { $0.account.rawValue }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.kilowattHours }
        Field("redeemedKilowattHours", "Redeemed", .kilowattHours) { $0.redeemed }
        Field("replacedKilowattHours", "Replaced", .kilowattHours) { $0.replaced }
        Field("waivedKilowattHours", "Settled otherwise", Kind.kilowattHours.later) { $0.waived }
        Field("ranges", "D-RECs", .list(.drecs), about: "Those that are not replaced.") {
            $0.ranges.map { ProtoRange($0) }
        }
    }
}
