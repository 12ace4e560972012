package import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// The recalls of one case. One recall names at most 256 ranges, so scattered D-RECs need several,
/// which users handle as one.
package struct RecallCase: Sendable {
    /// Anybody who reads a case can cite it, so its recalls must agree in the other terms too.
    private struct Terms: Hashable {
        let document: LogIndex
        let parties: [AccountID]
        let period: [Timestamp?]
        let devices: [ProtoDeviceRange]
    }

    /// Oldest first, never empty.
    package let recalls: [V1.Recall]

    /// Groups recalls by their cases, the newest first.
    package static func all(_ recalls: [V1.Recall]) -> [RecallCase] {
        Dictionary(grouping: recalls) {
            Terms(
                document: $0.document, parties: [$0.opener, $0.producer],
                period: [$0.start, $0.end],
                devices: $0.devices)
        }.values.map { RecallCase(recalls: $0.sorted { $0.entry < $1.entry }) }
            .sorted { $0.number > $1.number }
    }

    /// Nil if there is no such recall.
    package static func load(_ entry: LogIndex, _ client: NodeClient) async throws -> RecallCase? {
        guard let recall = try await client.find(.recall(entry)) else { return nil }
        return all(try await client.all(.recalls(producer: recall.producer))).first {
            $0.recalls.contains { $0.entry == entry }
        }
    }

    package var first: V1.Recall { recalls[0] }
    package var number: LogIndex { first.entry }
    package var devices: DeviceRanges { DeviceRanges(kept: first.devices) }
    package var kilowattHours: UInt64 { recalls.reduce(0) { $0 + $1.kilowattHours } }
    package var owed: UInt64 { recalls.reduce(0) { $0 + $1.owedKilowattHours } }
    package var replaced: UInt64 { recalls.reduce(0) { $0 + $1.replacedKilowattHours } }

    /// The recall that has come least far, which shows the step that is still to be taken.
    package var pending: V1.Recall {
        let order: [ProtoRecallStatus] = [.open, .confirmed, .appealed, .final]
        return order.lazy.compactMap { status in recalls.first { $0.status == status } }.first
            ?? first
    }

    /// The recalls that a reviewer has yet to confirm, or to finish marking.
    package var unconfirmed: [V1.Recall] {
        recalls.filter { !$0.complete && $0.status.isLive }
    }

    package var readings: FalseReadings {
        var readings: FalseReadings = FalseReadings(
            of: devices, from: first.start, until: first.end)
        readings.document = first.document
        return readings
    }

    /// Each account's part of all the recalls, the largest first.
    package func holders(_ client: NodeClient) async throws -> [V1.RecallHolder] {
        var sums: [AccountID: V1.RecallHolder] = [:]
        for recall in recalls {
            for var holder in try await client.get(.holders(ofRecall: recall.entry)).holders {
                if let earlier = sums[holder.account] {
                    holder.kilowattHours += earlier.kilowattHours
                    holder.redeemedKilowattHours += earlier.redeemedKilowattHours
                    holder.replacedKilowattHours += earlier.replacedKilowattHours
                    holder.waivedKilowattHours = [holder, earlier].compactMap(\.waivedKilowattHours)
                        .reduce(0, +)
                    holder.ranges = earlier.ranges + holder.ranges
                }
                sums[holder.account] = holder
            }
        }
        return sums.values.sorted {
            ($1.kilowattHours, $0.account) < ($0.kilowattHours, $1.account)
        }
    }
}
