import ArgumentParser

/// An option or argument that the catalogue describes.
struct DescribedOption {
    enum Form { case optional, required, positional, number }

    /// As in JSON: `offTaker` is `--off-taker`.
    let name: String
    let help: String
    var form = Form.optional

    /// As it is typed, without the hyphens before it.
    var word: String { DescribedOption.word(for: name) }

    /// Fields whose names in JSON differ from the same option of other commands.
    private static let words: [String: String] = [
        "kilowattHours": "quantity", "units": "quantity", "least": "minimum-units",
        "firstDay": "from", "lastDay": "through", "day": "on", "since": "commissioned-from",
        "deviceKind": "device-type", "goal": "goals", "grid": "on-grid", "page": "project",
        "forward": "future-energy", "spot": "issued-energy", "files": "file",
    ]

    static func word(for name: String) -> String { words[name] ?? Choice.hyphenated(name) }

    /// A usage error that names it.
    func error(_ text: String, isNot wanted: String) -> ValidationError {
        let shown = form == .positional ? "<\(word)>" : "--\(word)"
        return ValidationError("\(shown): “\(text.prefix(80))” is not \(wanted)")
    }
}

/// A command with such options.
protocol DescribedCommand: AsyncParsableCommand, SendableMetatype {
    static var described: [DescribedOption] { get }
}

/// What was typed for a command's described options.
///
/// ArgumentParser finds options by `Mirror` and fills them by `Decodable`. Both are answered from
/// the descriptions here, so help and completions are those of any other command.
struct DescribedOptions<Command: DescribedCommand>: ParsableArguments, CustomReflectable {
    private(set) var texts: [String: String] = [:]
    private(set) var numbers: [String: UInt64] = [:]

    /// The command's options, with `--through` beside `--until`.
    private static var options: [DescribedOption] {
        Command.described.flatMap { option -> [DescribedOption] in
            guard option.name == "until" else { return [option] }
            return [
                DescribedOption(name: "through", help: PeriodEnd.throughHelp),
                DescribedOption(name: "until", help: PeriodEnd.untilHelp),
            ]
        }
    }

    init() {}

    init(from decoder: any Decoder) throws {
        let given = try decoder.container(keyedBy: Key.self)
        for option in Self.options {
            let (name, key) = (option.name, Key(stringValue: option.name))
            switch option.form {
            case .optional:
                texts[name] = try given.decode(Option<String?>.self, forKey: key).wrappedValue
            case .required:
                texts[name] = try given.decode(Option<String>.self, forKey: key).wrappedValue
            case .positional:
                texts[name] = try given.decode(Argument<String>.self, forKey: key).wrappedValue
            case .number:
                numbers[name] = try given.decode(Option<UInt64?>.self, forKey: key).wrappedValue
            }
        }
    }

    mutating func validate() throws {
        texts["until"] = try PeriodEnd.until(texts["until"], through: texts["through"])
        texts["through"] = nil
        for option in Command.described {
            guard let text = texts[option.name] else {
                if option.name == "until", option.form == .required { throw PeriodEnd.missing }
                continue
            }
            texts[option.name] = OptionValue.standard(text, of: option.word)
        }
    }

    var customMirror: Mirror {
        let children = Self.options.map { option -> Mirror.Child in
            let help = ArgumentHelp(option.help, valueName: option.word)
            let name: NameSpecification = .customLong(option.word)
            return switch option.form {
            case .optional: (option.name, Option<String?>(name: name, help: help))
            case .required: (option.name, Option<String>(name: name, help: help))
            case .positional: (option.name, Argument<String>(help: help))
            case .number: (option.name, Option<UInt64?>(name: name, help: help))
            }
        }
        return Mirror(self, children: children)
    }

    private struct Key: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }

        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }
}
