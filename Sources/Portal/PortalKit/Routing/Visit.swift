import Client
package import FormData
import HTTPTypes
package import PortalCore
package import Primitives
import Workflows

/// A request of a logged-in user.
package struct Visit: Sendable {
    let pages: PageContext
    package let visitor: Visitor
    /// The session's cookie.
    package let cookie: String
    /// The query, or the form that was sent.
    package var values: FormValues = FormValues()
    /// The path's `{id}`, as it was typed.
    package let id: String

    /// The values, with the notice of the form that has led here.
    package var form: FormState {
        FormState(values: values, notice: pages.answers.takeNotice(values, for: visitor))
    }

    /// The id as the number of a document.
    package var number: LogIndex {
        get throws {
            guard let number = UInt64(decimal: id), number < Int64.max else {
                throw UnreadableDocument(.unknown)
            }
            return LogIndex(number)
        }
    }

    /// Gives the result of a form a URL of its own. A form with problems stays the direct response.
    package func reloadable(_ answer: PortalAnswer, at url: PortalURL) -> PortalAnswer {
        guard case .page(let page, nil, nil) = answer, page.status == .ok, page.refresh == nil
        else { return answer }
        return .redirect(pages.answers.keep(page, at: url, for: visitor))
    }
}
