import CPageFiles
import Claims
import Foundation
import Localization
import Markup
import Primitives

/// The page that checks proof files and reports in the reader's browser.
///
/// It is one document with its style and its script inside, and asks nobody but the node that it
/// came from, so a copy that was saved to disk checks files without any node. It is the same bytes
/// for every network and moment, and only its texts differ between languages.
enum VerifierPage {
    static let path = "/verify"

    static let title = Phrase("Verify a proof")

    /// The document. It has nothing of the request, since it is cached.
    static func bytes(in language: Language) -> [UInt8] {
        let (head, body) = LanguageChoice.$current.withValue(LanguageChoice(language)) {
            Language.$current.withValue(language) { (self.head, self.body) }
        }
        var document = head.bytes
        document += Array("\n<meta http-equiv=\"Content-Security-Policy\" content=\"".utf8)
        document += Array(policy.joined(separator: "; ").utf8)
        document += Array("\">\n<style>".utf8) + style
        document += Array("</style>\n</head>\n<body>\n".utf8) + body.bytes
        document += ScriptCatalogue(language, patterns: patterns).element
        document += statementRules
        document += ReportFormat.allCases.flatMap(template)
        document += Array("<script type=\"module\">".utf8) + script
        return document + Array("</script>\n</body>\n</html>\n".utf8)
    }

    /// Only the style and the script that are in it, by their hashes, and nobody but this node.
    static let contentSecurityPolicy =
        (policy + ["frame-ancestors 'none'"]).joined(separator: "; ")

    private static let policy = [
        "default-src 'none'", "script-src '\(source(script))'", "style-src '\(source(style))'",
        "connect-src 'self'", "img-src data:", "form-action 'self'", "base-uri 'none'",
        "require-trusted-types-for 'script'", "trusted-types 'none'",
    ]

    private static var head: HTML {
        """
        <!DOCTYPE html>
        <html lang="\(Language.current.code)" dir="ltr">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>\(title) – D-REC</title>
        <link rel="icon" href="data:,">
        """
    }

    private static let patterns = ScriptCatalogue.patterns(in: script)

    /// A data block in base64, so that saving the page cannot change a byte of the template.
    private static func template(of format: ReportFormat) -> [UInt8] {
        let text = Data(ReportTemplate.bytes(of: format)).base64EncodedString()
        let id = "report-template-\(format.rawValue)"
        return Array("<script type=\"text/plain\" id=\"\(id)\">\(text)</script>\n".utf8)
    }

    private static let statementRules: [UInt8] =
        Array(#"<script type="application/json" id="statement-rules">"#.utf8)
        + StatementRules.bytes.replacing("<".utf8, with: #"\u003c"#.utf8) + "</script>\n".utf8

    private static let style: [UInt8] =
        Stylesheet.bytes + String(cString: drec_verifier_style()).utf8

    private static let script: [UInt8] = joined(
        (0..<drec_verifier_module_count()).map { String(cString: drec_verifier_module($0)) })

    /// A source of the policy: the hash of what may run or apply.
    private static func source(_ content: [UInt8]) -> String {
        "sha256-" + Data(Digest.sha256(content).bytes).base64EncodedString()
    }

    /// Modules as one: a module inside of a document can import from nowhere, so what they import
    /// from one another stands before them, under the same name.
    private static func joined(_ modules: [String]) -> [UInt8] {
        var script = "\n"
        for module in modules {
            var isImport = false
            for line in module.split(separator: "\n", omittingEmptySubsequences: false) {
                if line.hasPrefix("import ") { isImport = true }
                if !isImport {
                    script += line.hasPrefix("export ") ? line.dropFirst(7) : line
                    script += "\n"
                }
                if line.hasSuffix(";") { isImport = false }
            }
        }
        return Array(script.utf8)
    }
}
