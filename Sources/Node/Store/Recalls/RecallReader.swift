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
    private var decisions: [DeviceID: LogIndex?] = [:]

    init(_ access: ChainAccess, at time: Timestamp) {
        self.access = access
        self.time = time
    }

    /// The facts from the marks in a range, which may span several lots.
    func facts(in range: DRECRange) throws -> [Standing.Fact] {
        try access.lots(meeting: range).flatMap(facts(about:))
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
    /// taken as many D-RECs as its false energy made, so the others are no longer in doubt.
    func decided(of run: DRECRange, from device: DeviceID) throws -> DRECRange? {
        if decisions[device] == nil { decisions[device] = .some(try decidingCase(of: device)) }
        guard case let document?? = decisions[device] else { return nil }
        return try access.drecs(of: run.series, issuedBefore: document)?.intersection(run)
    }

    /// The latest case about a device whose recalls are all final, unless the device was suspended
    /// after that.
    private func decidingCase(of device: DeviceID) throws -> LogIndex? {
        guard let owner = try access.lastRevision(of: device)?.value.owner,
            let suspension = try access.suspension(of: .device(device))
        else { return nil }
        let recalls: [RecallRecord] = try access.recalls(of: AccountID(owner), at: time).filter {
            DeviceRanges(kept: $0.value.terms.devices).contains(device)
        }
        let cases: [UInt64: [RecallRecord]] = Dictionary(
            grouping: recalls, by: \.value.terms.document)
        return cases.filter { _, recalls in
            recalls.allSatisfy { recall in
                let ended: UInt64 =
                    recall.value.upheld > 0 ? recall.value.upheld : recall.value.deadline
                return recall.status == .final && recall.value.isWhollyMarked
                    && suspension.time <= ended
            }
        }.keys.max().map { LogIndex($0) }
    }
}
