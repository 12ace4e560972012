package import Primitives
package import Wire

/// The effects of a producer's recalls on its trade and its devices, at one time (L68, L69).
package struct Restrictions: Sendable {
    /// A recall that was opened under rules 10, and is open or in force.
    package struct Recall: Sendable {
        package let entry: LogIndex
        package let value: ProtoRecallValue
        package let devices: DeviceRanges
        let leaf: ProtoRestrictionValue

        package var isConfirmed: Bool { leaf.confirmed > 0 }
    }

    /// The wait of a reviewer after a dismissal, and between two restrictions by itself.
    package static let barredSeconds: UInt64 = 90 * Timestamp.secondsPerDay

    package private(set) var recalls: [Recall] = []
    private let time: UInt64

    package init(of producer: AccountID, in state: some StateReader, at time: Timestamp) throws {
        self.time = time.rawValue
        var next: UInt64 = 0
        while let found = try state.first(
            atOrAfter: .restriction(of: producer, recall: next),
            upTo: .restriction(of: producer, recall: .max))
        {
            let entry: LogIndex = .init(found.key.word1)
            next = entry.rawValue + 1
            let leaf: ProtoRestrictionValue = try state.decode(
                ProtoRestrictionValue.self, found.value, found.key)
            guard leaf.ends == 0 || time.rawValue <= leaf.ends, let value = try state.recall(entry)
            else { continue }
            recalls.append(
                Recall(
                    entry: entry, value: value, devices: DeviceRanges(kept: value.terms.devices),
                    leaf: leaf))
        }
    }

    /// The recall that restricts the producer before its debt is known.
    package var unsettled: Recall? {
        recalls.first { $0.isConfirmed ? !$0.value.isWhollyMarked : time < $0.leaf.until }
    }

    /// The latest recall that keeps one of the producer's devices from issuing.
    package func pause(of device: DeviceID, _ baseline: ProtoBaselineValue) -> Recall? {
        naming(device, baseline).last { $0.isConfirmed || time < $0.leaf.until }
    }

    /// The recalls of a device, apart from those after which it was approved again.
    func naming(_ device: DeviceID, _ baseline: ProtoBaselineValue) -> [Recall] {
        recalls.filter {
            $0.devices.contains(device) && (!$0.isConfirmed || $0.leaf.confirmed > baseline.resumed)
        }
    }
}

extension StateKey {
    package static func restriction(of producer: AccountID, recall: UInt64) -> StateKey {
        StateKey(.restriction, producer.rawValue, recall)
    }
}
