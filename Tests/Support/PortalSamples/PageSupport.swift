import Localization
import Markup
import PageText
import Testing

@testable import PortalKit

extension PortalPage {
    /// The visible text from the heading on.
    var text: String {
        PageText((HTML.title(heading, subtitle: subtitle, actions: actions) + body).bytes).text
    }

    var markup: String { String(decoding: (actions + body).bytes, as: UTF8.self) }
}

/// Renders a page in the pseudo-language, and fails if any English is left.
///
/// - Parameter data: users' texts that appear where HTML allows no `bdi`, such as in an option.
func expectTranslated(
    except data: [String] = [], sourceLocation: SourceLocation = #_sourceLocation,
    _ render: () throws -> PortalPage
) rethrows {
    let bytes = try Language.$current.withValue(.pseudo) { try render().document(for: nil).bytes }
    #expect(PageText(bytes).untranslated(except: data) == [], sourceLocation: sourceLocation)
}
