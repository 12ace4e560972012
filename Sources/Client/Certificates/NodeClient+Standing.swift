import Catalogue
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
    /// - Throws: a refusal that names the first frozen or doubted part.
    package func requireUsable(_ ranges: [DRECRange]) async throws {
        let series = Dictionary(grouping: ranges.merged, by: \.series).sorted { $0.key < $1.key }
        var parts: [Standing.Part] = []
        for (_, ranges) in series { parts += try await faults(in: ranges) }
        let blocked = parts.faults.filter { $0.verdict != .withdrawn }
        guard let first = blocked.first(where: { $0.verdict == blocked.worst }) else { return }
        let more = blocked.kilowattHours - first.range.count
        let (range, count) = ("\(first.range)", first.range.count)
        let sentences: [Phrase?] = [
            first.verdict == .frozen
                ? Phrase(
                    "{range} is frozen.", plural: "{range} are frozen.", count: count,
                    ["range": range])
                : Phrase(
                    "{range} is doubted.", plural: "{range} are doubted.", count: count,
                    ["range": range]),
            more > 0 ? Phrase("{energy} kWh more cannot be used.", ["energy": more]) : nil,
            first.verdict.explanation,
        ]
        throw ClientFailure.refused(Phrase(sentences: sentences.compactMap(\.self)))
    }

    /// The same for the D-RECs of an offer. One that has ended is left for the ledger to refuse.
    package func requireUsable(offer entry: UInt64) async throws {
        let offer = try await find(.offer(LogIndex(entry)))
        try await requireUsable(offer?.parts.map(\.range) ?? [])
    }

    /// Asks for the span of ascending ranges of one series, so that hundreds of them take one
    /// request. A span in too many lots is halved.
    private func faults(in ranges: [DRECRange]) async throws -> [Standing.Part] {
        guard let first = ranges.first, let last = ranges.last,
            let span = DRECRange(series: first.series, first: first.first, last: last.last)
        else { return [] }
        let holding: V1.Holding?
        do {
            holding = try await find(.holding(span))
        } catch ClientFailure.refused(let reason) where reason.status == 400 && span.count > 1 {
            var parts: [Standing.Part] = []
            for half in span.halves {
                parts += try await faults(in: ranges.compactMap { $0.intersection(half) })
            }
            return parts
        }
        return (holding?.parts ?? []).faults.flatMap { part in
            ranges.compactMap { $0.intersection(part.range) }.map {
                Standing.Part(range: $0, verdict: part.verdict, use: part.use, notes: part.notes)
            }
        }
    }
}
