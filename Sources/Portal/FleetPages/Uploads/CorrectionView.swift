import Client
import Localization
import Markup
import PortalImports
import PortalKit
import Primitives

/// Recorded readings beside the rows that would replace them.
struct CorrectionView {
    let model: UploadReviewModel
    let found: ReadingsFindings.Corrections
    let lostWattHours: UInt64

    var html: HTML {
        guard found.count > 0 else { return .empty }
        let table = HTML.table(
            tr("Largest changes first"),
            [
                .text(tr("Device and period")), .number(tr("Before, kWh")),
                .number(tr("After, kWh")), .number(tr("Difference")),
            ],
            found.shown.map {
                cells(
                    .cell(HTML(user: $0.device), detail: .window($0.start, $0.end)), $0.before,
                    $0.after)
            },
            total: cells(tr("Total"), found.before, found.after))
        let warning: HTML =
            found.before == 0
            ? .empty
            : .notice(
                tr(
                    """
                    The D-RECs of the old readings are withdrawn, and new ones are issued. You \
                    can also <a>keep the recorded readings</a>.
                    """,
                    link: model.choices.url(model.job.url)), .waiting)
        let loss: HTML = tr(
            "{energy} kWh of other readings share these D-RECs, and are lost with them.",
            ["energy": PhraseValue.number(lostWattHours.thousandth)])
        return .card(
            tr("What this correction changes"), note: .abridged(found.shown.count, of: found.count),
            actions: .link(model.download(.changes), tr("Download all")),
            warning + (lostWattHours > 0 ? .paragraph(loss) : .empty) + table)
    }

    private func cells(_ name: HTML, _ before: UInt64, _ after: UInt64?) -> [HTML] {
        let old: HTML = "\(decimal: before.thousandth)"
        guard let after else { return [name, old, "–", "–"] }
        let sign = after == before ? "" : after > before ? "+" : "−"
        let difference = max(before, after) - min(before, after)
        return [
            name, old, "\(decimal: after.thousandth)", "\(sign)\(decimal: difference.thousandth)",
        ]
    }
}
