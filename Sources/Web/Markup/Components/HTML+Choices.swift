extension HTML {
    /// A group of check boxes that share a name.
    package static func checks(
        _ name: String, _ legend: HTML, _ options: [(value: String, label: String, isOn: Bool)],
        more: HTML = .empty
    ) -> HTML {
        guard !options.isEmpty || !more.isEmpty else { return .empty }
        let boxes: [HTML] = options.map { check(name, $0.value, HTML($0.label), isOn: $0.isOn) }
        return """
            <fieldset><legend>\(legend)</legend><div class="checks">\(boxes)\(more)</div></fieldset>

            """
    }

    package static func check(_ name: String, _ value: String, _ label: HTML, isOn: Bool) -> HTML {
        """
        <label class="choice"><input type="checkbox" name="\(name)" value="\(value)"\
        \(isOn ? " checked" : "")> \(label)</label>

        """
    }

    /// A user's text with its line breaks.
    package static func prose(_ text: String?) -> HTML {
        guard let text, !text.isEmpty else { return .empty }
        return "<p class=\"prose\"><bdi>\(HTML(lines: text))</bdi></p>\n"
    }

    /// Escaping would make line breaks visible, like other control characters.
    init(lines text: String) {
        self = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map {
            HTML(String($0))
        }.joined(by: "\n")
    }
}
