/// What drec must be told about a file of readings before it records any.
package enum ReadQuestion: Hashable, Sendable {
    /// No column is evidently the generation. The suggestion is empty unless there is a likely one.
    case column([ColumnUse], suggestion: [String])
    /// The column that the user named can never be energy.
    case notEnergy(ColumnUse)
    /// The file has no header, and the user named a column that is none of its numbers.
    case noSuchColumn(String, count: Int)
    /// A title, a total or a label in the column `labels` says that the energy is something else.
    case contradiction(line: Int, text: String, meaning: ColumnMeaning, labels: String?)
    /// The column has energy at every hour of the day.
    case energyAtNight(column: String, device: ExternalID)
    /// The column has much energy of both signs.
    case netEnergy(column: String)
    /// The rows are of several meters or flows, which the texts of a column tell apart.
    case severalSeries(column: String, texts: [String])
    /// The same times come again with other values, and no column says why.
    case repeatedTimes(line: Int, earlier: Int)
    /// The values never fall.
    case counterOrEnergy
    /// A column of payments has states that are not known to mean success or failure.
    case paymentStatus(column: String, texts: [String])
}

extension ReadQuestion: CustomStringConvertible {
    /// Names the option that answers it, and never an answer that is known to be wrong.
    package var description: String {
        switch self {
        case .column(let uses, let suggestion): ReadQuestion.text(uses, suggestion)
        case .notEnergy(let use):
            "\(ValueProblem.shown(use.name)) is \(use.meaning), which cannot be recorded."
        case .noSuchColumn(let name, let count):
            "The file has no header, so it has no column \(ValueProblem.shown(name)). Give "
                + "--column a number from 1 to \(count)."
        case .contradiction(let line, let text, let meaning, let labels):
            "Line \(line) says \(ValueProblem.shown(text)), which suggests \(meaning) instead of "
                + "measured solar generation. "
                + (labels.map {
                    "If other rows are generation, choose them with --only \"\($0)=TEXT\"."
                }
                    ?? "Export the plant's generation instead.")
                + " Only if that text is misleading, name the column with --column."
        case .energyAtNight(let column, let device):
            "\(ValueProblem.shown(column)) has energy of \(device) at all hours of the day, so it "
                + "is not solar generation in any time zone. Export the plant's generation "
                + "instead. Only if a battery shifts solar energy into the night, confirm the "
                + "column by naming it with --column."
        case .netEnergy(let column):
            "\(ValueProblem.shown(column)) has both positive and negative energy, like a meter "
                + "at the grid connection. Export the plant's generation instead."
        case .severalSeries(let column, let texts): ReadQuestion.text(column, texts)
        case .repeatedTimes(let line, let earlier):
            "Many times occur twice with different values, first in lines \(earlier) and \(line). "
                + "The file seems to mix several meters: save each one apart."
        case .counterOrEnergy:
            "The values only rise: say whether they are a counter, as --kind aggregate, or the "
                + "energy of each row, as --kind history."
        case .paymentStatus(let column, let texts):
            "The column \(ValueProblem.shown(column)) has \(ReadQuestion.list(texts)). Say which "
                + "payments succeeded, with --only COLUMN=TEXT."
        }
    }

    private static func text(_ uses: [ColumnUse], _ suggestion: [String]) -> String {
        let taken = "The columns were taken for this: \(list(uses.map(\.description), "; "))."
        guard suggestion.isEmpty else {
            let option = suggestion.joined(separator: ReadColumns.plus)
            let subject =
                suggestion.count == 1 ? ValueProblem.shown(option) : "the sum of its parts"
            return "It is not clear which energy is solar generation. \(taken) If \(subject) is "
                + "all the plant's generation and nothing else, add --column \"\(option)\"."
        }
        if uses.contains(where: \.meaning.mayBeGeneration) {
            return "Several columns can be what the device generated. \(taken) Name the right one "
                + "with --column. If they are separate parts of the plant, join them with "
                + "\"\(ReadColumns.plus)\" to add them up."
        }
        guard uses.contains(where: { $0.meaning != .power && $0.meaning != .noEnergy }) else {
            return "No column has energy. \(uses.isEmpty ? "" : taken + " ")Power (W, kW) is not "
                + "energy; export the report in Wh or kWh."
        }
        return "No column is solar generation. \(taken) Export the plant's generation instead, in "
            + "Wh or kWh. Only if a column was misjudged, name it with --column."
    }

    private static func text(_ column: String, _ texts: [String]) -> String {
        let generated = texts.filter { ColumnName([$0]).meaningOfLabel == .generation }
        let found =
            "The rows are of several meters or flows: the column \(ValueProblem.shown(column)) has "
            + "\(list(texts.map { ValueProblem.shown($0) }))."
        guard generated.count == 1 else {
            return "\(found) If some are the plant's generation, choose them with --only "
                + "COLUMN=TEXT; join several texts with \"\(ReadColumns.plus)\" to add them up."
        }
        return "\(found) To record the generation, add --only \"\(column)=\(generated[0])\"."
    }

    private static func list(_ items: [String], _ separator: String = ", ") -> String {
        items.prefix(12).joined(separator: separator)
            + (items.count > 12 ? " and \(items.count - 12) more" : "")
    }
}
