import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Exact summaries of the readings behind D-RECs.
extension ChainAccess {
    /// Takes one pass over the placements and a few look-ups per device. Memory grows with the
    /// devices, not with the readings.
    package func generation(of ranges: [DRECRange]) throws -> GenerationSummary {
        var summary = GenerationSummary()
        var starts: [DeviceID: ClosedRange<UInt64>] = [:]
        var derived = DerivedCheck(self)
        for range in ranges {
            let isAttested = try isAttested(range.series)
            var found = try holes(of: range.series, within: range.energy).reduce(0) {
                $0 + $1.count
            }
            var latest: [Int: (device: DeviceID, start: UInt64)] = [:]
            let rows: PlacementCursor = try placements(behind: range)
            while let placement = try rows.next() {
                found += placement.energy.clamped(to: range.energy).count
                // Filler has device 0, and a withdrawn reading a negative one.
                guard placement.device > 0 else { continue }
                let id: DeviceID = placement.source
                let start: UInt64 = placement.start.rawValue
                let known = starts[id] ?? start...start
                starts[id] = min(known.lowerBound, start)...max(known.upperBound, start)
                if isAttested {
                    let year = CivilDay(Timestamp(start + ClaimScope.zoneSeconds)).year
                    if start >= latest[year]?.start ?? 0 { latest[year] = (id, start) }
                }
                if !summary.isEstimated {
                    summary.isEstimated = try derived.has(id, at: Timestamp(start))
                }
            }
            for (device, start) in latest.values {
                guard let end = try reading(of: device, at: start)?.window.end else { continue }
                let year = ClaimScope.earliestYear(from: Timestamp(start), to: end)
                if year > range.series.vintage { summary.laterYears.insert(year) }
            }
            if found < range.energy.count, try base() != nil { summary.isComplete = false }
            summary.history += try suspendedSources(of: range)
            if isAttested { summary.history += try evidenceHistory(of: range) }
            summary.certificates += try certificates(of: range, limit: .max)
        }
        for (device, times) in starts {
            let earliest: ReadRecord? = try reading(of: device, at: times.lowerBound)
            let latest: ReadRecord? =
                times.count == 1 ? earliest : try reading(of: device, at: times.upperBound)
            guard let first = earliest?.window.start, let last = latest?.window.end else {
                summary.isComplete = false
                continue
            }
            let known = summary.period ?? first..<last
            summary.period = min(known.lowerBound, first)..<max(known.upperBound, last)
        }
        summary.devices = starts.keys.sorted()
        return summary
    }

    func isAttested(_ series: SeriesID) throws -> Bool {
        try message(ProtoProjectValue.self, for: .project(series.project))?.kind == .attested
    }

    /// The current reading of a device that covers a moment.
    func reading(of device: DeviceID, at time: UInt64) throws -> ReadRecord? {
        let record: ReadRecord? = try readings(of: device, startedBy: time).next()
        return record.flatMap { $0.window.end.rawValue > time ? $0 : nil }
    }

    // MARK: Evidence that took the place of other evidence

    func evidenceHistory(of range: DRECRange) throws -> [Standing.Fact] {
        try laterIssues(in: range).compactMap { issue in issue.note.map { .note($0, issue.range) } }
    }

    /// Without the energy whose own readings were restored.
    func refills(in range: DRECRange) throws -> [RefillRecord] {
        guard try isAttested(range.series) else { return [] }
        return try laterIssues(in: range).filter { $0.note != .restored }.compactMap { issue in
            try transaction(at: issue.entry).map {
                RefillRecord(range: issue.range, block: $0.height)
            }
        }
    }

    private typealias LaterIssue = (range: DRECRange, entry: LogIndex, note: Standing.Note?)

    /// Compares the evidence that backs attested energy now with the evidence that first placed it.
    /// It takes a few look-ups per verification, however many readings each has.
    private func laterIssues(in range: DRECRange) throws -> [LaterIssue] {
        let series = range.series
        let statement = try db.cachedStatement(
            sql: """
                SELECT offset, entry, verification, length \(ChainAccess.standing)
                ORDER BY offset LIMIT 1
                """)
        var found: [LaterIssue] = []
        var rest = range.energy
        while !rest.isEmpty {
            statement.setUncheckedArguments(ChainAccess.arguments(series, rest))
            guard let row = try Row.fetchOne(statement) else { break }
            let start = max(rest.lowerBound, unsigned(row[0]))
            let (issue, entry) = (unsigned(row[1]), LogIndex(unsigned(row[2])))
            let place = try verificationValue(entry)?.standing.first {
                $0.vintage == series.vintage && ($0.offset..<$0.offset + $0.length).contains(start)
            }
            guard
                let leaf = try last(
                    atOrBefore: .segment(series, offset: start), downTo: .segment(series, offset: 0)
                )
            else { break }
            let segment = try decode(ProtoSegmentValue.self, leaf.value, leaf.key)
            let end = min(
                rest.upperBound, leaf.key.word2 + segment.length,
                place.map { $0.offset + $0.length } ?? unsigned(row[0]) + unsigned(row[3]))
            guard start < end else { break }
            if segment.entry != issue, let part = DRECRange(series: series, touching: start..<end) {
                let kind: Standing.Note? = try note(
                    on: entry, replacingIssue: LogIndex(segment.entry))
                found.append((part, LogIndex(issue), kind))
            }
            rest = end..<rest.upperBound
        }
        return found
    }

    /// Nil if the first issue is older than the history that this node holds.
    func note(on entry: LogIndex, replacingIssue issue: LogIndex) throws -> Standing.Note? {
        guard case .issue(let action) = try transaction(at: issue)?.body.action else { return nil }
        guard action.verification != entry.rawValue else { return .restored }
        var ancestor = entry.rawValue
        // A correction comes after what it corrects, so the chain descends.
        while ancestor > action.verification {
            ancestor = try verificationValue(LogIndex(ancestor))?.corrects ?? 0
        }
        return ancestor == action.verification ? .corrected : .replaced
    }

    private func verificationValue(_ entry: LogIndex) throws -> ProtoVerificationValue? {
        try message(ProtoVerificationValue.self, for: .verification(entry))
    }
}
