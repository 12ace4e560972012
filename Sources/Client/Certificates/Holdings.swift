package import Catalogue
import Ledger
package import Primitives
import Wire

/// What an account holds and can pass on or use.
package struct Holdings {
    /// Available runs of D-RECs, the oldest vintage first, and of a vintage the largest first.
    package let ranges: [DRECRange]
    /// The parts of its lots that are frozen or doubted, which no amount takes.
    package let withheld: [Standing.Part]
    private let vintage: UInt32?
    private let country: CountryCode?

    package init(
        of account: AccountID, vintage: UInt32? = nil, country: CountryCode? = nil,
        _ client: NodeClient
    ) async throws {
        self.vintage = vintage
        self.country = country
        let parts = try await client.parts(of: account, .plain, vintage: vintage, country: country)
        withheld = parts.faults
        ranges = Holdings.ordered(parts.filter { $0.verdict == .available }.map(\.range))
    }

    private static func ordered(_ ranges: [DRECRange]) -> [DRECRange] {
        ranges.sorted { ($0.series.vintage, $1.count) < ($1.series.vintage, $0.count) }
    }

    /// So many D-RECs that are wholly of some origin, the oldest first.
    ///
    /// - Throws: where the account holds less of it.
    package static func matching(
        _ origin: EnergyOrigin, of account: AccountID, _ count: UInt64, _ client: NodeClient
    ) async throws -> [DRECRange] {
        let found = try await matching(origin, of: account, upTo: count, client)
        let held = found.number("kilowattHours") ?? 0
        let ranges = (found["ranges"]?.array ?? []).compactMap {
            $0.string.flatMap { DRECRange($0) }
        }
        guard held == count else {
            let isCut = ranges.count == LedgerLimits.rangesPerAction
            throw ClientFailure.refused(
                isCut
                    ? "\(held) kWh of that origin can be moved at once: request no more than that"
                    : "the account holds \(held) kWh that are wholly of that origin, not \(count)")
        }
        return ranges.sorted()
    }

    /// How many D-RECs are wholly of some origin, as far as one transaction can take them.
    package static func count(
        of origin: EnergyOrigin, of account: AccountID, _ client: NodeClient
    ) async throws -> UInt64 {
        try await matching(origin, of: account, upTo: nil, client).number("kilowattHours") ?? 0
    }

    private static func matching(
        _ origin: EnergyOrigin, of account: AccountID, upTo count: UInt64?, _ client: NodeClient
    ) async throws -> CanonicalJSON {
        try await client.json(
            NodeClient.address(
                "/v1/accounts/\(account)/matching",
                [
                    ("country", origin.country.map(\.description)),
                    ("vintage", origin.vintage.map(String.init)),
                    ("kind", origin.kind.map { "\($0)" }),
                    ("offTaker", origin.offTaker.map { "\($0)" }),
                    ("kilowattHours", count.map(String.init)),
                ]))
    }

    /// By vintage, in kWh.
    package var balance: [(vintage: UInt32, kilowattHours: UInt64)] {
        var sums: [UInt32: UInt64] = [:]
        for range in ranges { sums[range.series.vintage, default: 0] += range.count }
        return sums.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// So many D-RECs, in few ranges.
    ///
    /// - Throws: where the account holds less, or in too many pieces for one transaction.
    package func take(_ count: UInt64) throws -> [DRECRange] {
        let held = ranges.reduce(0) { $0 + $1.count }
        guard held >= count else {
            let place = country.flatMap { Country.named("\($0)") }.map { " from \($0.name)" } ?? ""
            let year = vintage.map { " generated in \($0)" } ?? ""
            let faults = withheld.amounts.map { "; \($1) kWh more are \($0.rawValue)" }
            throw ClientFailure.refused(
                "the account holds \(held) kWh\(place)\(year), not \(count)" + faults.joined())
        }
        // The largest lots consume the fewest lots; the longest runs of neighbours need the fewest
        // ranges. A transaction limits both.
        var taken = Holdings.take(count, from: ranges)
        if taken.count > LedgerLimits.rangesPerAction {
            taken = Holdings.take(count, from: Holdings.ordered(ranges.merged))
        }
        guard taken.count <= LedgerLimits.rangesPerAction else {
            throw ClientFailure.refused(
                "these \(count) kWh are in \(taken.count) pieces, "
                    + """
                    \(LedgerLimits.rangesPerAction) at most can be moved at once: request fewer
                    """)
        }
        return taken
    }

    private static func take(_ count: UInt64, from ranges: [DRECRange]) -> [DRECRange] {
        var missing = count
        var taken: [DRECRange] = []
        for range in ranges where missing > 0 {
            let length = min(range.count, missing)
            let last = DRECSerial(range.first.rawValue + length - 1)
            guard let part = DRECRange(series: range.series, first: range.first, last: last)
            else { continue }
            taken.append(part)
            missing -= length
        }
        return taken.merged
    }
}
