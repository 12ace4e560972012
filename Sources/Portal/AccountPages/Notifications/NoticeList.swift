import Localization
package import Markup
import PortalCore
import PortalKit
import Primitives

/// Shows notices, as a page or as the overview's excerpt.
package struct NoticeList: Sendable {
    let notices: [Notice]
    /// The account that the user acts for.
    let current: AccountID

    func page(_ links: PageLinks, actions: HTML) -> PortalPage {
        let days: UInt64 = PortalStore.noticeSeconds / Timestamp.secondsPerDay
        let empty: HTML = .note(tr("Nothing yet. Transfers, requests and decisions appear here."))
        return PortalPage(
            Phrase("Notifications"), menu: .notifications, actions: actions,
            body: .card(
                tr("The last {days} days", ["days": days]),
                (notices.isEmpty ? empty : feed) + links.html))
    }

    package var card: HTML {
        guard !notices.isEmpty else { return .empty }
        return .card(
            tr("Since your last visit"),
            actions: .link(.notifications, tr("All notifications")), feed)
    }

    private var feed: HTML {
        .tasks(
            notices.map { notice in
                let isBad: Bool = notice.kind.isBadNews
                var action: HTML = .linkButton(notice.path, tr("View"))
                if let client = notice.client, client != current {
                    action = .button(
                        tr("View"), .switchAccount,
                        ["account": "\(client)", "to": notice.path.text])
                }
                return .task(
                    isBad ? .warning : notice.kind.rule.topic.icon, isBad ? .bad : .neutral,
                    HTML(notice.title), .ago(notice.time), action: action)
            })
    }
}

extension NoticeTopic {
    fileprivate var icon: Icon {
        switch self {
        case .security: .people
        case .trading: .transfer
        case .readings: .chart
        case .issuance: .sun
        case .oversight: .scales
        case .administration: .sliders
        }
    }
}
