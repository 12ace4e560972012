import FormData
import LedgerSchema
import Localization
import Markup
import Primitives
import Workflows

/// The texts of a project page as its editor showed them.
///
/// The form sends every field. Only those that its user has edited may count, or it would undo what
/// a colleague has changed since it was opened.
struct ShownPage {
    private static let name: String = "shown"
    /// A price means nothing without its currency, so these count together.
    private static let priceFields: [RequestField] = [.price, .irecPrice, .currency]

    private let marks: Set<String>

    init(_ page: ProjectPresentation) { marks = Set(page.texts.map(Self.mark)) }
    init(sentIn values: FormValues) { marks = Set(values.all(Self.name)) }

    var html: HTML { "\(marks.sorted().map { HTML.hidden(Self.name, $0) })" }

    func removingUnedited(from values: FormValues) -> FormValues {
        var unedited: [RequestField] = RequestField.allCases.filter { field in
            values.text(of: field).map { shows($0, in: field) } ?? true
        }
        if !Self.priceFields.allSatisfy(unedited.contains) {
            unedited.removeAll(where: Self.priceFields.contains)
        }
        var edited: FormValues = values
        for field in unedited where values.text(of: field) != nil {
            edited.set([], as: field.rawValue)
        }
        return edited
    }

    /// The problems of edited fields to which a colleague has given yet another text.
    func conflicts(of edited: FormValues, with current: ProjectPresentation) -> [String: String] {
        var problems: [String: String] = [:]
        for (field, text) in current.texts where !marks.isEmpty && !shows(text, in: field) {
            guard let own = edited.text(of: field), Self.mark(field, own) != Self.mark(field, text)
            else { continue }
            problems[field.rawValue] =
                Phrase(
                    "A colleague has just changed this to “{text}”. Publish again to replace it.",
                    ["text": PhraseValue.user(text)]
                ).localized
        }
        return problems
    }

    private func shows(_ text: String, in field: RequestField) -> Bool {
        marks.contains(Self.mark(field, text))
    }

    /// Browsers send line breaks and the boxes of the goals in their own way.
    private static func mark(_ field: RequestField, _ text: String) -> String {
        let plain: String =
            field == .goals
            ? text.split { !$0.isNumber }.sorted().joined(separator: ",")
            : text.replacing("\r\n", with: "\n")
        return "\(field.rawValue)-\(Digest.sha256(Array(plain.utf8)).hex.prefix(16))"
    }
}
