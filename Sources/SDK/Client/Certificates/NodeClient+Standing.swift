import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// The state of D-RECs that an account has not spent.
package enum HoldingKind: String, CaseIterable, Sendable {
    case plain = "active"
    case offered = "listed"
    /// Requested from a registry, or issued by it.
    case official = "registryLocked"

    package func includes(_ lot: V1.Lot) -> Bool { lot.status == status }

    fileprivate var status: ProtoLotStatus {
        switch self {
        case .plain: .active
        case .offered: .listed
        case .official: .registryLocked
        }
    }
}

extension ListResource<V1.Lot> {
    /// An account's lots of one kind. Only their parts show whether they are usable.
    package static func lots(
        of account: AccountID, _ kind: HoldingKind, vintage: UInt32? = nil,
        country: CountryCode? = nil
    ) -> Self {
        lots(owner: account, status: kind.status, vintage: vintage, country: country)
    }
}

extension NodeClient {
    /// Every part of an account's lots of one kind, in the order of the axes.
    package func parts(
        of account: AccountID, _ kind: HoldingKind, vintage: UInt32? = nil,
        country: CountryCode? = nil
    ) async throws -> [Standing.Part] {
        try await all(
            .lots(of: account, kind, vintage: vintage, country: country)
        ).flatMap(\.parts)
    }

    /// Refuses D-RECs that must not be sold, exported, transferred or redeemed. The ledger itself
    /// accepts doubted ones. D-RECs that were never issued are left for the ledger to refuse.
    ///
    /// - Parameter verdicts: the faults to refuse.
    /// - Throws: a refusal that names the first frozen or doubted part.
    package func requireUsable(
        _ ranges: [DRECRange], refusing verdicts: Set<Standing.Verdict> = [.frozen, .doubted]
    ) async throws {
        try await refuse(faults(in: ranges).filter { verdicts.contains($0.verdict) })
    }

    /// Throws unless there are no parts. The refusal names the worst one, and its recall.
    func refuse(_ blocked: [Standing.Part]) async throws {
        guard let first = blocked.first(where: { $0.verdict == blocked.worst }) else { return }
        let more = blocked.kilowattHours - first.range.count
        let (range, count) = ("\(first.range)", first.range.count)
        let sentences: [Phrase?] = [
            first.isRecalled
                ? Phrase(
                    "{range} is recalled.", plural: "{range} are recalled.", count: count,
                    ["range": range])
                : first.verdict == .frozen
                    ? Phrase(
                        "{range} is frozen.", plural: "{range} are frozen.", count: count,
                        ["range": range])
                    : Phrase(
                        "{range} is doubted.", plural: "{range} are doubted.", count: count,
                        ["range": range]),
            more > 0 ? Phrase("{energy} kWh more cannot be used.", ["energy": more]) : nil,
            more > 0
                ? Phrase("That is {energy} kWh in all.", ["energy": blocked.kilowattHours]) : nil,
            [first].explanation(of: first.verdict),
            try await recalls(of: [first]).first.map {
                Phrase("See recall {number}.", ["number": $0.entry.urlText])
            },
        ]
        throw ClientFailure.refused(Phrase(sentences: sentences.compactMap(\.self)))
    }

    /// The recalls that have marked some of these parts, or put them in doubt; newest first.
    package func recalls(of parts: [Standing.Part]) async throws -> [V1.Recall] {
        let ranges: [DRECRange] = parts.filter {
            $0.isRecalled || $0.notes.contains(.recallProposed)
        }.map(\.range).merged
        guard !ranges.isEmpty else { return [] }
        return try await all(.recalls()).filter {
            ($0.status.isLive || $0.status == .lapsed) && !$0.ranges.intersecting(ranges).isEmpty
        }
    }

    /// The recalls that pause devices of a producer.
    package func pausingRecalls(of producer: AccountID) async throws -> [LogIndex] {
        var found: Set<LogIndex> = []
        var seen: Set<[ProtoDeviceRange]> = []
        for recall in try await all(.recalls(producer: producer))
        where recall.status.isLive && seen.insert(recall.devices).inserted {
            let named: [DeviceID] = Array(DeviceRanges(kept: recall.devices).devices)
            for batch in named.batched(upTo: V1.pageLimit) {
                let pausing: [LogIndex] = try await devices(batch).values.compactMap(
                    \.pausedByRecall)
                found.formUnion(pausing)
                if !pausing.isEmpty { break }
            }
        }
        return found.sorted()
    }

    /// Refuses the faulty D-RECs of an offer. One that has ended is left for the ledger to refuse.
    package func requireUsable(offer entry: UInt64) async throws {
        let offer = try await find(.offer(LogIndex(entry)))
        try await requireUsable(offer?.parts.map(\.range) ?? [])
    }

    /// The parts of some ranges that are frozen, doubted or withdrawn.
    package func faults(in ranges: [DRECRange]) async throws -> [Standing.Part] {
        try await standing(of: ranges).faults
    }

    /// Today's standing of the issued parts of some ranges.
    package func standing(of ranges: [DRECRange]) async throws -> [Standing.Part] {
        var parts: [Standing.Part] = []
        try await forEachHolding(of: ranges) { holding, wanted in
            for part in holding.parts {
                parts += wanted.intersecting([part.range]).map {
                    Standing.Part(
                        range: $0, verdict: part.verdict, use: part.use, notes: part.notes)
                }
            }
        }
        return parts
    }

    /// The issued parts of some ranges, ascending and divided where their lots end.
    package func lots(in ranges: [DRECRange]) async throws -> [(part: DRECRange, lot: V1.HeldLot)] {
        var found: [(part: DRECRange, lot: V1.HeldLot)] = []
        try await forEachHolding(of: ranges) { holding, wanted in
            for lot in holding.lots {
                var parts: [DRECRange] = wanted.intersecting([lot.part])
                // A span that was halved can cut a lot, and so a registry's certificate.
                if let last = found.last, last.lot.range == lot.range {
                    parts = ([found.removeLast().part] + parts).merged
                }
                found += parts.map { ($0, lot) }
            }
        }
        return found
    }

    /// Those that meet some ranges, and possibly others between them.
    package func refills(near ranges: [DRECRange]) async throws -> [V1.Refill] {
        var found: [V1.Refill] = []
        try await forEachHolding(of: ranges) { holding, _ in found += holding.refills ?? [] }
        return found
    }

    /// Requests the span of each series' ranges, so that hundreds of them take one request. A span
    /// in too many lots is halved.
    ///
    /// - Parameter body: gets the lots of a span, and the ranges within it.
    private func forEachHolding(
        of ranges: [DRECRange], _ body: (V1.Holding, [DRECRange]) -> Void
    ) async throws {
        let series = Dictionary(grouping: ranges.merged, by: \.series).sorted { $0.key < $1.key }
        var open: [[DRECRange]] = series.map(\.value).reversed()
        while let wanted = open.popLast() {
            guard let first = wanted.first, let last = wanted.last,
                let span = DRECRange(series: first.series, first: first.first, last: last.last)
            else { continue }
            do {
                if let holding = try await find(.holding(span)) { body(holding, wanted) }
            } catch ClientFailure.refused(let reason) where reason.status == 400 && span.count > 1 {
                open += span.halves.reversed().map { wanted.intersecting([$0]) }
            }
        }
    }
}
