import Ledger
package import LedgerSchema
import Localization
package import Primitives
import Wire

/// The D-RECs that an account can transfer or redeem.
package struct Holdings {
    /// Available runs of D-RECs, the oldest vintage first.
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
        ranges = parts.filter { $0.verdict == .available }.map(\.range).oldestFirst
    }

    /// Exactly `count` D-RECs that are wholly of some origin.
    ///
    /// - Throws: a refusal if the account holds fewer.
    package static func matching(
        _ origin: EnergyOrigin, of account: AccountID, _ count: UInt64,
        for purpose: CertificateChoice.Purpose, _ client: NodeClient
    ) async throws -> CertificateChoice {
        let runs = try await runs(of: origin, of: account, client)
        let held = runs.reduce(0) { $0 + $1.count }
        guard held >= count else {
            throw ClientFailure.refused(
                Phrase(
                    "The account holds {held} kWh that are wholly of that origin, not {wanted}.",
                    ["held": held, "wanted": count]))
        }
        return CertificateChoice(count, from: runs, for: purpose)
    }

    /// All available D-RECs that are wholly of some origin, the oldest vintage first. No range
    /// spans two lots.
    package static func all(
        of origin: EnergyOrigin, of account: AccountID, _ client: NodeClient
    ) async throws -> [DRECRange] {
        let lots = try await Holdings(
            of: account, vintage: origin.vintage, country: origin.country, client
        ).ranges.sorted()
        var found = lots
        if origin.needsSearch {
            let runs = try await runs(of: origin, of: account, client)
            found = lots.intersecting(runs.sorted())
        }
        return found.oldestFirst
    }

    /// The start of a result of ``all(of:of:_:)`` that one transaction can move, at most `count`
    /// D-RECs. It is removed from the list.
    package static func portion(of lots: inout ArraySlice<DRECRange>, upTo count: UInt64)
        -> [DRECRange]
    {
        var runs: [DRECRange] = []
        var missing = count
        for _ in 0..<LedgerLimits.lotsConsumedPerTransaction {
            guard missing > 0, let lot = lots.first else { break }
            let part = take(missing, from: [lot])
            if let last = runs.last, case let joined = ([last] + part).merged, joined.count == 1 {
                runs[runs.count - 1] = joined[0]
            } else {
                guard runs.count < LedgerLimits.rangesPerAction else { break }
                runs += part
            }
            missing -= min(missing, lot.count)
            lots.removeFirst()
        }
        return runs.sorted()
    }

    /// Divides lots into as few transactions as their order allows.
    package static func portions(of lots: [DRECRange]) -> [[DRECRange]] {
        var rest: ArraySlice<DRECRange> = lots[...]
        var portions: [[DRECRange]] = []
        while !rest.isEmpty { portions.append(portion(of: &rest, upTo: .max)) }
        return portions
    }

    private static func runs(
        of origin: EnergyOrigin, of account: AccountID, _ client: NodeClient
    ) async throws -> [DRECRange] {
        var runs: [DRECRange] = []
        var cursor: String?
        repeat {
            let page = try await client.get(
                .matching(
                    of: account, kilowattHours: nil,
                    country: origin.country, vintage: origin.vintage, kind: origin.kind,
                    offTaker: origin.offTaker, minGrade: origin.minGrade, cursor: cursor))
            runs += page.ranges
            cursor = page.next
        } while cursor != nil
        return runs
    }

    /// By vintage, in kWh.
    package var balance: [(vintage: UInt32, kilowattHours: UInt64)] {
        var sums: [UInt32: UInt64] = [:]
        for range in ranges { sums[range.series.vintage, default: 0] += range.count }
        return sums.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// Exactly `count` D-RECs, in few ranges.
    ///
    /// - Throws: if the account holds less.
    package func take(_ count: UInt64, for purpose: CertificateChoice.Purpose) throws
        -> CertificateChoice
    {
        let held = ranges.reduce(0) { $0 + $1.count }
        guard held >= count else {
            let faults = withheld.amounts.map { verdict, energy in
                switch verdict {
                case .frozen where withheld.areRecalled:
                    Phrase("{energy} kWh more are recalled.", ["energy": energy])
                case .frozen: Phrase("{energy} kWh more are frozen.", ["energy": energy])
                case .doubted: Phrase("{energy} kWh more are doubted.", ["energy": energy])
                default: Phrase("{energy} kWh more cannot be used.", ["energy": energy])
                }
            }
            throw ClientFailure.refused(Phrase(sentences: [shortage(held, of: count)] + faults))
        }
        return CertificateChoice(count, from: ranges, for: purpose)
    }

    private func shortage(_ held: UInt64, of wanted: UInt64) -> Phrase {
        switch (country, vintage) {
        case (nil, nil):
            Phrase("The account holds {held} kWh, not {wanted}.", ["held": held, "wanted": wanted])
        case (nil, let year?):
            Phrase(
                "The account holds {held} kWh generated in {year}, not {wanted}.",
                ["held": held, "year": "\(year)", "wanted": wanted])
        case (let country?, nil):
            Phrase(
                "The account holds {held} kWh ({country}), not {wanted}.",
                ["held": held, "country": country, "wanted": wanted])
        case (let country?, let year?):
            Phrase(
                "The account holds {held} kWh ({country}) generated in {year}, not {wanted}.",
                ["held": held, "country": country, "year": "\(year)", "wanted": wanted])
        }
    }

    /// The first D-RECs of some ranges, ascending; fewer if they have fewer.
    package static func take(_ count: UInt64, from ranges: [DRECRange]) -> [DRECRange] {
        ranges.first(kilowattHours: count).merged
    }
}
