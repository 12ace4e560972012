import Claims
import Client
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// A claim's report, to read and to print.
struct ClaimReportView {
    private typealias Basis = ClaimFigures.Basis

    let report: ClaimReport
    let warnings: [Phrase]
    /// Whether it counts energy that is no longer good.
    var isOutdated: Bool = false
    let inspections: ReportInspections
    let forms: ClaimForms
    /// As the ledger has them today.
    var irecs: [IRECNumbers.Run] = []

    var page: PortalPage {
        let figures: ClaimFigures = ClaimFigures(report: report)
        func download(_ file: String, _ label: HTML) -> HTML {
            .linkButton(
                PortalURL(known: "\(forms.claim.path)?file=\(file)"), label, icon: .download)
        }
        let actions: [HTML] = [
            download(ReportFiles.cdp, tr("CDP table")),
            download(ReportFiles.match, tr("Hourly CSV")),
            download(ClaimOperation.archive, tr("Auditor’s pack")),
            .printButton(),
            .linkButton("/verify", tr("Verify the pack"), icon: .check, isPrimary: true),
        ]
        let hint: HTML = tr(
            """
            To verify this report, download the auditor’s pack and choose that file on the \
            verification page.
            """
        )
        let files: HTML = "<div class=\"row screen\">\(actions)</div>"
        let parts: [HTML] = [
            "\(warnings.map { HTML.notice(HTML($0), .bad) })",
            isOutdated ? .folded(tr("Download the outdated files"), files) : .empty,
            "<p class=\"note screen\">\(hint)</p>", summary,
            ClaimFigures.list(report.remarks.map { HTML($0) }), figures.headline,
            figures.byMarket, figures.emissions, hours, impact, certificates, inspected, criteria,
            figures.gaps, footer,
        ]
        return PortalPage(
            Phrase("Renewable electricity report"), menu: .reports,
            subtitle: forms.claim.subtitle,
            actions: isOutdated ? forms.button(.plan, tr("Renew the report")) : files,
            hasProblems: forms.form.hasProblems,
            body: "\(forms.form.notice)<div class=\"report\">\(parts)</div>"
                + forms.changes(more: forms.removal(from: report) + forms.renewal))
    }

    private var summary: HTML {
        guard report.total.consumed > 0 else { return .empty }
        let open: [HTML] = report.markets.filter { $0.eligible == 0 && $0.figures.gap > 0 }.map(
            \.title)
        return .lead(
            tr(
                """
                {name} matched <b>{annual} of its electricity consumption</b> with solar \
                certificates that meet its policy.
                """,
                [
                    "name": HTML(user: report.beneficiary),
                    "annual": HTML.share(report.total.matchedShare),
                ]),
            report.total.withoutHours == report.total.consumed
                ? .empty
                : tr(
                    "Measured hour by hour, it matched <b>{hourly}</b>.",
                    ["hourly": HTML.share(report.total.hourlyShare)]),
            open.isEmpty
                ? .empty : tr("Not covered: {markets}.", ["markets": HTML.enumeration(open)]))
    }

    private var hours: HTML {
        guard report.total.hourly > 0 else { return .empty }
        return .card(
            tr("Hour by hour"),
            note: tr(
                """
                The stronger the colour, the more of that hour’s consumption is matched. A \
                surplus at noon does not cover the night.
                """
            ),
            actions: Basis.computed.badge,
            "\(report.markets.filter { $0.figures.hourly > 0 }.map(ClaimCharts.hours))")
    }

    private var impact: HTML {
        let stats: HTML = .stats([
            Basis.computed.stat(tr("Avoided, t CO₂"), .millionth(report.avoided)),
            Basis.proved.stat(tr("Devices"), "\(grouped: UInt64(report.devices))"),
            report.peopleServed == 0
                ? .empty
                : Basis.declared.stat(
                    tr("People whom the whole projects serve"),
                    "\(grouped: UInt64(report.peopleServed))"),
            report.goals.isEmpty
                ? .empty
                : Basis.declared.stat(
                    tr("Sustainable Development Goals"),
                    report.goals.map { "\($0)" as HTML }.joined(by: " · ")),
        ])
        let rows: [[HTML]] = report.origins.map { origin in
            let words: [String?] = [
                ProtoOffTaker.allCases.first { "\($0)" == origin.offTaker }?.label,
                ProtoDeviceKind.allCases.first { "\($0)" == origin.kind }?.label,
                origin.grid ? nil : Phrase("No registered grid connection").localized,
            ]
            return [
                .cell(
                    HTML(Language.current.country(origin.country)),
                    detail: HTML(words.compactMap(\.self).joined(separator: " · "))),
                "\(grouped: UInt64(origin.devices))", .millionth(origin.wattHours),
                .cell(
                    .thousandth(origin.factor),
                    detail: origin.source.map { HTML(user: $0) } ?? .empty),
                .millionth(origin.avoided),
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Origin")), Basis.proved.column(tr("Devices")), Basis.proved.column("MWh"),
            Basis.declared.column("g/kWh"), Basis.computed.column(tr("Avoided, t CO₂")),
        ]
        let projects: HTML =
            report.projects.isEmpty
            ? .empty
            : .paragraph(
                tr(
                    "Projects: {names}.",
                    ["names": HTML.enumeration(report.projects.map { HTML(user: $0.name) })]))
        let missing: HTML = report.missingFactors.map { .note(HTML($0)) } ?? .empty
        let people: HTML =
            report.peopleServed == 0
            ? .empty : .note(tr("The number of people is not a share for this report’s energy."))
        return .card(
            tr("Impact"),
            note: tr(
                """
                Reported separately and never subtracted from Scope 2. Avoided emissions are \
                estimates, not carbon credits.
                """
            ),
            stats + .table(tr("Impact"), columns, rows, showsCaption: false) + missing + projects
                + people)
    }

    private var certificates: HTML {
        let rows: [[HTML]] = report.series.map {
            [
                .cell(HTML($0.series), detail: HTML(Language.current.country($0.country))),
                $0.grade.map { HTML($0.grade.phrase) } ?? tr("Not stated"),
                "\(grouped: UInt64($0.devices))",
                HTML(
                    $0.firstYear == $0.lastYear
                        ? "\($0.firstYear)" : "\($0.firstYear)–\($0.lastYear)"),
                .thousandth($0.wattHours),
            ]
        }
        let official: [HTML] =
            report.certificates.map {
                tr(
                    "Redeemed from {run}, which {registry} numbers from {number}.",
                    [
                        "run": $0.run, "registry": HTML(user: $0.registry),
                        "number": HTML(user: "\($0.block) \($0.number)"),
                    ])
            }
            + irecs.map { HTML($0.redemptionSentence) }
        let title: HTML =
            report.contribution > 0
            ? tr("Certificates redeemed, with contributions") : tr("Certificates redeemed")
        return .card(
            title,
            note: tr(
                """
                These are D-RECs of 1 kWh, not I-RECs, unless a registry’s number is given. The \
                auditor’s pack lists every serial number.
                """
            ), actions: Basis.proved.badge,
            .table(
                title,
                [
                    .text(tr("Pool")), .text(tr("Grade")), .number(tr("Devices")),
                    .number(tr("Commissioned")),
                    .number("kWh"),
                ], rows, showsCaption: false) + ClaimFigures.list(official))
    }

    private var inspected: HTML {
        let paragraphs: [HTML] = inspections.paragraphs.map { number, text in
            .paragraph(
                HTML(text),
                number.map { .link("/inspections/\($0.urlText)", tr("Read the findings")) } ?? "")
        }
        return .card(
            tr("Random inspections"), note: tr("As of today. They are not in the auditor’s pack."),
            "\(paragraphs)")
    }

    private var criteria: HTML {
        let policy: ClaimPolicy = report.policy
        let shared: [HTML] = policy.markets.filter {
            !Set($0).isDisjoint(with: report.markets.flatMap(\.countries))
        }.map {
            tr(
                "One market: {countries}",
                ["countries": Language.current.list($0.map(Language.current.country))])
        }
        let checked: [HTML?] = [
            tr("Each certificate was redeemed once, for this beneficiary and period"),
            report.currentAt.map {
                tr(
                    "At block {block} this was the only current claim on these certificates",
                    ["block": $0])
            },
            tr("Generated in the market and period of consumption"),
            policy.daysBefore + policy.daysAfter == 0
                ? nil
                : tr(
                    "Days allowed before the period: {before}; after it: {after}",
                    ["before": policy.daysBefore, "after": policy.daysAfter]),
            policy.maxPlantYears.map {
                tr(
                    "Devices are at most {count} year old",
                    plural: "Devices are at most {count} years old", count: $0)
            },
            policy.offGrid ? nil : tr("Devices are registered as grid-connected"),
            policy.derived ? nil : tr("No energy is derived from payments"),
            policy.minGrade.map { HTML($0.grade.asMinimum) },
            policy.unregistered ? nil : tr("A registry has issued each certificate"),
        ]
        var unchecked: [HTML] = [
            tr("The consumption and the emission factors"),
            tr("That the devices’ hosts waived their own right to the energy"),
            tr("Who approved the devices, and whether they or their owners are suspended"),
            tr("Deliverability: whether the grid can carry the energy to the sites"),
            tr("Whether RE100, CDP or the GHG Protocol accept these certificates"),
        ]
        if report.currentAt == nil {
            unchecked.append(tr("Whether another report counts the same redemptions"))
        }
        let cards: [HTML] = [
            .card(tr("What was checked"), ClaimFigures.list(checked.compactMap(\.self) + shared)),
            .card(tr("What was not checked"), ClaimFigures.list(unchecked)),
        ]
        return "<div class=\"cols\">\(cards)</div>"
    }

    private var footer: HTML {
        .note(
            tr(
                "As of block {block}, {time} (UTC). Policy: “{policy}”. Claim: {claim}.",
                [
                    "block": report.firstBlock, "time": Timestamp(report.asOf),
                    "policy": report.policy.label, "claim": HTML.code(report.claim),
                ]),
            tr(
                "To recompute every figure offline, run {command} on the auditor’s pack.",
                ["command": HTML.code("drec verify")]), tr("Network") + " " + .code(report.network))
    }
}
