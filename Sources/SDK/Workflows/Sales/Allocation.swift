import Client
import Ledger
import LedgerSchema
package import Localization
package import Primitives
import Wire

/// The D-RECs that fill each line of some terms, as far as there are any.
package struct Allocation: Sendable {
    /// Each line names the vintages that are available.
    var terms: SaleTerms
    /// For each line, the oldest vintage first.
    var lines: [[DRECRange]] = []
    /// The same in the order of choice, so that the sales that are advised take just these ranges.
    fileprivate var linesInOrder: [[DRECRange]] = []

    /// The chosen MWh whose I-RECs are not recorded yet.
    package fileprivate(set) var uncertified: [DRECRange] = []
    /// For each whole MWh that plain energy takes a part of.
    package fileprivate(set) var warnings: [Phrase] = []

    /// Nil unless the seller must get I-RECs before it can accept.
    package var missingIRECs: Phrase? {
        guard !uncertified.isEmpty else { return nil }
        return Phrase(
            "Get the I-RECs for {certificates} first. You can accept once they are recorded.",
            ["certificates": PhraseValue.list(uncertified.map { .text($0.shortName) })])
    }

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
        let fits: Bool = lines.joined().count <= LedgerLimits.rangesPerAction
        let pieces: [[DRECRange]] = fits ? lines : linesInOrder
        let all: [(line: Int, count: UInt64)] = pieces.enumerated().flatMap { line, ranges in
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

extension Sales {
    /// The seller fills an escrow this way, and the buyer checks it the same way.
    ///
    /// - Parameter sale: takes from this escrow instead of the seller's available D-RECs.
    package func allocate(_ terms: SaleTerms, of seller: AccountID, in sale: LogIndex? = nil)
        async throws -> Allocation
    {
        var allocation: Allocation = Allocation(terms: terms)
        for (index, line) in terms.lines.enumerated() {
            var query: SupplyQuery = SupplyQuery(of: seller, page: line.page, line.origin)
            query.sale = sale
            query.irecs = line.hasIRECs ? .possible : nil
            let supply: [DRECRange] = try await self.supply(query, among: line.devices)
            if !supply.isEmpty {
                allocation.terms.lines[index].origin.vintages = Set(supply.map(\.series.vintage))
            }
            var issued: [DRECRange] = []
            if line.hasIRECs {
                query.irecs = .issued
                let ready: [DRECRange] = try await self.supply(query, among: line.devices)
                    .subtracting(allocation.ranges)
                issued = CertificateChoice(line.kilowattHours, from: ready, for: .transfer).ranges
            }
            let taken: [DRECRange] = (allocation.ranges + issued).merged
            if line.isBundle {
                let chosen: [DRECRange] = try await choose(
                    line.kilowattHours, acrossProducersOf: supply.subtracting(taken),
                    pieces: LedgerLimits.rangesPerAction - taken.count)
                allocation.lines.append(chosen.merged.oldestFirst)
                allocation.linesInOrder.append(chosen.merged.oldestFirst)
                continue
            }
            let rest: CertificateChoice = .init(
                line.kilowattHours - issued.kilowattHours, from: supply.subtracting(taken),
                for: .transfer, pieces: LedgerLimits.rangesPerAction - taken.count)
            if line.hasIRECs { allocation.uncertified += rest.ranges }
            if let broken = rest.broken, seller == account, sale == nil,
                try await client.irecProgramme() != nil
            {
                allocation.warnings.append(broken.breakWarning)
            }
            allocation.lines.append((issued + rest.ranges).merged.oldestFirst)
            allocation.linesInOrder.append(issued + rest.inOrder)
        }
        return allocation
    }

    /// The kWh in a sale's escrow from each off-taker, if the request allowed several.
    package func offTakers(in deal: Deal) async throws -> [(name: Phrase, kilowattHours: UInt64)] {
        let allowed: Set<ProtoOffTaker> = Set(deal.terms?.lines.flatMap(\.origin.offTakers) ?? [])
        guard let sale = deal.sale, sale.status.isOpen, allowed.count > 1 else { return [] }
        var found: [(name: Phrase, kilowattHours: UInt64)] = []
        for offTaker in ProtoOffTaker.allCases where allowed.contains(offTaker) {
            var query: SupplyQuery = SupplyQuery(of: deal.seller, page: nil, OriginFilter())
            query.origin.offTakers = [offTaker]
            query.sale = sale.entry
            query.irecs = deal.terms?.hasIRECs == true ? .issued : nil
            found.append((offTaker.phrase, try await client.get(.supply(query)).kilowattHours))
        }
        let rest: UInt64 =
            sale.kilowattHours - min(sale.kilowattHours, found.reduce(0) { $0 + $1.kilowattHours })
        found.append((Phrase("Mixed or unconfirmed"), rest))
        return found.filter { $0.kilowattHours > 0 }
    }

    /// Leaves out the devices that joined the page after the request.
    private func supply(_ query: SupplyQuery, among devices: DeviceRanges?) async throws
        -> [DRECRange]
    {
        var ranges: [DRECRange] = try await client.find(.supply(query))?.ranges.sorted() ?? []
        guard let devices, let number = query.page,
            let listed = try await business.devicesOfPage(number)
        else { return ranges }
        let added: DeviceRanges = listed.removing(devices)
        // Batches keep the URL short.
        for batch in added.messages.batched(upTo: V1.pageLimit) {
            var narrower: SupplyQuery = query
            narrower.without = DeviceRanges(kept: batch)
            ranges = ranges.intersecting(try await client.get(.supply(narrower)).ranges.sorted())
        }
        return ranges
    }
}
