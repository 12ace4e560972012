import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// What is certified in each country and what has become of it, as bars with a table.
struct CountryPlot {
    /// Countries that are shown, those with the most energy.
    static let shown = 8

    private static let left: UInt64 = 44
    private static let width: UInt64 = 310
    private static let row: UInt64 = 28

    /// The most first.
    private let countries: [NetworkStatistics.Country]
    private let all: [NetworkStatistics.Country]
    private var others: Int { all.count - countries.count }
    private let most: UInt64

    /// Nil where nothing was issued.
    init?(_ statistics: NetworkStatistics) {
        guard !statistics.countries.isEmpty else { return nil }
        let sorted = statistics.countries.sorted { left, right in
            (right.energy.certifiedWattHours, left.country)
                < (left.energy.certifiedWattHours, right.country)
        }
        countries = Array(sorted.prefix(CountryPlot.shown))
        all = statistics.countries
        most = max(1, countries.first?.energy.certifiedWattHours ?? 1)
    }

    var html: HTML {
        let height = UInt64(countries.count) * CountryPlot.row + 8
        let description = tr(
            """
            A bar for each country, split into not redeemed, redeemed and written off; the table \
            below has the numbers.
            """
        )
        let key = HTML.key([
            ("owned", tr("Not redeemed")), ("used", tr("Redeemed")),
            ("left", tr("Written off")),
        ])
        return """
            <figure>
            <svg class="small" viewBox="0 0 360 \(height)" role="img" \
            aria-labelledby="countries-title countries-desc">
            <title id="countries-title">\(tr("Certified by country"))</title>
            <desc id="countries-desc">\(description)</desc>
            \(bars)</svg>
            <figcaption>\(key)</figcaption></figure>
            \(table)\(rest)
            \(HTML.download("/v1/statistics/countries", tr("All countries as CSV")))

            """
    }

    private var bars: HTML {
        var result = HTML.empty
        for (index, country) in countries.enumerated() {
            let y = UInt64(index) * CountryPlot.row + 6
            result += "<text x=\"2\" y=\"\(y + 14)\">\(country.country.description)</text>\n"
            var x = CountryPlot.left
            for (style, amount) in [
                ("owned", country.energy.unused), ("used", country.energy.redeemed),
                ("left", country.energy.retired),
            ] where amount > 0 {
                let scaled =
                    UInt128(amount) * UInt128(WattHours.perDREC) * UInt128(CountryPlot.width)
                    / UInt128(most)
                let width = min(max(1, UInt64(clamping: scaled)), CountryPlot.width)
                result += """
                    <rect class="\(style)" x="\(x)" y="\(y)" width="\(width)" height="18"/>

                    """
                x += width
            }
        }
        return result
    }

    private var table: HTML {
        HTML.table(
            tr("By the country of the pool, in kWh"),
            [
                .text(tr("Country")), .number(tr("Certified")), .number(tr("Not redeemed")),
                .number(tr("Redeemed")), .number(tr("Written off")),
            ],
            countries.map { country in
                let code = country.country.description
                return [
                    HTML.link("/lots?country=\(code)", HTML(Words.country(code))),
                    HTML(Words.kilowattHours(country.energy.certifiedWattHours)),
                    HTML(Digits.grouped(country.energy.unused)),
                    HTML(Digits.grouped(country.energy.redeemed)),
                    HTML(Digits.grouped(country.energy.retired)),
                ]
            })
    }

    private var rest: HTML {
        guard others > 0 else { return .empty }
        return .note(
            tr(
                "{count} other country is in <a>the numbers as JSON</a>.",
                plural: "{count} other countries are in <a>the numbers as JSON</a>.", count: others,
                link: "/v1/statistics"))
    }
}
