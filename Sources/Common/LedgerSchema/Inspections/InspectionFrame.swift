import Ledger
import Merkle
package import Primitives
package import Wire

/// The energy that an inspection draws from, lined up by device number.
///
/// Nodes fill it from their tables, and verifiers from an archive.
package struct InspectionFrame {
    /// A piece of a reading, where it was first placed on an axis.
    package struct Piece {
        package let series: SeriesID
        package let energy: Range<UInt64>
        package let device: UInt64
        package let start: UInt64

        package init(series: SeriesID, energy: Range<UInt64>, device: UInt64, start: UInt64) {
            self.series = series
            self.energy = energy
            self.device = device
            self.start = start
        }
    }

    private struct Sums {
        var inPeriod: UInt64 = 0
        var inRanges: UInt64 = 0
    }

    private let plan: ProtoInspectionPlan
    private let withdrawn: AxisStretches
    private let ranges: AxisStretches
    private var sums: [UInt64: Sums] = [:]

    /// - Parameter withdrawn: the D-RECs that corrections had retired before the draw.
    package init(_ plan: ProtoInspectionPlan, withdrawn: [DRECRange]) {
        self.plan = plan
        self.withdrawn = AxisStretches(withdrawn)
        ranges = AxisStretches(
            plan.ranges.compactMap { DRECRange($0) }.subtracting(withdrawn.merged))
    }

    /// - Parameter piece: one that was placed before the draw.
    package mutating func add(_ piece: Piece) {
        guard piece.start >= plan.start, piece.start < plan.end else { return }
        let all: UInt64 = piece.energy.upperBound - piece.energy.lowerBound
        let standing: UInt64 = all - withdrawn.overlap(with: piece)
        sums[piece.device, default: Sums()].inPeriod += standing
        sums[piece.device, default: Sums()].inRanges +=
            plan.ranges.isEmpty ? standing : ranges.overlap(with: piece)
    }

    /// It has no devices if the frame is empty.
    package func sample(seed: Digest, owner: (DeviceID) throws -> AccountID?) rethrows
        -> ProtoInspectionSample
    {
        let devices: [UInt64] = try sums.keys.sorted().filter {
            try plan.producer == 0 || owner(DeviceID($0))?.rawValue == plan.producer
        }
        var ends: [UInt64] = []
        for device in devices { ends.append((ends.last ?? 0) &+ (sums[device]?.inRanges ?? 0)) }
        var sample: ProtoInspectionSample = ProtoInspectionSample()
        sample.frameWattHours = ends.last ?? 0
        guard sample.frameWattHours > 0 else { return sample }
        var draws: [UInt64: UInt32] = [:]
        for index in 0..<UInt64(plan.draws) {
            let wattHour: UInt64 = Self.draw(index, seed: seed, among: sample.frameWattHours)
            draws[devices[ends.partitionPoint { $0 <= wattHour }], default: 0] += 1
        }
        sample.devices = draws.sorted { $0.key < $1.key }.map { device, count in
            var sampled: ProtoSampledDevice = ProtoSampledDevice()
            sampled.device = device
            sampled.draws = count
            sampled.wattHours = sums[device]?.inPeriod ?? 0
            if !plan.ranges.isEmpty { sampled.frameWattHours = sums[device]?.inRanges ?? 0 }
            return sampled
        }
        return sample
    }

    /// The watt-hour that a draw hits, from 0.
    package static func draw(_ index: UInt64, seed: Digest, among wattHours: UInt64) -> UInt64 {
        var payload: [UInt8] = seed.bytes
        payload.append(bigEndian: index)
        let number: UInt128 = Digest.tagged(.inspectionDraw, payload).bytes.prefix(16)
            .reduce(0) { $0 << 8 | UInt128($1) }
        return UInt64(number % UInt128(wattHours))
    }
}

/// The energy of some D-RECs, for quick comparisons with many pieces.
package struct AxisStretches {
    private let bySeries: [SeriesID: [Range<UInt64>]]

    package init(_ ranges: [DRECRange]) {
        bySeries = Dictionary(grouping: ranges.merged, by: \.series).mapValues { $0.map(\.energy) }
    }

    /// The watt-hours of a piece that lie in them.
    package func overlap(with piece: InspectionFrame.Piece) -> UInt64 {
        guard let stretches = bySeries[piece.series] else { return 0 }
        let first: Int = stretches.partitionPoint { $0.upperBound <= piece.energy.lowerBound }
        return stretches[first...].prefix { $0.lowerBound < piece.energy.upperBound }
            .reduce(0) { $0 + UInt64($1.clamped(to: piece.energy).count) }
    }
}
