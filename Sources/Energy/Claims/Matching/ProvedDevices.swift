import Merkle
package import Primitives
package import Verifier
import Wire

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
    private struct Revision: Hashable, Sendable {
        /// 0 for the first revision, which also applies to earlier readings.
        let effective: Timestamp
        let kind: String
        let offTaker: String
        let isOnGrid: Bool
        let isDerived: Bool
    }

    /// The facts of a device that claims depend on. Most devices of a fleet share them.
    private struct History: Hashable, Sendable {
        let owner: AccountID
        let commissioningYear: Int
        let revisions: [Revision]

        /// - Parameter all: the revisions of one device, ascending; at least one.
        init(_ all: ArraySlice<DeviceRevision>) {
            let latest: DeviceRevision = all[all.endIndex - 1]
            owner = latest.owner
            commissioningYear = CivilDay(latest.commissioned).year
            revisions = all.enumerated().map { index, one in
                Revision(
                    effective: index == 0 ? Timestamp(0) : one.effective, kind: one.kind,
                    offTaker: one.offTaker, isOnGrid: one.isOnGrid, isDerived: one.isDerived)
            }
        }

        func revision(at time: Timestamp) -> Revision {
            guard revisions.count > 1 else { return revisions[0] }
            return revisions[revisions.partitionPoint { $0.effective <= time } - 1]
        }
    }

    private var histories: DistinctValues<History> = DistinctValues()
    /// Indices of `histories`.
    private var indices: [DeviceID: Int] = [:]

    package init() {}

    var count: Int { indices.count }
    package var owners: Set<AccountID> { Set(histories.values.map(\.owner)) }

    package func contains(_ device: DeviceID) -> Bool { indices[device] != nil }

    /// The devices that no proof has shown yet.
    package func missing(among devices: [DeviceID]) -> [DeviceID] {
        devices.filter { !contains($0) }
    }

    /// - Parameter statement: about devices that are all missing.
    package mutating func add(_ statement: ProofStatement) {
        var rest: ArraySlice<DeviceRevision> = statement.revisions[...]
        while let device = rest.first?.device {
            let own: ArraySlice<DeviceRevision> = rest.prefix { $0.device == device }
            indices[device] = histories.index(of: History(own))
            rest = rest.dropFirst(own.count)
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
        let lots: [ProofStatement.Holding] = statement.holdings
        var partIndex: Int = 0
        var lotIndex: Int = 0
        var found: [ProvedEnergy] = []
        found.reserveCapacity(statement.sources.count)
        for (index, source) in statement.sources.enumerated() {
            guard let known = indices[source.device] else {
                throw ClaimFailure(.proofs, "no proof has device \(source.device)")
            }
            let history: History = histories.values[known]
            let revision: Revision = history.revision(at: source.time.lowerBound.timestamp)
            var rest: Range<UInt64> = source.offset..<source.offset + source.share.rawValue
            // Parts and lots both tile the subject, in which the shares ascend.
            while !rest.isEmpty {
                while parts[partIndex].range.energy.upperBound <= rest.lowerBound { partIndex += 1 }
                while lots[lotIndex].range.energy.upperBound <= rest.lowerBound { lotIndex += 1 }
                let part: Standing.Part = parts[partIndex]
                let lot: ProofStatement.Holding = lots[lotIndex]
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
                        commissioningYear: history.commissioningYear,
                        isDerived: source.isDerived || revision.isDerived,
                        isRegistered: part.notes.contains(.registryNumber), grade: grade,
                        entry: lot.entry,
                        reading: index, readingSeconds: source.wholeWindow.count))
            }
        }
        return found
    }
}
