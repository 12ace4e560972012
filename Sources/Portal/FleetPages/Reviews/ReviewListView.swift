import Client
import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// Lists readings that were held for a review.
struct ReviewListView {
    let model: ReviewListModel
    var notice = HTML.empty
    /// A reviewer's other decisions.
    var queue: HTML = .empty

    static func confirmRelease(of held: [V1.Review], by owner: String, _ values: FormValues)
        -> PortalAnswer
    {
        var values = values
        if values.filled("latest") == nil, let latest = held.map(\.entry).max() {
            values.add(latest.urlText, as: "latest")
        }
        let sentence = tr(
            "You release {count} entry of {owner}, whose readings can then become certificates.",
            plural:
                """
                You release {count} entries of {owner}, whose readings can then become certificates.
                """,
            count: held.count, ["owner": HTML(user: owner)])
        return ConfirmationPage.page(
            sentence, values, to: .reviews, tr("Release all"),
            place: .reviews)
    }

    /// A reviewer releases many only for one owner, whose explanation covers them all.
    private var bulkButton: HTML {
        let items = model.reviews.items
        guard model.isReviewer else {
            return items.count(where: \.awaitsIssue) > 1
                ? .button(tr("Issue all released readings"), .reviews, ["do": "mint"])
                : .empty
        }
        guard let owner = model.owner.account, items.count(where: { $0.status == .held }) > 1 else {
            return .empty
        }
        return .button(
            tr("Release all"), .reviews,
            ["do": "release", OwnerFilter.name: "\(owner)"])
    }

    var page: PortalPage {
        let statuses = [ProtoReviewStatus.held, .released, .freed].map { ($0.urlText, $0.label) }
        let status = HTML.FormField(
            "status", tr("Status"), .choice([("all", Phrase("Any status").localized)] + statuses),
            value: model.status?.urlText ?? "all")
        let list = model.reviews
        let title = model.isReviewer ? tr("Readings to review") : tr("Your readings")
        let table = list.table(
            title,
            [
                .text(tr("Device")), .text(tr("Owner")), .text(tr("Period")),
                list.column(.number(tr("Readings")), by: .amount), .number("kWh"),
                list.column(.text(tr("Submitted")), by: .date),
                .text(tr("Status")),
            ],
            list.items.map(row),
            empty: model.status == .held ? tr("Nothing is pending.") : nil)
        let filters = list.filterBar(
            .reviews, model.isReviewer ? [model.owner.field, status] : [status])
        return PortalPage(
            Phrase("Reviews"), menu: .reviews,
            subtitle: model.isReviewer
                ? tr("Everything that awaits your decision.")
                : tr(
                    """
                    Readings far above a device’s expected generation become certificates only \
                    after an independent review.
                    """
                ),
            actions: bulkButton,
            body: notice + model.owner.notice + queue
                + .card(title, note: list.newestFirst, actions: filters, table))
    }

    private func row(_ review: V1.Review) -> [HTML] {
        let summary = model.summaries[review.entry]
        let devices = summary.map { summary in
            summary.deviceCount == 1
                ? HTML(
                    user: model.deviceNames[summary.firstDevice] ?? summary.firstDevice.description)
                : tr("{count} device", plural: "{count} devices", count: summary.deviceCount)
        }
        return [
            .cell(
                .link(review.path, devices ?? tr("Readings")), detail: "#\(review.entry.rawValue)"),
            HTML(user: model.names[review.account]), summary?.period ?? .empty,
            HTML(value: review.readsCount.phraseValue),
            summary.map { "\(decimal: $0.wattHours.thousandth)" } ?? .empty,
            .date(review.submitted), review.badge,
        ]
    }
}

extension V1.Review {
    var path: PortalURL { .review(entry) }

    var isWithdrawn: Bool { status == .freed && reviewer == account }

    var badge: HTML {
        if isWithdrawn { return .status(tr("Withdrawn"), .neutral) }
        if awaitsIssue { return .status(tr("Ready to issue"), .waiting) }
        return .status(
            HTML(status.phrase), status == .held ? .waiting : status == .released ? .good : .bad)
    }
}
