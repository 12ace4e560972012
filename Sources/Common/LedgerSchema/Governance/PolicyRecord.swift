import Ledger
import Localization
package import Primitives
package import Wire

/// Quorum, fees and the attestors' bond from some time on.
package struct PolicyRecord: Sendable {
    package let effective: Timestamp
    package let value: ProtoRoutePolicy

    package init(effective: Timestamp, value: ProtoRoutePolicy) {
        self.effective = effective
        self.value = value
    }
}

extension PolicyRecord: NumberedItem {
    package static let fields = Fields<PolicyRecord>("PolicyChange") {
        Field("effective", "In force from", .time) { $0.effective.rawValue }
        Field("policy", "Quorum and fees", .record(RouteActions.policy)) { $0.value }
    }

    package static let list = ListDescription<PolicyRecord>(
        "policies", Phrase("Quorum and fees"), verb: "policy list",
        count: { Phrase("{count} policy", plural: "{count} policies", count: $0) }, filters: [])

    package static let numbers = ItemNumbers.leaves(.routePolicy)
    package var position: UInt64 { effective.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> PolicyRecord? {
        try records.message(ProtoRoutePolicy.self, for: .routePolicy(effective: number)).map {
            PolicyRecord(effective: Timestamp(number), value: $0)
        }
    }
}
