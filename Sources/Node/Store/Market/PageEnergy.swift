import GRDB
import Ledger
import LedgerSchema
package import Primitives

/// The D-RECs whose energy is wholly from the devices of one page, for all pages of an owner.
///
/// Outside attested projects energy never moves on an axis, so each placement is read once.
package struct PageEnergy: Sendable {
    /// Short reads do not keep the database's log from being written back.
    private static let runsPerRead: Int = 10_000

    /// The page of each device that is not suspended.
    package let pages: [UInt64: LogIndex]
    /// For each of those devices, the last of the consecutive ones that have its page.
    private var lastOnSamePage: [UInt64: UInt64] = [:]
    private var scanned: [SeriesID: UInt64] = [:]
    /// Watt-hours on the axes, ascending.
    private var runs: [LogIndex: [SeriesID: [Range<UInt64>]]] = [:]

    /// Energy from before a snapshot that may be from a page's devices, or from others.
    private var unknown: [LogIndex: [SeriesID: Range<UInt64>]] = [:]

    package init(pages: [UInt64: LogIndex] = [:]) {
        self.pages = pages
        for device in pages.keys.sorted(by: >) {
            lastOnSamePage[device] =
                pages[device + 1] == pages[device] ? lastOnSamePage[device + 1] : device
        }
    }

    /// Reads further placements.
    ///
    /// - Returns: whether the axis has been read to its end.
    package mutating func advance(_ series: SeriesID, in access: ChainAccess) throws -> Bool {
        if scanned[series] == nil { try addEarlierEnergy(of: series, in: access) }
        for _ in 0..<Self.runsPerRead {
            guard
                let run = try access.placementRun(
                    of: series, endingAfter: scanned[series, default: 0])
            else { return true }
            try add(run, of: series)
            scanned[series] = run.end
        }
        return false
    }

    private mutating func add(_ run: PlacementRun, of series: SeriesID) throws {
        let devices: ClosedRange<UInt64> = run.devices
        if lastOnSamePage[devices.lowerBound, default: 0] >= devices.upperBound, !run.hasWithdrawn {
            return add(run.energy, of: series, to: pages[devices.lowerBound])
        }
        var start: UInt64 = run.energy.lowerBound
        var page: LogIndex?
        for index in 0..<run.count {
            let placement: PlacementRow = try run.placement(index)
            let next: LogIndex? = pages[unsigned(placement.device)]
            guard next != page else { continue }
            add(start..<placement.offset, of: series, to: page)
            start = placement.offset
            page = next
        }
        add(start..<run.end, of: series, to: page)
    }

    private mutating func add(_ energy: Range<UInt64>, of series: SeriesID, to page: LogIndex?) {
        guard let page else { return }
        Self.append(energy, to: &runs[page, default: [:]][series, default: []])
    }

    /// A snapshot has no placements. Its energy is a page's if all possible sources are.
    private mutating func addEarlierEnergy(of series: SeriesID, in access: ChainAccess) throws {
        guard let earlier = try access.earlierEnergy(of: series) else { return }
        scanned[series] = earlier.energy.upperBound
        let owners: Set<LogIndex?> = Set(earlier.devices.map { pages[$0] })
        for case let page? in owners {
            if owners.count == 1 {
                runs[page, default: [:]][series] = [earlier.energy]
            } else {
                unknown[page, default: [:]][series] = earlier.energy
            }
        }
    }

    /// Whether this node cannot tell if some of the D-RECs are a page's.
    package func isUnknown(for page: LogIndex, among ranges: [DRECRange]) -> Bool {
        ranges.contains { unknown[page]?[$0.series]?.overlaps($0.energy) == true }
    }

    private static func append(_ energy: Range<UInt64>, to runs: inout [Range<UInt64>]) {
        guard let last = runs.last else { return runs.append(energy) }
        if last.upperBound == energy.lowerBound {
            runs[runs.count - 1] = last.lowerBound..<energy.upperBound
        } else if last.count < WattHours.perDREC {
            // A finished run of less than a D-REC would only take memory.
            runs[runs.count - 1] = energy
        } else {
            runs.append(energy)
        }
    }

    /// Ascending, whoever holds them.
    package func drecs(of page: LogIndex) -> [DRECRange] {
        let unit: UInt64 = WattHours.perDREC
        return (runs[page] ?? [:]).sorted { $0.key < $1.key }.flatMap { series, runs in
            runs.compactMap {
                DRECRange(
                    series: series, first: DRECSerial(($0.lowerBound + unit - 1) / unit + 1),
                    last: DRECSerial($0.upperBound / unit))
            }
        }
    }
}
