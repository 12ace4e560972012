import Merkle
package import Primitives
package import Verifier
import Wire

/// Consecutive watt-hours of one reading, in one lot, whose evidence is sound.
package struct ProvedEnergy: Sendable {
    /// The facts that impact is grouped by.
    struct Origin: Hashable, Sendable {
        var country: String
        var kind: String
        var offTaker: String
        var isOnGrid: Bool
    }

    var series: SeriesID
    var axis: Range<UInt64>
    var time: Range<Int>
    var device: DeviceID
    var origin: Origin
    var commissioningYear: Int
    var isDerived: Bool = false
    var isRegistered: Bool = false
    var grade: ClaimGrade = .declared
    /// The entry that made its lot: the redemption, if it is redeemed.
    var entry: LogIndex = LogIndex(0)
    /// Tells the readings of one proof apart.
    var reading: Int = 0
    /// The length of the whole reading, which New Year or a reservation may have cut.
    var readingSeconds: Int = 0

    /// The D-RECs that it reaches into, as up to three runs with the same watt-hours in each.
    var pieces: [(serial: UInt64, count: Int, wattHours: Int)] {
        var (found, next): ([(serial: UInt64, count: Int, wattHours: Int)], UInt64) = (
            [], axis.lowerBound
        )
        while next < axis.upperBound {
            let length: UInt64 = min(
                axis.upperBound - next, WattHours.perDREC - next % WattHours.perDREC)
            let count: UInt64 = length == WattHours.perDREC ? (axis.upperBound - next) / length : 1
            found.append((next / WattHours.perDREC + 1, Int(count), Int(length)))
            next += count * length
        }
        return found
    }
}

extension ProofStatement.Source {
    /// An hour that a reservation cut from a daily reading is not an hourly reading.
    fileprivate var time: Range<Int> {
        let own: Range<UInt64> = start.rawValue..<end.rawValue
        let taken: Range<UInt64> =
            own.count <= Seconds.hour && wholeWindow.count > Seconds.hour ? wholeWindow : own
        return Int(taken.lowerBound)..<Int(taken.upperBound)
    }
}

/// The devices that proofs have shown.
package struct ProvedDevices: Sendable {
    package private(set) var revisions: [DeviceID: [DeviceRevision]] = [:]

    package init() {}

    package mutating func add(_ statement: ProofStatement) {
        for revision in statement.revisions {
            revisions[revision.device, default: []].append(revision)
        }
    }

    /// The energy of a proof's D-RECs that are not frozen, doubted or withdrawn, ascending.
    ///
    /// - Parameter doubted: further D-RECs to leave out.
    package func energy(of statement: ProofStatement, without doubted: [DoubtedRun] = [])
        throws(ClaimFailure) -> [ProvedEnergy]
    {
        let parts: [Standing.Part] = statement.standing.flatMap(\.parts)
        guard let country = statement.projects.first?.country, country.isCountry else {
            throw ClaimFailure(.proofs, "a pool has no country")
        }
        let grade: ClaimGrade = ClaimGrade(statement.grade ?? .declared)
        var found: [ProvedEnergy] = []
        for (index, source) in statement.sources.enumerated() {
            guard let all = revisions[source.device], let latest = all.last else {
                throw ClaimFailure(.proofs, "no proof has device \(source.device)")
            }
            let revision: DeviceRevision = all[
                max(0, all.partitionPoint { $0.effective <= source.time.lowerBound.timestamp } - 1)]
            var rest: Range<UInt64> = source.offset..<source.offset + source.share.rawValue
            // Parts and lots both tile the subject, in which every share lies.
            while !rest.isEmpty {
                let part: Standing.Part = parts[
                    parts.partitionPoint { $0.range.energy.upperBound <= rest.lowerBound }]
                let lot: ProofStatement.Holding = statement.holdings[
                    statement.holdings.partitionPoint {
                        $0.range.energy.upperBound <= rest.lowerBound
                    }]
                var axis: Range<UInt64> = rest.clamped(to: part.range.energy).clamped(
                    to: lot.range.energy)
                let run: Range<UInt64>? = doubted.energy(
                    after: axis.lowerBound, in: part.range.series)
                let isDeclared: Bool = run?.contains(axis.lowerBound) == true
                if let run { axis = axis.clamped(to: isDeclared ? run : 0..<run.lowerBound) }
                rest = axis.upperBound..<rest.upperBound
                guard !part.verdict.isFault, !isDeclared else { continue }
                found.append(
                    ProvedEnergy(
                        series: part.range.series, axis: axis, time: source.time,
                        device: source.device,
                        origin: .init(
                            country: country, kind: revision.kind, offTaker: revision.offTaker,
                            isOnGrid: revision.isOnGrid),
                        commissioningYear: CivilDay(latest.commissioned).year,
                        isDerived: source.isDerived || revision.isDerived,
                        isRegistered: part.notes.contains(.registryNumber), grade: grade,
                        entry: lot.entry,
                        reading: index, readingSeconds: source.wholeWindow.count))
            }
        }
        return found
    }
}
