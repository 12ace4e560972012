import Claims
import Localization
import Markup
import PortalKit
import Primitives

/// The figures that a plan and a report both show.
struct ClaimFigures {
    /// The source of a figure.
    enum Basis {
        case proved, declared, computed

        private var word: HTML {
            switch self {
            case .proved: tr("Proved")
            case .declared: tr("Declared")
            case .computed: tr("Computed")
            }
        }

        var badge: HTML {
            self == .proved
                ? .status(word, .good, icon: .check)
                : .status(word, self == .declared ? .waiting : .neutral)
        }

        func column(_ name: HTML) -> HTML.Column { .number(name).marked(word, badge: badge) }

        func stat(_ label: HTML, _ value: HTML, unit: HTML = .empty) -> HTML {
            .stat(label, value, unit: unit, note: badge)
        }
    }

    private static let gapsShown: Int = 10

    let report: ClaimReport
    var isForecast: Bool = false

    static func list(_ items: [HTML]) -> HTML {
        items.isEmpty ? .empty : "<ul>\(items.map { "<li>\($0)</li>" as HTML })</ul>"
    }

    private var redeemed: HTML {
        isForecast
            ? tr("Certificates")
            : report.contribution > 0 ? tr("Redeemed within the policy") : tr("Redeemed")
    }

    var headline: HTML {
        .stats([
            Basis.declared.stat(tr("Consumption"), .millionth(report.total.consumed), unit: "MWh"),
            Basis.proved.stat(redeemed, .millionth(report.eligible), unit: "MWh"),
            Basis.computed.stat(tr("Annual match"), .share(report.total.matchedShare)),
            Basis.computed.stat(tr("Hourly score"), .share(report.total.hourlyShare)),
        ])
            + .note(
                tr(
                    """
                    Proved figures come from the ledger. Declared ones come from you or a \
                    project’s owner, unchecked. Computed ones follow from both.
                    """
                ))
    }

    var byMarket: HTML {
        func cells(_ one: ClaimReport.Figures, _ eligible: Int) -> [HTML] {
            [.millionth(one.consumed), .millionth(eligible), .millionth(one.gap)]
                + [one.matchedShare, one.monthlyShare, one.hourlyShare].map(HTML.share)
        }
        let columns: [HTML.Column] =
            [
                .text(tr("Market")), Basis.declared.column(tr("Consumption")),
                Basis.proved.column(redeemed),
            ]
            + [tr("Gap"), tr("Annual match"), tr("By month"), tr("Hourly score")].map(
                Basis.computed.column)
        let title: HTML = tr("Consumption and certificates")
        let table: HTML = .table(
            title, columns, report.markets.map { [$0.title] + cells($0.figures, $0.eligible) },
            total: [tr("Total")] + cells(report.total, report.eligible), showsCaption: false)
        return .card(
            title, note: "MWh",
            table
                + (isForecast
                    ? .empty
                    : ClaimCharts.row(
                        report.markets.map { ClaimCharts.months(of: $0, title: $0.title) })))
    }

    var emissions: HTML {
        func cells(_ one: ClaimReport.Figures) -> [HTML] {
            [one.locationBased, one.marketBased, one.marketBasedHourly].map {
                .millionth($0, roundingUp: true)
            }
        }
        let columns: [HTML.Column] =
            [.text(tr("Site"))]
            + [tr("Average, g/kWh"), tr("Residual, g/kWh")].map(Basis.declared.column)
            + [tr("Location-based"), tr("Market-based, annual"), tr("Market-based, hourly")].map(
                Basis.computed.column)
        let rows: [[HTML]] = report.markets.flatMap(\.sites).map {
            [
                .cell(HTML(user: $0.name), detail: HTML(Language.current.country($0.country))),
                .thousandth($0.average), $0.fallback ? "–" : .thousandth($0.residual),
            ] + cells($0.figures)
        }
        let fallback: HTML = tr(
            """
            Where no residual mix was supplied, unmatched energy uses the grid average as a \
            fallback.
            """
        )
        let sources: [HTML] = (report.sources ?? []).map {
            tr(
                "Source of the factors for {country}: {source}.",
                ["country": Language.current.country($0.country), "source": HTML(user: $0.source)])
        }
        return .card(
            tr("Scope 2 emissions"),
            note: .sentences(
                [tr("Tonnes of CO₂e."), report.fallback ? fallback : .empty] + sources),
            .table(
                tr("Scope 2 emissions"), columns, rows,
                total: [tr("Total"), .empty, .empty] + cells(report.total), showsCaption: false))
    }

    var gaps: HTML {
        let all: [(site: String, gap: ClaimReport.Gap)] = report.markets.flatMap(\.sites).flatMap {
            site in site.gaps.map { (site.name, $0) }
        }
        guard !all.isEmpty else { return .empty }
        let lines: [HTML] = all.prefix(Self.gapsShown).map {
            "\(user: $0) · "
                + tr(
                    "{start} to {end}",
                    [
                        "start": HTML.minute($1.start.timestamp),
                        "end": HTML.minute($1.end.timestamp),
                    ])
        }
        let more: HTML = tr(
            "The first {shown} of {total}. The auditor’s pack lists all.",
            ["shown": lines.count, "total": all.count])
        return .card(
            tr("Times without consumption data"), note: all.count > lines.count ? more : .empty,
            Self.list(lines))
    }
}

extension ClaimReport.Market {
    var title: HTML { HTML(Language.current.list(countries.map(Language.current.country))) }
}

extension HTML {
    /// Wh as MWh, or grams as tonnes.
    static func millionth(_ value: Int?, roundingUp: Bool = false) -> HTML {
        value.map { "\(decimal: $0.millionth(roundingUp: roundingUp))" } ?? tr("Unknown")
    }

    static func thousandth(_ value: Int?) -> HTML {
        value.map { "\(decimal: UInt64($0).thousandth)" } ?? tr("Unknown")
    }

    static func share(_ thousandths: Int?) -> HTML {
        thousandths.map { tr("{number}%", ["number": PhraseValue.number("\($0 / 10).\($0 % 10)")]) }
            ?? "–"
    }
}
