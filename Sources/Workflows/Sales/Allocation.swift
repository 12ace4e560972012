import Catalogue
import Client
import Ledger
package import Localization
package import Primitives

/// The D-RECs that fill each line of some terms, as far as there are any.
package struct Allocation: Sendable {
    let terms: SaleTerms
    /// For each line, the oldest vintage first.
    var lines: [[DRECRange]] = []

    package var ranges: [DRECRange] { Array(lines.joined()).merged }

    /// Nil if every line is filled.
    package var shortage: Phrase? {
        ranges.kilowattHours == terms.kilowattHours
            ? nil
            : Phrase(
                "Only {available} of the {wanted} kWh are available now.",
                ["available": ranges.kilowattHours, "wanted": terms.kilowattHours])
    }

    /// The reason why the terms cannot become one sale.
    package var obstacle: Phrase? { shortage ?? (sales.count > 1 ? Self.advice(sales) : nil) }

    /// The kWh of each line in the first sale that is possible.
    package var possible: [UInt64] { portions.first ?? terms.lines.map { _ in 0 } }

    /// The kWh of each line, for each of the sales that the ledger's limit of ranges requires.
    private var portions: [[UInt64]] {
        var portions: [[UInt64]] = []
        let all: [(line: Int, count: UInt64)] = lines.enumerated().flatMap { line, ranges in
            ranges.map { (line, $0.count) }
        }
        for (position, range) in all.enumerated() {
            if position.isMultiple(of: LedgerLimits.rangesPerAction) {
                portions.append(lines.map { _ in 0 })
            }
            portions[portions.count - 1][range.line] += range.count
        }
        return portions
    }

    var sales: [SaleTerms] { portions.map(terms.with) }

    private static func advice(_ sales: [SaleTerms]) -> Phrase {
        Phrase(
            "This energy is in too many pieces for one sale. Make several sales, of {amounts} kWh.",
            ["amounts": PhraseValue.list(sales.map(\.kilowattHours.phraseValue))])
    }
}

extension SaleTerms {
    /// The same with other quantities. A line without energy is dropped.
    func with(kilowattHours: [UInt64]) -> SaleTerms {
        var changed: SaleTerms = self
        for (index, count) in zip(lines.indices, kilowattHours) {
            changed.lines[index].wattHours = count * WattHours.perDREC
        }
        changed.lines.removeAll { $0.wattHours == 0 }
        return changed
    }
}

extension Business {
    /// The seller fills an escrow this way, and the buyer checks it the same way.
    ///
    /// - Parameter sale: takes from this escrow instead of the seller's available D-RECs.
    package func allocate(_ terms: SaleTerms, of seller: AccountID, in sale: LogIndex? = nil)
        async throws -> Allocation
    {
        var allocation: Allocation = Allocation(terms: terms)
        for line in terms.lines {
            var query: SupplyQuery = SupplyQuery(of: seller, page: line.page, line.origin)
            query.sale = sale
            let supply: [DRECRange] = try await client.find(.supply(query))?.ranges.sorted() ?? []
            let free: [DRECRange] = supply.subtracting(allocation.ranges).oldestFirst
            allocation.lines.append(Holdings.take(line.kilowattHours, from: free).oldestFirst)
        }
        return allocation
    }
}
