import LedgerSchema
import Localization
import Markup
import Primitives

/// A field of a list's form: a plain control with its label, and what was asked for.
struct FilterField {
    enum Control {
        case domain(FilterDomain)
        case month
    }

    /// The parameter.
    let name: String
    let optionName: String
    let label: String
    let control: Control
    /// As it was asked for; empty where it was not.
    let text: String

    /// As the list's JSON takes it.
    var value: String {
        if case .domain(let domain) = control { domain.written(text) } else { text }
    }

    /// As the list's verb takes it on the command line.
    var option: String {
        let word =
            switch control {
            case .domain(.choice): FilterField.hyphenated(text)
            case .domain(.name): text.shellWord
            default: value
            }
        return "--\(FilterField.hyphenated(optionName)) \(word)"
    }

    /// Names of JSON as the command line writes them: `offTaker` is `off-taker`.
    private static func hyphenated(_ name: String) -> String {
        name.reduce(into: "") { text, letter in
            text += letter.isUppercase ? "-" + letter.lowercased() : String(letter)
        }
    }

    var html: HTML {
        """
        <div><label for="f-\(name)">\(label)</label>\(input)</div>

        """
    }

    private var input: HTML {
        switch control {
        case .domain(.choice(let choices)): select(choices)
        case .domain(.country):
            """
            <input \(field) maxlength="60" size="12" placeholder="\(Words.country("KEN"))" \
            title="\(tr("A country’s name or its three letters"))" \
            autocomplete="off" spellcheck="false">
            """
        case .domain(.year):
            """
            <input \(field) maxlength="4" size="6" pattern="[0-9]{4}" placeholder="2021" \
            title="\(tr("A year"))" inputmode="numeric" autocomplete="off">
            """
        case .month:
            """
            <input \(field) maxlength="7" size="9" pattern="[0-9]{4}-[0-9]{2}" \
            placeholder="2021-11" title="\(tr("A year and a month"))" autocomplete="off">
            """
        case .domain(.account):
            """
            <input \(field) maxlength="200" size="12" placeholder="\(tr("Name or A17"))" \
            title="\(tr("A participant’s name, or its number such as A17"))" autocomplete="off" \
            spellcheck="false">
            """
        case .domain(.series):
            """
            <input \(field) maxlength="31" size="10" pattern="([Dd][Rr][Ee][Cc])?[0-9]+-[0-9]{4}" \
            placeholder="101-2021" title="\(tr("A pool and a year"))" autocomplete="off">
            """
        case .domain(.name), .domain(.entry):
            "<input \(field) maxlength=\"200\" size=\"20\" autocomplete=\"off\">"
        }
    }

    /// What every line of text has.
    private var field: HTML { "id=\"f-\(name)\" name=\"\(name)\" value=\"\(text)\"" }

    private func select(_ choices: [Choice]) -> HTML {
        let all: HTML = "<option value=\"\">\(tr("Any"))</option>"
        let rest = choices.map { choice -> HTML in
            let name = choice.name ?? ""
            let mark: HTML = name == text ? " selected" : ""
            return "<option value=\"\(name)\"\(mark)>\(choice.label)</option>"
        }
        return "<select id=\"f-\(name)\" name=\"\(name)\">\(all)\(rest)</select>"
    }
}

extension FilterDomain {
    /// The message for a value that cannot be read.
    var advice: Phrase {
        switch self {
        case .account: Phrase("Enter a participant’s full name, or an id such as A17.")
        case .country: Phrase("Enter a country’s name, or its three letters such as KEN.")
        case .year: Phrase("Enter a year from 1970 on, such as 2021.")
        case .series: Phrase("Enter a pool and a year, such as 101-2021.")
        case .entry: Phrase("Enter an entry’s number, such as 12.")
        case .name: Phrase("Enter a shorter name.")
        case .choice: Phrase("Choose one of the listed values.")
        }
    }

    /// What people write, as the list's JSON has it: countries by name too, ids in small letters.
    func written(_ text: String) -> String {
        switch self {
        case .country: Country.named(text)?.code.description ?? text.uppercased()
        case .account: text.uppercased()
        default: text
        }
    }
}

/// A filter that cannot be read.
struct BadFilter: Error {
    let label: HTML
    let text: String
    let advice: Phrase
    /// The list's path.
    let list: String
    /// The list's form, filled in as it was.
    var form = HTML.empty
}

/// A parameter that a list does not have.
struct UnknownFilter: Error {
    let name: String
    /// The list's path.
    let list: String
}
