import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Indexes runs of D-RECs by the type and the off-taker of the devices that generated them.
extension ChainAccess {
    /// Runs that are held in memory while a file is indexed.
    private static let runsAtOnce = 10_000

    /// Call it after the block's state is written.
    func recordSources(of block: FinalBlock) throws {
        var sources = Sources()
        for applied in block.transactions where !applied.placements.isEmpty {
            let reads = applied.transaction.reads
            for range in reads.lazy.map(\.device.rawValue).denseRanges {
                try sources.load(range, from: self)
            }
            for placement in applied.firstPlacements {
                guard reads.indices.contains(Int(placement.readIndex)) else { continue }
                try sources.add(
                    placement.offset, placement.length, of: placement.series,
                    from: reads[Int(placement.readIndex)].device.rawValue,
                    at: placement.start.rawValue, self)
            }
        }
        try sources.write(to: self)
    }

    /// All placements of the file, in the order of their axes.
    func recordAllSources() throws {
        var sources = Sources()
        try forEachLeaf(of: .series) { key, _ in
            let rows: PlacementCursor = try placements(of: key.series)
            while let row = try rows.next() {
                try sources.add(
                    row.offset, row.length, of: key.series, from: unsigned(row.device),
                    at: row.start.rawValue, self)
                if sources.runs.count >= ChainAccess.runsAtOnce { try sources.write(to: self) }
            }
        }
        try sources.write(to: self)
    }

    /// Energy on its way into runs. Rows of similar devices mostly follow one another on an axis,
    /// and make one stretch.
    private struct Sources {
        typealias Revision = (effective: UInt64, device: DeviceOutline)

        private(set) var runs = SourceRuns()
        private var revisions: [UInt64: [Revision]] = [:]
        private var latest: Stretch?

        /// A device's type and off-taker during one of its revisions.
        private struct Description {
            let times: Range<UInt64>
            let kind: Int
            let offTaker: Int
        }

        private struct Stretch {
            let series: SeriesID
            /// The device of its last row.
            let device: UInt64
            /// The times in which that device keeps its revision.
            let times: Range<UInt64>
            let kind: Int
            let offTaker: Int
            let offset: UInt64
            var length: UInt64
        }

        mutating func load(_ devices: ClosedRange<UInt64>, from access: ChainAccess) throws {
            let statement: DirectStatement = try access.direct(.leavesUp)
            StateKey(.device, devices.lowerBound, 0).withBytes { statement.bind(1, $0) }
            StateKey(.device, devices.upperBound, .max).withBytes { statement.bind(2, $0) }
            statement.bind(3, Int64.max)
            var previous: UInt64?
            try statement.all { row in
                guard let key = StateKey(bytes: row.bytes(0)) else {
                    throw StoreError.damaged("state key")
                }
                let revision: Revision = (key.word1, DeviceOutline(leaf: row.bytes(1)))
                if key.word0 == previous {
                    revisions[key.word0]?.append(revision)
                } else {
                    revisions[key.word0] = [revision]
                }
                previous = key.word0
            }
        }

        mutating func add(
            _ offset: UInt64, _ length: UInt64, of series: SeriesID, from device: UInt64,
            at time: UInt64, _ access: ChainAccess
        ) throws {
            if let latest, latest.device == device, latest.times.contains(time),
                latest.series == series, latest.offset + latest.length == offset
            {
                self.latest?.length += length
                return
            }
            if revisions[device] == nil { try load(device...device, from: access) }
            let current: Description = Self.description(
                at: time, in: revisions[device, default: []])
            var start: UInt64 = offset
            if let latest, latest.kind == current.kind, latest.offTaker == current.offTaker,
                latest.series == series, latest.offset + latest.length == offset
            {
                start = latest.offset
            } else {
                finish()
            }
            latest = Stretch(
                series: series, device: device, times: current.times, kind: current.kind,
                offTaker: current.offTaker, offset: start, length: offset + length - start)
        }

        /// The first revision also covers all earlier times.
        ///
        /// No later revision starts before the end of an accepted reading (L1), so the type and
        /// the off-taker at a reading's time never change.
        private static func description(at time: UInt64, in revisions: [Revision]) -> Description {
            guard var device: DeviceOutline = revisions.first?.device else {
                return Description(times: 0..<UInt64.max, kind: 0, offTaker: 0)
            }
            var start: UInt64 = 0
            var end: UInt64 = .max
            for revision in revisions.dropFirst() {
                if revision.effective > time {
                    end = revision.effective
                    break
                }
                device = revision.device
                start = revision.effective
            }
            return Description(
                times: start..<end, kind: Int(device.kind), offTaker: Int(device.offTaker))
        }

        private mutating func finish() {
            guard let latest else { return }
            for (facet, value) in [
                (Facet.deviceKind, latest.kind), (.deviceOffTaker, latest.offTaker),
            ] {
                runs.add(
                    facet, value, latest.series, offset: latest.offset, length: latest.length)
            }
            self.latest = nil
        }

        mutating func write(to access: ChainAccess) throws {
            finish()
            try runs.write(to: access)
        }
    }
}
