package import Localization
package import Markup
package import PortalCore

/// The components that take a URL, for the portal's own pages.
extension HTML {
    package static func link(_ url: PortalURL, _ text: HTML) -> HTML { link(url.text, text) }

    package static func linkButton(
        _ url: PortalURL, _ label: HTML, icon: Icon? = nil, isPrimary: Bool = false
    ) -> HTML {
        linkButton(url.text, label, icon: icon, isPrimary: isPrimary)
    }

    package static func button(
        _ label: HTML, _ action: PortalURL, _ fields: KeyValuePairs<String, String> = [:],
        isMain: Bool = false, isGrave: Bool = false
    ) -> HTML {
        button(label, action.text, fields, isMain: isMain, isGrave: isGrave)
    }

    package static func form(
        _ action: PortalURL, _ button: HTML, files: Bool = false, isQuestion: Bool = false,
        isGrave: Bool = false, isPrimary: Bool = true, _ fields: HTML
    ) -> HTML {
        form(
            action.text, button, files: files, isQuestion: isQuestion, isGrave: isGrave,
            isPrimary: isPrimary, fields)
    }

    package static func filterBar(
        _ url: PortalURL, _ fields: [FormField], kept: HTML = .empty, export: String? = nil,
        exportsMore: Bool = false
    ) -> HTML {
        filterBar(url.text, fields, kept: kept, export: export, exportsMore: exportsMore)
    }
}

extension HTML.StringInterpolation {
    package mutating func appendInterpolation(_ url: PortalURL) { appendInterpolation(url.text) }
}

/// A translated sentence whose `<a>` leads to a page of the portal.
package func tr(
    _ pattern: StaticString, _ arguments: KeyValuePairs<String, any SentenceArgument> = [:],
    link: PortalURL
) -> HTML {
    tr(pattern, arguments, link: link.text)
}

/// The same for a sentence whose form depends on a number.
package func tr(
    _ singular: StaticString, plural: StaticString, count: some BinaryInteger,
    _ arguments: KeyValuePairs<String, any SentenceArgument> = [:], link: PortalURL
) -> HTML {
    tr(singular, plural: plural, count: count, arguments, link: link.text)
}
