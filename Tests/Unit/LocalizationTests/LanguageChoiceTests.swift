import Localization
import Testing

@Suite("Choosing a language")
struct LanguageChoiceTests {
    @Test(
        "The browser's best available language is chosen",
        arguments: [
            ("fr-SN,fr;q=0.9,en;q=0.8", "fr"), ("sw, en;q=0.5, ES-419 ; Q=0.7", "es"),
            ("en-GB,fr", "en"), ("fr;q=0", "en"), ("fry", "en"), ("*", "en"), (";,;q=,", "en"),
        ])
    func browser(field: String, code: String) {
        let choice = LanguageChoice(query: nil, cookies: [], acceptLanguage: field)
        #expect(choice.language.code == code)
        #expect(choice.cookie == nil)
    }

    @Test("The switch overrides the cookie, is remembered, and preserves the query")
    func switching() {
        let choice = LanguageChoice(
            query: "q=a%20b&lang=es", cookies: ["lang=fr"], acceptLanguage: "en")
        #expect(choice.language.code == "es")
        #expect(choice.cookie?.hasPrefix("lang=es; ") == true)
        #expect(choice.url(for: .english) == "?q=a%20b&lang=en")
    }

    @Test("The cookie overrides the browser, and an unknown language changes nothing")
    func cookie() {
        let choice = LanguageChoice(
            query: "lang=xx", cookies: ["a=1; lang=fr; slang=es"], acceptLanguage: "es")
        #expect(choice.language.code == "fr")
        #expect(choice.cookie == nil)
    }
}
