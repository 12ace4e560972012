/// Parts of forms. Everything works without a script; what is wrong stands beside its field.
extension HTML {
    /// One field: its label, a hint below it, and what is wrong with it.
    package struct FormField: Sendable {
        /// How a field is filled in.
        package enum Control: Sendable {
            /// An input's type: `text`, `number`, `date`, `password`, `file`.
            case input(HTML)
            /// Values and their names.
            case choice([(value: String, name: String)])
            case paragraphs(rows: Int)
            /// Sends `yes` first if it is ticked, and always `no`.
            case check
            case files(accept: String)
        }

        package let name: String
        package let label: HTML
        package var control = Control.input("text")
        package var value = ""
        package var hint = HTML.empty
        package var problem: String?
        package var isRequired = true
        /// What browsers and password managers fill in.
        package var completion = "off"
        /// Tells fields of one name apart where a page has several forms.
        package var form = ""
        /// Values that a text is likely to have.
        package var suggestions: [String] = []
        /// Whether the choices are users' names, which a browser must not translate.
        package var hasUserChoices: Bool = false

        package init(
            _ name: String, _ label: HTML, _ control: Control = .input("text"), value: String = "",
            hint: HTML = .empty, problem: String? = nil, isRequired: Bool = true,
            completion: String = "off", suggestions: [String] = []
        ) {
            self.name = name
            self.label = label
            self.control = control
            self.value = value
            self.hint = hint
            self.problem = problem
            self.isRequired = isRequired
            self.completion = completion
            self.suggestions = suggestions
        }
    }

    package static func field(_ field: FormField) -> HTML {
        let id = "f-\(field.form)\(field.name)"
        let required: HTML = field.isRequired ? " required" : .empty
        let isWrong = field.problem != nil
        let notes = (field.hint.isEmpty ? [] : ["\(id)-hint"]) + (isWrong ? ["\(id)-problem"] : [])
        let described: HTML =
            notes.isEmpty ? .empty : " aria-describedby=\"\(notes.joined(separator: " "))\""
        // Browsers go to the first one that is wrong, also where it is far down the page.
        let wrong: HTML = isWrong ? " aria-invalid=\"true\" autofocus" : .empty
        var control: HTML = control(of: field, id: id, "\(required)\(described)\(wrong)")
        if !field.hint.isEmpty {
            control += "<p class=\"hint\" id=\"\(id)-hint\">\(field.hint)</p>"
        }
        if let problem = field.problem.map(ManualLink.message) {
            control += "<p class=\"problem\" id=\"\(id)-problem\">\(problem)</p>"
        }
        if case .check = field.control { return "<div class=\"field\">\(control)</div>\n" }
        return "<div class=\"field\"><label for=\"\(id)\">\(field.label)</label>\(control)</div>\n"
    }

    private static func control(of field: FormField, id: String, _ marks: HTML) -> HTML {
        let name: HTML = "id=\"\(id)\" name=\"\(field.name)\""
        switch field.control {
        case .input(let type):
            let options: [HTML] = field.suggestions.map { "<option value=\"\($0)\">" }
            let list: HTML = options.isEmpty ? .empty : " list=\"\(id)-list\""
            let input: HTML = """
                <input \(name) type="\(type)" value="\(field.value)" \
                autocomplete="\(field.completion)"\(marks)\(list)>
                """
            return options.isEmpty
                ? input : "\(input)<datalist id=\"\(id)-list\">\(options)</datalist>"
        case .choice(let choices):
            let items: [HTML] = options(
                choices, selected: field.value, areUserText: field.hasUserChoices)
            return "<select \(name)\(marks)>\(items)</select>"
        case .paragraphs(let rows):
            return """
                <textarea \(name) rows="\(rows)" dir="auto" autocomplete="\(field.completion)"\
                \(marks) translate="no">\(HTML(lines: field.value))</textarea>
                """
        case .check:
            return """
                <label class="choice"><input \(name) type="checkbox" value="yes"\(marks)\
                \(field.value == "yes" ? " checked" : "")> \(field.label)</label>\
                \(hidden(field.name, "no"))
                """
        case .files(let accept):
            return "<input \(name) type=\"file\" accept=\"\(accept)\" multiple\(marks)>"
        }
    }

    /// - Parameter form: its name, where a page has several.
    package static func fields(_ fields: [FormField], of form: String? = nil) -> HTML {
        fields.map { field in
            var field = field
            if let form { field.form = form + "-" }
            return HTML.field(field)
        }.joined(by: .empty)
    }

    /// Something that the browser sends along.
    package static func hidden(_ name: String, _ value: String) -> HTML {
        "<input type=\"hidden\" name=\"\(name)\" value=\"\(value)\">\n"
    }

    /// What every form says, such as for whom it was made.
    @TaskLocal package static var everyForm = HTML.empty

    /// A form that is one button; among other text it looks like a link.
    ///
    /// - Parameters:
    ///   - fields: what it sends.
    ///   - isMain: whether it is what people mostly want.
    ///   - isGrave: whether it takes something away.
    package static func button(
        _ label: HTML, _ action: String, _ fields: KeyValuePairs<String, String> = [:],
        isMain: Bool = false, isGrave: Bool = false
    ) -> HTML {
        let style: HTML =
            isMain ? " class=\"button primary\"" : isGrave ? " class=\"grave\"" : .empty
        return """
            <form class="plain" action="\(action)" method="post">
            \(everyForm)\(fields.map { hidden($0.key, $0.value) })\
            <button\(style) type="submit">\(label)</button></form>

            """
    }

    /// - Parameters:
    ///   - files: whether a file is among the fields.
    ///   - isQuestion: whether it changes nothing, so that it may be asked again.
    ///   - isGrave: whether it takes something away.
    package static func form(
        _ action: String, _ button: HTML, files: Bool = false, isQuestion: Bool = false,
        isGrave: Bool = false, isPrimary: Bool = true, _ fields: HTML
    ) -> HTML {
        let type: HTML = files ? " enctype=\"multipart/form-data\"" : .empty
        let style: HTML = isGrave ? " grave" : isPrimary ? " primary" : .empty
        let button: HTML = "<button class=\"button\(style)\" type=\"submit\">\(button)</button>"
        return """
            <form class="fields" action="\(action)" method="\(isQuestion ? "get" : "post")"\(type)>
            \(everyForm)\(fields)<div>\(button)</div>
            </form>

            """
    }
}
