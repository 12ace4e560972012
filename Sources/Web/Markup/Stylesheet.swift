import Primitives

/// The one stylesheet of all pages, joined from the files in `Styles`.
///
/// Text and frames keep a contrast of at least 4.5 : 1 and 3 : 1 with their background (WCAG 2.2
/// AA) in light and dark mode. Colour is never the only sign of anything.
package enum Stylesheet {
    /// Later files override earlier ones.
    package static let bytes = Array(
        [
            PackageResources.base_css, PackageResources.parts_css, PackageResources.graphics_css,
            PackageResources.tables_css, PackageResources.forms_css,
            PackageResources.navigation_css, PackageResources.components_css,
            PackageResources.market_css, PackageResources.phone_css, PackageResources.print_css,
        ].joined())

    /// Its URL, which changes with its content, so that a new page never gets an old style.
    package static let path = "/style.css?v=" + Digest.sha256(bytes).hex.prefix(8)
}
