import Client
import HTTPTypes
import Localization
import Markup
import PortalCore

/// The page that stands in for a slow page or form until its result is there.
struct ProgressView {
    let request: LongRequest

    /// - Parameter refresh: 0 for the first one, which a reload would send as a form again.
    func page(refresh: Int) -> PortalPage {
        let title: Phrase = Phrase("Working on your request")
        let amount: HTML? = request.progress.stage.map {
            " max=\"\($0.total)\" value=\"\($0.done)\""
        }
        let bar: HTML = "<progress\(amount ?? .empty) aria-label=\"\(HTML(title))\"></progress>"
        let time: HTML = tr(
            "It has run for {count} second.", plural: "It has run for {count} seconds.",
            count: max(1, request.seconds))
        let advice: HTML = tr("The result will appear here. The work continues if you leave.")
        var page: PortalPage = PortalPage(
            title, body: .narrow(.paragraph(bar), .paragraph(time, advice)))
        page.status = .accepted
        page.refresh = refresh
        page.refreshTarget = .progress(request.id)
        return page
    }

    /// A browser saves a file without leaving its page, which would show the progress for ever.
    static func download(at url: PortalURL) -> PortalPage {
        let text: HTML = tr("If the download does not start, <a>save the file</a>.", link: url)
        var page: PortalPage = PortalPage(
            Phrase("Your file is ready"), body: .narrow(.paragraph(text)))
        page.refresh = 0
        page.refreshTarget = url
        return page
    }

    static var unknown: PortalPage {
        let text: HTML = tr(
            """
            It has expired, or the portal was restarted. If you sent a form, check your \
            <a>activity</a> before you send it again.
            """, link: .activity)
        return .problem(Phrase("This result is no longer available"), text, .notFound)
    }
}
