import GRDB
import Ledger
import LedgerSchema
import Primitives
import Verifier
import Wire

/// Reads the effects of recalls on D-RECs, for one query.
final class RecallReader {
    private let access: ChainAccess
    private let time: Timestamp
    private var statuses: [LogIndex: ProtoRecallStatus] = [:]
    private var decisions: [DeviceID: [ProtoRecallTerms]] = [:]
    private var named: [AccountID?: [DRECRange]] = [:]
    private var producers: [PoolID: AccountID?] = [:]
    private var restrictions: [UInt64: Restrictions] = [:]
    private var hasAny: Bool?

    init(_ access: ChainAccess, at time: Timestamp) {
        self.access = access
        self.time = time
    }

    /// The facts from the marks in a range, which may span several lots.
    func facts(in range: DRECRange) throws -> [Standing.Fact] {
        try access.lots(meeting: range).flatMap(facts(about:))
    }

    /// The facts about D-RECs that a recall names, but has not marked.
    func factsOfUnmarked(in range: DRECRange) throws -> [Standing.Fact] {
        guard try areThereAny() else { return [] }
        let named: [DRECRange] = try [range].intersecting(named(in: range.series.project))
        let marked: [DRECRange] = try named.flatMap(access.lots(meeting:)).filter(isRecalled).map(
            \.range
        ).merged
        return named.subtracting(marked).flatMap {
            [.verdict(.doubted, $0), .note(.recallProposed, $0)]
        }
    }

    /// The recall that keeps a device from issuing.
    func pause(of device: DeviceID, _ baseline: ProtoBaselineValue) throws -> LogIndex? {
        guard try areThereAny(), let owner = try access.lastRevision(of: device)?.value.owner else {
            return nil
        }
        if restrictions[owner] == nil {
            restrictions[owner] = try Restrictions(of: AccountID(owner), in: access, at: time)
        }
        return restrictions[owner]?.pause(of: device, baseline)?.entry
    }

    /// The D-RECs that recalls freeze or put in doubt, of one producer or of all.
    func namedRanges(of producer: AccountID? = nil) throws -> [DRECRange] {
        guard try areThereAny() else { return [] }
        if let known = named[producer] { return known }
        let recalls: [RecallRecord] = try access.recalls(of: producer, at: time)
        let live: [DRECRange] = recalls.filter(\.isLive).flatMap(\.ranges)
        let found: [DRECRange] = try (live + access.undecidedRanges(of: recalls)).merged
        named[producer] = found
        return found
    }

    private func areThereAny() throws -> Bool {
        if hasAny == nil {
            hasAny =
                try access.first(atOrAfter: StateKey(.recall), upTo: StateKey(.recall, .max)) != nil
        }
        return hasAny == true
    }

    /// A reservation's pool may hold the energy of any producer.
    private func named(in id: PoolID) throws -> [DRECRange] {
        if let known = producers[id] { return try namedRanges(of: known) }
        guard let pool = try access.message(ProtoProjectValue.self, for: .project(id)) else {
            return []
        }
        let producer: AccountID? = pool.kind == .reservation ? nil : AccountID(pool.owner)
        producers.updateValue(producer, forKey: id)
        return try namedRanges(of: producer)
    }

    func isRecalled(_ lot: LotRecord) throws -> Bool { try !facts(about: lot).isEmpty }

    private func facts(about lot: LotRecord) throws -> [Standing.Fact] {
        guard let recall = lot.recall else { return [] }
        if statuses[recall] == nil {
            statuses[recall] = try access.recall(recall)?.status(at: time.rawValue)
        }
        return Standing.Fact.ofMark(
            on: lot.range, isReplaced: lot.replacedBy != nil,
            recallIs: statuses[recall] ?? .unspecified)
    }

    /// The lots of a series that recalls freeze, as ascending ranges.
    func recalled(in series: SeriesID) throws -> [DRECRange] {
        let entries: [LogIndex] = try access.leaves(
            from: .recalled(series, by: 0), upTo: .recalled(series, by: .max), limit: .max
        ).map { LogIndex($0.key.word2) }
        let named: [DRECRange] = try entries.flatMap { try access.recall($0)?.terms.ranges ?? [] }
            .compactMap { DRECRange($0) }.filter { $0.series == series }
        return try named.merged.flatMap(access.lots(meeting:)).filter(isRecalled).map(\.range)
            .merged
    }

    /// The part of a suspended device's D-RECs that a final recall has decided on: the recall has
    /// taken as many D-RECs as its false energy made, so the others of its period are not in doubt.
    func decided(of run: DRECRange, from device: DeviceID) throws -> [DRECRange] {
        if decisions[device] == nil { decisions[device] = try decidingCases(of: device) }
        var whole: [DRECRange] = []
        var covered: RangeSet<UInt64> = .init()
        for terms in decisions[device, default: []] {
            guard
                let earlier = try access.drecs(
                    of: run.series, issuedBefore: LogIndex(terms.document))?.intersection(run)
            else { continue }
            if terms.start == 0, terms.end == 0 {
                whole.append(earlier)
                covered.insert(contentsOf: earlier.energy)
            } else {
                try covered.formUnion(energy(of: device, in: earlier, during: terms.period))
            }
        }
        guard !covered.isEmpty, whole != [run] else { return whole }
        let rest: [DRECRange] = try energy(of: device, in: run, during: 0..<UInt64.max).subtracting(
            covered
        ).ranges.compactMap { DRECRange(series: run.series, touching: $0) }
        return try (whole + [run].subtracting((rest + access.earlierDRECs(in: run)).merged)).merged
    }

    private func energy(of device: DeviceID, in range: DRECRange, during period: Range<UInt64>)
        throws -> RangeSet<UInt64>
    {
        try RangeSet(
            access.energy(
                in: range, from: [device.rawValue]
            ) { period.contains($0.start.rawValue) })
    }

    /// The cases about a device whose recalls are all final, unless the device was suspended
    /// after that.
    private func decidingCases(of device: DeviceID) throws -> [ProtoRecallTerms] {
        guard let owner = try access.lastRevision(of: device)?.value.owner,
            let suspension = try access.suspension(of: .device(device))
        else { return [] }
        let recalls: [RecallRecord] = try access.recalls(of: AccountID(owner), at: time).filter {
            DeviceRanges(kept: $0.value.terms.devices).contains(device)
        }
        let cases: [UInt64: [RecallRecord]] = Dictionary(
            grouping: recalls, by: \.value.terms.document)
        return cases.filter { _, recalls in
            recalls.allSatisfy { recall in
                let ended: UInt64 =
                    recall.value.upheld > 0 ? recall.value.upheld : recall.value.deadline
                return recall.status == .final && recall.isComplete
                    && suspension.time <= ended
            }
        }.values.map { $0[0].value.terms }
    }
}
