import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import Wire

/// The D-RECs that an account can transfer or redeem.
package struct Holdings {
    /// Available D-RECs, the oldest vintage first. No range spans two lots.
    package let ranges: [DRECRange]
    /// The parts of its lots that are frozen or doubted, which no amount takes.
    package let withheld: [Standing.Part]
    private let origin: EnergyOrigin
    private let years: ClosedRange<UInt32>?

    /// - Parameters:
    ///   - origin: D-RECs count only if they are wholly of it.
    ///   - years: the vintages, unless the origin names one; nil for all.
    package init(
        of account: AccountID, from origin: EnergyOrigin = EnergyOrigin(),
        in years: ClosedRange<UInt32>? = nil, _ client: NodeClient
    ) async throws {
        let years: ClosedRange<UInt32>? = origin.vintage.map { $0...$0 } ?? years
        var origin: EnergyOrigin = origin
        if years?.count == 1 { origin.vintage = years?.lowerBound }
        self.origin = origin
        self.years = years
        let parts: [Standing.Part] = try await client.parts(
            of: account, .plain, vintage: origin.vintage, country: origin.country
        ).filter { years?.contains($0.range.series.vintage) ?? true }
        withheld = parts.faults
        var lots: [DRECRange] = parts.filter { $0.verdict == .available }.map(\.range).sorted()
        if origin.needsSearch {
            lots = lots.intersecting(try await Self.runs(of: origin, of: account, client).sorted())
        }
        ranges = lots.oldestFirst
    }

    /// The start of a list of lots that one transaction can move, at most `count`
    /// D-RECs. It is removed from the list.
    package static func portion(of lots: inout ArraySlice<DRECRange>, upTo count: UInt64)
        -> [DRECRange]
    {
        var runs: [DRECRange] = []
        var missing = count
        for _ in 0..<LedgerLimits.lotsConsumedPerTransaction {
            guard missing > 0, let lot = lots.first else { break }
            let part = [lot].first(kilowattHours: missing)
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

    /// The reason why these D-RECs do not make an amount; nil if they do.
    package func shortage(of wanted: UInt64) -> Phrase? {
        guard ranges.kilowattHours < wanted else { return nil }
        let faults: [Phrase] = withheld.amounts.map { verdict, energy in
            switch verdict {
            case .frozen where withheld.areRecalled:
                Phrase("{energy} kWh more are recalled.", ["energy": energy])
            case .frozen: Phrase("{energy} kWh more are frozen.", ["energy": energy])
            case .doubted: Phrase("{energy} kWh more are doubted.", ["energy": energy])
            default: Phrase("{energy} kWh more cannot be used.", ["energy": energy])
            }
        }
        let held: Phrase = sentence(ranges.kilowattHours, insteadOf: wanted)
        return origin.needsSearch ? held : Phrase(sentences: [held] + faults)
    }

    private func sentence(_ held: UInt64, insteadOf wanted: UInt64) -> Phrase {
        guard !origin.needsSearch else {
            return Phrase(
                "The account holds {held} kWh that are wholly of that origin, not {wanted}.",
                ["held": held, "wanted": wanted])
        }
        let span: String? = years.map {
            $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)–\($0.upperBound)"
        }
        return switch (origin.country, span) {
        case (nil, nil):
            Phrase("The account holds {held} kWh, not {wanted}.", ["held": held, "wanted": wanted])
        case (nil, let year?):
            Phrase(
                "The account holds {held} kWh generated in {year}, not {wanted}.",
                ["held": held, "year": year, "wanted": wanted])
        case (let country?, nil):
            Phrase(
                "The account holds {held} kWh ({country}), not {wanted}.",
                ["held": held, "country": country, "wanted": wanted])
        case (let country?, let year?):
            Phrase(
                "The account holds {held} kWh ({country}) generated in {year}, not {wanted}.",
                ["held": held, "country": country, "year": year, "wanted": wanted])
        }
    }
}
