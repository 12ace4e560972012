import Foundation

/// The language of one request: by `?lang=`, else by cookie, else by the browser's preferences.
package struct LanguageChoice: Sendable {
    /// The name of the query parameter and of the cookie.
    package static let parameter = "lang"
    /// The request fields on which a page's language depends, for `Vary`.
    package static let vary = "Accept-Language, Cookie"
    private static let cookieSeconds = 365 * 86_400

    @TaskLocal package static var current = LanguageChoice(.english)

    package let language: Language
    /// The value of `Set-Cookie` if this request switched the language.
    package private(set) var cookie: String?
    /// The path that a switch leads to; empty for the current page.
    package var path = ""
    /// The rest of the query, which a switch must preserve.
    private var query: [Substring] = []

    package init(_ language: Language) { self.language = language }

    /// - Parameter cookies: the values of the request's `Cookie` fields.
    package init(query: String?, cookies: [String], acceptLanguage: String?) {
        let prefix = LanguageChoice.parameter + "="
        func named(in pairs: [Substring]) -> Language? {
            pairs.last { $0.hasPrefix(prefix) }
                .flatMap { Language(code: $0.dropFirst(prefix.count)) }
        }
        let pairs = (query ?? "").split(separator: "&")
        let switched = named(in: pairs)
        language =
            switched ?? named(in: cookies.flatMap { $0.split { $0 == ";" || $0 == " " } })
            ?? LanguageChoice.preferred(in: acceptLanguage ?? "")
        self.query = pairs.filter { !$0.hasPrefix(prefix) }
        cookie = switched.map {
            "\(prefix)\($0.code); Path=/; SameSite=Lax; Max-Age=\(LanguageChoice.cookieSeconds)"
        }
    }

    /// The relative URL of the same page in another language.
    package func url(for other: Language) -> String {
        path + "?" + (query + ["\(LanguageChoice.parameter)=\(other.code)"]).joined(separator: "&")
    }

    /// Runs `body` with this as the current choice and language.
    package func apply<Value>(
        isolation: isolated (any Actor)? = #isolation, _ body: () async throws -> Value
    ) async rethrows -> Value {
        try await LanguageChoice.$current.withValue(self) {
            try await Language.$current.withValue(language, operation: body)
        }
    }

    /// The available language with the highest weight (RFC 9110, 12.5.4); the first of equal ones.
    private static func preferred(in field: String) -> Language {
        var best = (language: Language.english, weight: 0.0)
        for item in field.lowercased().filter({ !$0.isWhitespace }).split(separator: ",") {
            let parts = item.split(separator: ";")
            let weight =
                parts.first { $0.hasPrefix("q=") }.map { Double($0.dropFirst(2)) ?? 0 } ?? 1
            if weight > best.weight, let language = parts.first.flatMap({ Language(code: $0) }) {
                best = (language, weight)
            }
        }
        return best.language
    }
}
