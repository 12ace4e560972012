import Catalogue
import Localization
import NIOHTTP1
package import Primitives

extension CanonicalJSON {
    /// The parts of a lot, range, offer, redemption, retirement or run of certificates.
    package var standingParts: [Standing.Part] {
        let parts = (self["standingParts"]?.array ?? []).compactMap { part -> Standing.Part? in
            guard let range = DRECRange(part.text("range")) else { return nil }
            // A verdict of a later version is no reason to trust the energy.
            let verdict = Standing.Verdict(rawValue: part.text("standing")) ?? .doubted
            return Standing.Part(
                range: range, verdict: verdict,
                use: Standing.Verdict(rawValue: part.text("use")) ?? verdict,
                notes: (part["notes"]?.array ?? []).compactMap {
                    Standing.Note(rawValue: $0.plainText)
                })
        }
        guard parts.isEmpty else { return parts }
        if let lots = self["lots"]?.array { return lots.flatMap(\.standingParts) }
        // An ordinary lot has one word. Nodes before 0.7.0 have only the status of lots.
        let word = self["standing"]?.string ?? text("status")
        let verdict = Standing.Verdict(rawValue: word == "listed" ? "offered" : word) ?? .available
        let ranges = self["ranges"]?.array ?? [self["part"] ?? self["range"] ?? .null]
        return ranges.compactMap { DRECRange($0.plainText) }.map {
            Standing.Part(range: $0, verdict: verdict, use: verdict, notes: [])
        }
    }
}

/// Where an account keeps unspent D-RECs.
package enum HoldingKind: String, CaseIterable, Sendable {
    case plain = "active"
    case offered = "listed"
    /// Requested from a registry, or issued by it.
    case official = "registryLocked"
}

extension NodeClient {
    /// Every part of an account's lots of one kind, in the order of the axes.
    package func parts(
        of account: AccountID, _ kind: HoldingKind, vintage: UInt32? = nil,
        country: CountryCode? = nil
    ) async throws -> [Standing.Part] {
        var path = "/v1/lots?owner=\(account)&status=\(kind.rawValue)"
        if let vintage { path += "&vintage=\(vintage)" }
        if let country { path += "&country=\(country)" }
        var parts: [Standing.Part] = []
        try await forEach(path) { lot in
            parts += lot.standingParts
            return true
        }
        return parts
    }

    /// Refuses D-RECs that must not be sold, exported, transferred or redeemed. The ledger itself
    /// accepts doubted ones. D-RECs that were never minted are left for the ledger to refuse.
    ///
    /// - Throws: a refusal that names the first frozen or doubted part.
    package func requireUsable(_ ranges: [DRECRange]) async throws {
        let series = Dictionary(grouping: ranges.merged, by: \.series).sorted { $0.key < $1.key }
        var parts: [Standing.Part] = []
        for (_, ranges) in series { parts += try await faults(in: ranges) }
        let blocked = parts.faults.filter { $0.verdict != .withdrawn }
        guard let first = blocked.first(where: { $0.verdict == blocked.worst }) else { return }
        let more = blocked.kilowattHours - first.range.count
        throw ClientFailure.refused(
            "\(first.range) \(first.range.count == 1 ? "is" : "are") \(first.verdict.rawValue)"
                + (more > 0 ? ", and \(more) kWh more cannot be used" : "")
                + ". \(first.verdict.explanation?.description ?? "")")
    }

    /// The same for the D-RECs of an offer. One that has ended is left for the ledger to refuse.
    package func requireUsable(offer entry: UInt64) async throws {
        let offer = try await jsonIfPresent("/v1/offers/\(entry)")
        try await requireUsable(offer?.standingParts.map(\.range) ?? [])
    }

    /// Asks for the span of ascending ranges of one series, so that hundreds of them take one
    /// request. A span in too many lots is halved.
    private func faults(in ranges: [DRECRange]) async throws -> [Standing.Part] {
        guard let first = ranges.first, let last = ranges.last,
            let span = DRECRange(series: first.series, first: first.first, last: last.last)
        else { return [] }
        let path = "/v1/drecs/\(span)"
        let answer = try await send(.GET, publicURL + path)
        if answer.status == 404 { return [] }
        if answer.status == 400, span.count > 1 {
            var parts: [Standing.Part] = []
            for half in span.halves {
                parts += try await faults(in: ranges.compactMap { $0.intersection(half) })
            }
            return parts
        }
        guard answer.status == 200 else { throw failure(answer, path) }
        return try NodeClient.json(answer.bytes, path).standingParts.faults.flatMap { part in
            ranges.compactMap { $0.intersection(part.range) }.map {
                Standing.Part(range: $0, verdict: part.verdict, use: part.use, notes: part.notes)
            }
        }
    }
}
