import Claims
import Client
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The list of an account's reports, and the form that starts one.
struct ClaimsView {
    let claims: [(claim: StoredClaim, stage: ClaimService.Stage)]
    let name: String
    /// Whether the operator has loaded emission factors.
    let hasFactors: Bool
    let form: FormState
    let now: Timestamp
    /// The ids of the claims whose reports count energy that is no longer good.
    var outdated: Set<String> = []

    var page: PortalPage {
        let rows: [[HTML]] = claims.map {
            [
                .link($0.path, $0.periodText), HTML(user: $0.record.request.beneficiary),
                outdated.contains($0.id) ? .status(tr("Out of date"), .bad) : $1.badge,
            ]
        }
        let table: HTML = .table(
            tr("Reports"), [.text(tr("Period")), .text(tr("Beneficiary")), .text(tr("Status"))],
            rows, showsCaption: false)
        return PortalPage(
            Phrase("Reports"), menu: .reports,
            subtitle: tr(
                """
                Match your consumption with certificates, and get a report that an auditor can \
                recompute.
                """
            ),
            hasProblems: form.hasProblems,
            body: form.notice + (rows.isEmpty ? .empty : "<section>\(table)</section>")
                + .split(upload, aside: help))
    }

    private var upload: HTML {
        // Most reports are made in the months after their year.
        let year: Int = CivilDay(Timestamp(now.rawValue - 270 * Timestamp.secondsPerDay))
            .year
        let main: [HTML.FormField] = [
            .consumption(isRequired: true),
            .init(
                "beneficiary", tr("Beneficiary"), value: name,
                hint: tr("Public. The company as named in its report.")),
            .init("year", tr("Year of consumption"), .input("number"), value: "\(year)"),
            .policy(ClaimPolicy.builtIn[0]), .factors,
        ]
        let more: [HTML.FormField] = [
            .minimumGrade(),
            .init(
                "from", tr("First day"), .input("date"),
                hint: tr("For a fiscal year or a shorter period."), isRequired: false),
            .init("through", tr("Last day"), .input("date"), isRequired: false),
            .consumptionCountry(nil),
            .init("policyFile", tr("Your own policy"), .files(accept: ".json"), isRequired: false),
            .init(
                "restates", tr("Earlier report"), .files(accept: ".zip,.json"),
                hint: tr(
                    """
                    To restate one that was made elsewhere: its auditor’s pack, or the \
                    claim.json in it.
                    """
                ), isRequired: false), .redeemAgain,
        ]
        return .card(
            tr("New report"),
            note: tr(
                """
                Nothing is redeemed until you confirm. Your consumption never goes on the ledger.
                """),
            .form(
                .reports, tr("See the coverage"), files: true,
                .hidden("do", ClaimOperation.plan.rawValue)
                    + (claims.isEmpty
                        ? .empty
                        : .note(
                            tr(
                                """
                                A file for the same beneficiary and period as an existing report \
                                restates it. The report keeps its other sites.
                                """
                            ))) + form.html(main)
                    + form.folded(tr("Other period, policy or country"), more)))
    }

    private var help: HTML {
        func sample(_ lines: String...) -> HTML {
            .paragraph(lines.map(HTML.code).joined(by: "<br>"))
        }
        let parts: [HTML] = [
            .paragraph(
                tr(
                    """
                    Consumption has a row for each site and hour, month or year. Most exports of \
                    utilities work as they are.
                    """
                )),
            sample("site, country, month, kWh", "Nairobi, KEN, 2025-01, 1200"),
            .paragraph(tr("Emission factors have a row for each country.")),
            sample(
                "country, average_g_per_kwh, residual_g_per_kwh, solar_margin_g_per_kwh, source"),
            .paragraph(tr("Avoided emissions of off-grid devices need a second table.")),
            sample("kind, factor_g_per_kwh, source"),
            .paragraph(
                hasFactors
                    ? tr("Without your own, those of this portal’s operator apply.")
                    : tr("Without them, emissions are shown as unknown.")),
        ]
        return .card(tr("The files"), "\(parts)")
    }
}

extension StoredClaim {
    var periodText: HTML {
        let period: Range<Int> = record.request.period
        return tr(
            "{start} to {end}",
            [
                "start": CivilDay(period.lowerBound.timestamp),
                "end": CivilDay((period.upperBound - 1).timestamp),
            ])
    }

    var subtitle: HTML { "<b>\(user: record.request.beneficiary)</b> · \(periodText)" }
}

extension ClaimService.Stage {
    fileprivate var badge: HTML {
        switch self {
        case .working: .status(tr("Processing"), .waiting)
        case .planned: .status(tr("Awaiting your confirmation"), .waiting)
        case .reported: .status(tr("Report ready"), .good)
        case .interrupted, .failed: .status(tr("Needs attention"), .bad)
        }
    }
}
