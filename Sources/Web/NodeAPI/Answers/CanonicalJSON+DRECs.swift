import Ledger
import LedgerSchema
import Primitives
import Wire

extension CanonicalJSON {
    /// Who holds which part of the range now.
    ///
    /// - Parameter standing: if more is known than the lots tell.
    init(holding range: DRECRange, in lots: [LotRecord], standing: Standing? = nil) {
        self = [
            "range": .id(range),
            "kilowattHours": .unsigned(range.count),
            "lots": .array(
                range.parts(of: lots).map { CanonicalJSON($0.lot).with(["part": .id($0.part)]) }),
        ]
        self = with(standing ?? Standing(of: range, in: lots))
        let refills: [RefillRecord] = lots.flatMap(\.refills)
        guard !refills.isEmpty else { return }
        self = with(["refills": .array(refills.map { CanonicalJSON($0, as: RefillRecord.fields) })])
    }

    private func with(_ standing: Standing) -> CanonicalJSON {
        with(CanonicalJSON(standing.parts, as: Standing.fields).object ?? [:])
    }

    /// - Parameter network: the network's hash, which the names of claims cover.
    init(_ record: ProvenanceRecord, network: Digest) {
        let parts = record.range.parts(of: record.lots)
        self = CanonicalJSON(holding: record.range, in: record.lots, standing: record.standing)
            .with([
                "truncated": .array(record.truncation.names.map { .string($0) }),
                "statusKilowattHours": .object(CanonicalJSON.kilowattHoursByStatus(parts)),
                "owners": .array(
                    parts.map { part, lot in
                        [
                            "account": .id(lot.owner), "range": .id(part),
                            "status": .word(lot.status),
                        ]
                    }),
                "sources": .array(record.sources.map { CanonicalJSON($0, network: network) }),
                "steps": .array(record.steps.map { CanonicalJSON($0) }),
                "redemptions": .array(record.redemptions.map { CanonicalJSON($0) }),
            ])
        if let verified = record.verified {
            self = with(["verified": CanonicalJSON(verified)])
        }
    }

    private init(_ source: EnergySource, network: Digest) {
        self = CanonicalJSON(claimOf: source.read, network: network).with([
            "device": .id(source.device),
            "start": .id(source.read.start),
            "end": .id(source.read.end),
            "readWattHours": .unsigned(source.read.energy.rawValue),
            "shareWattHours": .unsigned(source.share.rawValue),
            "entry": .unsigned(source.entry.rawValue),
            "row": .integer(Int64(source.row)),
            "placedBy": .unsigned(source.placedBy.rawValue),
            "derived": .boolean(source.isDerived),
        ])
    }

    private init(_ step: ProvenanceStep) {
        self = [
            "kind": .string("\(step.kind)"),
            "entry": .unsigned(step.entry.rawValue),
            "transaction": .id(step.transaction),
            "block": .unsigned(step.height.rawValue),
            "time": .id(step.time),
            "account": .id(step.account),
            "from": step.from.map { .id($0) } ?? .null,
            "to": .id(step.to),
            "range": .id(step.range),
            "channel": .word(step.channel),
        ]
    }
}

extension CanonicalJSON {
    fileprivate static func kilowattHoursByStatus(
        _ parts: [(part: DRECRange, lot: LotRecord)]
    ) -> [String: CanonicalJSON] {
        var sums: [String: UInt64] = [:]
        for (part, lot) in parts {
            sums[CanonicalJSON.word(lot.status).string ?? "unknown", default: 0] += part.count
        }
        return sums.mapValues { .unsigned($0) }
    }
}

extension DRECRange {
    /// The lots of the same series, each with its part of the range.
    fileprivate func parts(of lots: [LotRecord]) -> [(part: DRECRange, lot: LotRecord)] {
        lots.compactMap { lot in
            guard lot.range.series == series else { return nil }
            return DRECRange(
                series: series, first: max(lot.range.first, first), last: min(lot.range.last, last)
            ).map { ($0, lot) }
        }
    }
}
