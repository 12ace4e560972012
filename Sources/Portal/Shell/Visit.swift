import Client
import HTTPTypes
import Primitives
import Workflows

/// A request of a logged-in user.
struct Visit: Sendable {
    let pages: PageContext
    let visitor: Visitor
    /// The session's cookie.
    let cookie: String
    /// The query, or the form that was sent.
    var values: FormValues = FormValues()
    /// The path's `{id}`, as it was typed.
    let id: String

    /// The values, with the notice of the form that has led here.
    var form: FormState {
        FormState(values: values, notice: pages.answers.takeNotice(values, for: visitor))
    }

    /// The id as the number of a document.
    var number: LogIndex {
        get throws {
            guard let number = UInt64(decimal: id), number < Int64.max else {
                throw UnreadableDocument(.unknown)
            }
            return LogIndex(number)
        }
    }

    /// Gives the result of a form a URL of its own. A form with problems stays the direct response.
    func reloadable(_ answer: PortalAnswer, at url: PortalURL) -> PortalAnswer {
        guard case .page(let page, nil, nil) = answer, page.status == .ok, page.refresh == nil
        else { return answer }
        return .redirect(pages.answers.keep(page, at: url, for: visitor))
    }
}
