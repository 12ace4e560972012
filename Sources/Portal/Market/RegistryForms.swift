import Markup
import Primitives

/// What a registrar fills in, for some EACs; ``RegistryAnswer`` reads it.
struct RegistryForms {
    let range: DRECRange
    let values: FormValues
    let problems: [String: String]

    /// What the registry answered.
    var issue: HTML {
        """
        \(form(
            "issued", "They are issued",
            [
                which("From the first one on."),
                .init("first", "The registry’s number of the first", hint: "The others follow."),
                .init(
                    "block", "Block of numbers",
                    hint: "Where its numbers are unique within a block only.", isRequired: false),
                .init("day", "Issued on", .input("date")), document,
            ] + confirmation))\
        \(HTML.folded(
            "The registry refused", isOpen: values["do"] == "refused",
            """
            <p>Their owner can sell or use them as other certificates then.</p>
            \(form("refused", "None are issued", [which("From the first one on.")]))
            """))
        """
    }

    /// That the registry has retired them, too.
    var retirement: HTML {
        form(
            "retired", "They are retired",
            [
                which("Those that the registry has retired."),
                .init("id", "The registry’s id of it", hint: "Such as R-77."),
                .init("day", "On which day", .input("date")), document,
            ])
    }

    /// Shown only after the numbers were doubted.
    private var confirmation: [HTML.FormField] {
        guard problems["accept"] != nil else { return [] }
        return [
            .init(
                "accept", "Are they different certificates?",
                .choice([("no", "No, let me correct it"), ("yes", "Yes, record them")]),
                hint: "Choose the document again, too.")
        ]
    }

    private func which(_ hint: HTML) -> HTML.FormField {
        .init("which", "Which certificates", value: range.shortName, hint: hint)
    }

    private let document = HTML.FormField(
        "file", "The registry’s document", .input("file"),
        hint: "Its hash is published, so that the document can be verified later.")

    private func form(_ deed: String, _ button: HTML, _ fields: [HTML.FormField]) -> HTML {
        let all = values["do"] == deed ? values.filling(fields, problems) : fields
        return HTML.form(
            "\(RegistrarPage.place)/\(range.shortName)", button, files: true,
            PortalRoutes.number + HTML.hidden("do", deed) + HTML.fields(all, of: deed))
    }
}
