import SwiftProtobuf
package import Wire

extension SampleNetwork {
    /// Opens a recall of D-RECs that D1's readings gave.
    package static func openRecall(_ ranges: [ProtoRange], of producer: UInt64, case number: UInt64)
        -> Action
    {
        var device = ProtoDeviceRange()
        device.first = 1
        device.last = 1
        var action = ProtoRecall()
        action.step = .open
        action.terms.producer = producer
        action.terms.document = number
        action.terms.ranges = ranges
        action.terms.devices = [device]
        return .recall(action)
    }

    /// - Parameter held: the D-RECs that entitle a holder to appeal.
    package static func recall(_ step: ProtoRecallStep, _ recall: UInt64, held: [ProtoRange] = [])
        -> Action
    {
        var action = ProtoRecall()
        action.step = step
        action.recall = recall
        action.ranges = held
        return .recall(action)
    }

    package static func replace(
        _ recalled: ProtoRange, of holder: UInt64, with replacement: ProtoRange, in recall: UInt64
    ) -> Action {
        var action = ProtoRecall()
        action.step = .replace
        action.recall = recall
        action.holder = holder
        action.ranges = [recalled]
        action.replacements = [replacement]
        return .recall(action)
    }
}
