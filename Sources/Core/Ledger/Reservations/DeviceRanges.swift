package import Primitives
package import Wire

/// Devices by their numbers, in ascending runs that neither meet nor overlap.
package struct DeviceRanges: Hashable, Sendable {
    package private(set) var runs: [ClosedRange<UInt64>]

    /// Those of a leaf, which were checked before.
    package init(kept messages: [ProtoDeviceRange]) {
        runs = messages.filter { $0.first <= $0.last }.map { $0.first...$0.last }
    }

    /// - Throws: a refusal unless they are 1 to 2000 runs of at most so many devices in all.
    init(_ messages: [ProtoDeviceRange], _ field: String, limit: UInt64) throws {
        guard (1...LedgerLimits.deviceRuns).contains(messages.count) else {
            throw Refusal(.countInvalid, field, limit: UInt64(LedgerLimits.deviceRuns))
        }
        var runs: [ClosedRange<UInt64>] = []
        for (index, range) in messages.enumerated() {
            // Numbers beyond every counter would overflow a sum.
            guard range.last <= UInt64(Int64.max) else {
                throw Refusal(.deviceUnknown, "\(field)[\(index)]")
            }
            guard range.first > runs.last?.upperBound ?? 0, range.first <= range.last else {
                throw Refusal(.rangesNotAscending, "\(field)[\(index)]")
            }
            runs.append(range.first...range.last)
        }
        self.runs = runs
        guard count <= limit else {
            throw Refusal(.countInvalid, field, "At most \(limit) devices.", limit: limit)
        }
    }

    package init(_ devices: some Sequence<DeviceID>) {
        runs = []
        for device in devices.map(\.rawValue).sorted() {
            if let last = runs.last, device - last.upperBound <= 1 {
                runs[runs.count - 1] = last.lowerBound...device
            } else {
                runs.append(device...device)
            }
        }
    }

    package var messages: [ProtoDeviceRange] {
        runs.map { run in
            var range = ProtoDeviceRange()
            range.first = run.lowerBound
            range.last = run.upperBound
            return range
        }
    }

    /// How many devices they are.
    package var count: UInt64 { runs.reduce(0) { $0 &+ ($1.upperBound - $1.lowerBound + 1) } }

    package var devices: some Sequence<DeviceID> { runs.lazy.joined().map { DeviceID($0) } }

    package func contains(_ device: DeviceID) -> Bool {
        var (low, high) = (0, runs.count)
        while low < high {
            let middle = (low + high) / 2
            if runs[middle].upperBound < device.rawValue { low = middle + 1 } else { high = middle }
        }
        return low < runs.count && runs[low].contains(device.rawValue)
    }

    package func overlaps(_ others: DeviceRanges) -> Bool { adding(others) == nil }

    /// With others, none of which is among them yet; nil where one is.
    func adding(_ others: DeviceRanges) -> DeviceRanges? {
        var result = self
        result.runs = []
        for run in (runs + others.runs).sorted(by: { $0.lowerBound < $1.lowerBound }) {
            guard let last = result.runs.last else {
                result.runs.append(run)
                continue
            }
            guard last.upperBound < run.lowerBound else { return nil }
            if last.upperBound + 1 == run.lowerBound {
                result.runs[result.runs.count - 1] = last.lowerBound...run.upperBound
            } else {
                result.runs.append(run)
            }
        }
        return result
    }

    /// Without others.
    package func removing(_ others: DeviceRanges) -> DeviceRanges {
        var result = self
        result.runs = []
        var cuts: ArraySlice<ClosedRange<UInt64>> = others.runs[...]
        for run in runs {
            cuts = cuts.drop { $0.upperBound < run.lowerBound }
            var rest: ClosedRange<UInt64>? = run
            for cut in cuts.prefix(while: run.overlaps) {
                guard let start = rest?.lowerBound else { break }
                if start < cut.lowerBound { result.runs.append(start...(cut.lowerBound - 1)) }
                rest = cut.upperBound < run.upperBound ? (cut.upperBound + 1)...run.upperBound : nil
            }
            if let rest { result.runs.append(rest) }
        }
        return result
    }
}
