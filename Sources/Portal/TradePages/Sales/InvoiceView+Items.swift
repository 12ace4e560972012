import Client
import LedgerSchema
import Localization
import Markup
import PortalKit
import Primitives
import Wire
import Workflows

/// The lines of an invoice, which say what was sold.
extension InvoiceView {
    /// The certificates of one project and vintage.
    private struct Item {
        var line: SaleTerms.Line
        var ranges: [DRECRange] = []
    }

    /// More go to the annex, so that the invoice stays on one page.
    private static let rangesInLine: Int = 4

    /// Those in escrow, or those that an invoice of future energy names.
    private var ranges: [DRECRange] {
        deal.isForward ? Array(invoice.document.sale.serials.joined()).merged : model.ranges
    }

    private var rows: [Item] {
        let lines: [SaleTerms.Line] = invoice.terms.lines
        guard !ranges.isEmpty, let serials = invoice.serials(in: ranges),
            serials.map(\.kilowattHours) == lines.map(\.kilowattHours)
        else { return lines.map { Item(line: $0) } }
        return zip(lines, serials).flatMap { line, ranges in
            Dictionary(grouping: ranges, by: \.series.vintage).sorted { $0.key < $1.key }.map {
                var item: Item = Item(line: line, ranges: $0.value)
                item.line.origin.vintages = [$0.key]
                item.line.wattHours = $0.value.kilowattHours * WattHours.perDREC
                return item
            }
        }
    }

    private var hasAnnex: Bool {
        !ranges.isEmpty
            && rows.contains { $0.ranges.isEmpty || $0.ranges.count > Self.rangesInLine }
    }

    var items: HTML {
        let currency: Currency = invoice.terms.currency
        let rows: [Item] = rows
        let lines: [SaleTerms.Line] = rows.map(\.line)
        // A deposit and a partial credit are about the whole order, and buy no part of it.
        let isWhole: Bool = !invoice.isDeposit && (credit?.total ?? invoice.total) == invoice.total
        var cells: [[HTML]] = rows.enumerated().map { index, item in
            // Differences of rounded running totals add up to the invoice exactly.
            let net: Int128 =
                invoice.terms.cost(of: lines[...index]).minor
                - invoice.terms.cost(of: lines[..<index]).minor
            return [
                description(of: item), "\(decimal: item.line.wattHours.thousandth)",
                "\(decimal: Money(item.line.price ?? 0, currency).decimal)",
                isWhole ? "\(decimal: Money(net, currency).decimal)" : .empty,
            ]
        }
        if !isWhole {
            let subject: HTML =
                credit == nil
                ? tr("Deposit for this order")
                : tr("Reduction of invoice {number}", ["number": HTML(user: invoice.number)])
            cells.append([
                subject, .empty, .empty, "\(decimal: (credit?.net ?? invoice.net).decimal)",
            ])
        }
        return .table(
            tr("Certificates"),
            [
                .text(tr("Description")), .number(tr("Certificates")),
                .number(tr("{currency} per 1,000", ["currency": currency.code])),
                .number(tr("Net, {currency}", ["currency": currency.code])),
            ], cells, showsCaption: false)
    }

    private func description(of item: Item) -> HTML {
        var origin: OriginFilter = OriginFilter()
        let pools: [V1.Project] = (item.ranges.isEmpty ? model.ranges : item.ranges)
            .compactMap { model.pools[$0.series.project] }
        let countries: [CountryCode] = item.ranges.isEmpty ? [] : pools.map(\.country)
        let grades: [HTML] = Set(pools.compactMap(\.grade)).sorted().map { HTML($0.phrase) }
        if grades.isEmpty { origin.minGrade = item.line.origin.minGrade }
        origin.countries = countries.isEmpty ? item.line.origin.countries : Set(countries)
        let years: [HTML] = item.line.origin.vintages.sorted().map { "\($0)" }
        let facts: [HTML] = [
            item.line.hasIRECs ? tr("With I-RECs") : .empty,
            item.line.name.isEmpty ? .empty : HTML(user: item.line.name), HTML(origin.summary),
            years.isEmpty ? .empty : tr("Vintage {years}", ["years": HTML.enumeration(years)]),
            grades.isEmpty ? .empty : tr("Grade: {grade}", ["grade": HTML.enumeration(grades)]),
        ]
        var serials: HTML = .empty
        if let series = invoice.document.sale.series, !series.isEmpty {
            serials = tr("Serial numbers: {ranges}", ["ranges": HTML(user: series)])
        } else if (1...Self.rangesInLine).contains(item.ranges.count) {
            serials = tr("Serial numbers: {ranges}", ["ranges": Self.list(item.ranges)])
        } else if hasAnnex {
            serials = tr("The serial numbers are in the annex.")
        }
        return tr("Energy attribute certificates (D-RECs), solar")
            + .small(facts.filter { !$0.isEmpty }.joined(by: " · ")) + .small(serials)
    }

    var annex: HTML {
        guard hasAnnex else { return .empty }
        return """
            <section class="annex"><h2>\(tr("Annex: serial numbers"))</h2>
            <p>\(Self.list(ranges))</p></section>

            """
    }

    private static func list(_ ranges: [DRECRange]) -> HTML {
        ranges.map { HTML.code($0.description) }.joined(by: ", ")
    }
}
