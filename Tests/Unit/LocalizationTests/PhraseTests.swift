import Foundation
import Markup
import PageText
import Primitives
import Testing

@testable import Localization

@Suite("Phrases")
struct PhraseTests {
    private static let moment = Timestamp(1_797_601_500)

    @Test(
        "Numbers, days, countries and lists follow the language",
        arguments: [
            ("en", "-1,234,567.05; 18 Dec 2026; December 2026; Germany, Kenya and ZZQ"),
            ("fr", "-1 234 567,05; 18 déc. 2026; décembre 2026; Allemagne, Kenya et ZZQ"),
            ("es", "-1 234 567,05; 18 dic 2026; diciembre de 2026; Alemania, Kenia y ZZQ"),
        ])
    func formats(code: String, expected: String) throws {
        let phrase = Phrase(
            "{number}; {day}; {month}; {countries}",
            [
                "number": PhraseValue.number("-1234567.05"), "day": CivilDay(Self.moment),
                "month": CivilMonth(Self.moment),
                "countries": PhraseValue.list(["DEU", "KEN", "ZZQ"].map(PhraseValue.country)),
            ])
        let text = phrase.text(in: try #require(Language(code: code)))
        #expect(text.replacing("\u{202F}", with: " ") == expected)
        #expect(phrase.description.hasPrefix("-1234567.05; 2026-12-18; "))
    }

    @Test(arguments: [
        ("Sol S.L.", "To Sol S.L. Done."), ("Sol", "To Sol. Done."), ("5.", "To 5.. Done."),
        ("..", "To ... Done."), ("", "To . Done."),
    ])
    func `an abbreviation's full stop also ends the sentence`(name: String, expected: String) {
        let phrase: Phrase = .init("To <b>{name}</b>. Done.", ["name": PhraseValue.user(name)])
        #expect(phrase.description == expected)
        let html: String = .init(decoding: HTML(phrase).bytes, as: UTF8.self)
        #expect(html.replacing(/<[^>]*>/, with: "") == expected)
    }

    @Test(arguments: [
        ("en", "2026-07-01 13:45:07 UTC"), ("fr", "1er juil. 2026, 13:45:07 UTC"),
        ("es", "1 jul 2026, 13:45:07 UTC"),
    ])
    func `exact times follow the language`(code: String, expected: String) throws {
        let language: Language = try #require(Language(code: code))
        #expect(language.exactTime(Timestamp(1_782_913_507)) == expected)
    }

    @Test(
        "Zero is singular in French only",
        arguments: [
            ("en", 0, true), ("en", 1, false), ("fr", 0, false), ("fr", 2, true), ("es", 0, true),
            ("es", 1, false),
        ])
    func plurals(code: String, count: Int, isPlural: Bool) throws {
        let phrase = Phrase(
            "Enter at most {count} decimal place.",
            plural: "Enter at most {count} decimal places.", count: count)
        let text = phrase.text(in: try #require(Language(code: code)))
        #expect(text.hasSuffix("s.") == isPlural)
        #expect(text.hasPrefix("Enter") == (code == "en"))
    }

    @Test("A stored phrase opens, in English if its pattern is no longer in use")
    func stored() throws {
        let json = """
            {"pattern":"{who} sent {count} old row.","plural":"{who} sent {count} old rows.",
            "arguments":{"count":{"number":{"_0":"12"}},"who":{"user":{"_0":"Amina"}}}}
            """
        let phrase = try JSONDecoder().decode(Phrase.self, from: Data(json.utf8))
        #expect(phrase.text(in: try #require(Language(code: "fr"))) == "Amina sent 12 old rows.")
    }

    @Test("Only a pattern's link and bold tags become markup, and arguments never do")
    func escaping() {
        let html = tr(
            "<i><a>{name}</a> <b>{other}</b>",
            ["name": PhraseValue.user("<b>{other}"), "other": "&"], link: "/?a=\"")
        #expect(
            String(decoding: html.bytes, as: UTF8.self) == """
                &lt;i&gt;<a href="/?a=&quot;"><bdi>&lt;b&gt;{other}</bdi></a> <strong>&amp;</strong>
                """)
    }

    @Test("The pseudo-language reveals English in text, labels and arguments, and lost arguments")
    func pseudo() {
        let html: HTML = Language.$current.withValue(.pseudo) {
            """
            <p title="hint">\(tr("It is {state} for {lost}.", ["state": "frozen"])) 5 kWh A17 \
            \(user: "Amina") plain</p>
            """
        }
        #expect(PageText(html.bytes).untranslated() == ["hint", "frozen", "{lost}", "plain"])
    }

    @Test("A PO file is read as editors save it", arguments: ["\n", "\r\n"])
    func file(lineEnd: String) {
        let text = #"""
            # A "comment"
            msgctxt "verb"
            msgid "Issue"
            msgstr ""
            "Émettre "
            "\"ici\""

            msgid "row"
            msgid_plural "rows"
            msgstr[0] "ligne"
            msgstr[1] "lignes"
            msgid "new"
            msgstr ""
            #~ msgid "old"
            #~ msgstr "vieux"
            """#
        #expect(
            TranslationFile(text.replacing("\n", with: lineEnd)).forms == [
                .init(pattern: "Issue", context: "verb"): ["Émettre \"ici\""],
                .init(pattern: "row", context: nil): ["ligne", "lignes"],
            ])
    }

    @Test("Every language has its file, with a text for each plural form")
    func builtIn() throws {
        for language in Language.all where language != .english {
            let forms = language.translations(of: "Enter at most {count} decimal place.")
            #expect(Set((0...200).map(language.pluralForm)) == Set(forms.indices))
        }
    }
}
