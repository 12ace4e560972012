import Localization

extension ReadQuestion {
    /// The question in words, with the choices that answer it.
    package var problem: ImportProblem {
        switch self {
        case .column(let uses, let suggestion): Self.energy(uses, suggestion)
        case .notEnergy(let use):
            ImportProblem(
                Phrase(
                    "“{column}” cannot be recorded ({meaning}).",
                    ["column": use.name.cell, "meaning": use.meaning.label]), remedy: .choose([]))
        case .noSuchColumn(let name, let count):
            ImportProblem(
                Phrase(
                    """
                    The file has no header, so it has no column “{name}”. Choose a number from 1 \
                    to {last}.
                    """,
                    ["name": name.cell, "last": count]),
                remedy: .choose([ReadAnswer(.column, among: (0..<count).map { String($0 + 1) })]))
        case .contradiction(let line, let text, let meaning, let labels):
            Self.contradicted(line, text, meaning, labels)
        case .energyAtNight(let column, let device): Self.night(column, device)
        case .netEnergy(let column):
            ImportProblem(
                Phrase(
                    """
                    “{column}” has both positive and negative energy, like a meter at the grid \
                    connection.
                    """,
                    ["column": column.cell]), Self.exportGeneration, remedy: .choose([]))
        case .severalSeries(let column, let texts): Self.series(column, texts)
        case .repeatedTimes(let line, let earlier): Self.repeated(line, earlier)
        case .counterOrEnergy: Self.rising
        case .paymentStatus(let column, let texts):
            ImportProblem(
                Self.contents(column, texts), Phrase("Say which payments succeeded."),
                remedy: .choose([Self.rows(column, texts, likely: nil)]))
        case .unitMissing(let column):
            ImportProblem(
                Phrase("The file does not say the unit of “{column}”.", ["column": column.cell]),
                remedy: .set(.unit, to: "kWh", "Wh"))
        case .startOrEnd(let column): Self.bills(column)
        case .worded(let problem): problem
        case .timeMissing:
            ImportProblem(
                Phrase("Choose the column that has the time of each reading."), remedy: .choose([]))
        case .repeatedRole(let role):
            ImportProblem(
                Phrase("Only one column can be read as “{role}”.", ["role": role.label]),
                remedy: .choose([]))
        }
    }

    private static let exportGeneration = Phrase(
        "Export the device's generation instead, in Wh or kWh.")

    private static let rising = ImportProblem(
        Phrase("The values rise: say whether they are a counter or the energy of each row."),
        remedy: .set(.kind, to: "aggregate", "history"))

    private static func energy(_ uses: [ColumnUse], _ suggestion: [String]) -> ImportProblem {
        // A long list is abridged, so it starts with the columns that matter.
        func rank(_ use: ColumnUse) -> Int {
            [.generation, .partOfGeneration, .energy].firstIndex(of: use.meaning)
                ?? ([.power, .noEnergy].contains(use.meaning) ? 4 : 3)
        }
        let taken = IntakeError.uses(uses.count > 12 ? uses.sorted { rank($0) < rank($1) } : uses)
        let names = uses.filter { ![.power, .noEnergy].contains($0.meaning) }.map(\.name)
        guard suggestion.isEmpty else {
            let sum = suggestion.joined(separator: ReadColumns.plus)
            return ImportProblem(
                Phrase("It is not clear which energy is solar generation."), taken,
                Phrase(
                    "Choose “{column}” if that is all the device's generation and nothing else.",
                    ["column": PhraseValue.user(sum)]),
                remedy: .choose([
                    ReadAnswer(.column, sum, among: [sum] + names.filter { $0 != sum })
                ]))
        }
        let remedy = Remedy.choose([ReadAnswer(.column, among: names)])
        if uses.contains(where: \.meaning.mayBeGeneration) {
            return ImportProblem(
                Phrase("Several columns can be what the device generated."), taken,
                Phrase(
                    """
                    Choose the right one. If they are separate parts of the device, choose them \
                    all to add them up.
                    """
                ), remedy: remedy)
        }
        guard !names.isEmpty else {
            return ImportProblem(
                Phrase("No column has energy."), uses.isEmpty ? nil : taken,
                Phrase("Power (W, kW) is not energy; export the report in Wh or kWh."),
                remedy: .choose([]))
        }
        return ImportProblem(
            Phrase("No column is solar generation."), taken, exportGeneration,
            Phrase("Choose a column only if it was misjudged."), remedy: remedy)
    }

    private static func bills(_ column: String) -> ImportProblem {
        let isBill = ColumnName([column]).isBillDate
        return ImportProblem(
            Phrase(
                """
                Specify whether each date in “{column}” ends its period, like that of a bill, or \
                starts it.
                """, ["column": column.cell]),
            remedy: isBill ? .set(.timestamp, to: "end") : .set(.timestamp, to: "end", "start"))
    }

    private static func contradicted(
        _ line: Int, _ text: String, _ meaning: ColumnMeaning, _ labels: String?
    ) -> ImportProblem {
        let rows = labels.map { [ReadAnswer(.only, "\($0)=TEXT")] } ?? []
        return ImportProblem(
            Phrase(
                """
                Line {line} says “{text}”, which suggests something other than measured solar \
                generation: {meaning}.
                """,
                ["line": line, "text": text.cell, "meaning": meaning.label]),
            labels == nil
                ? exportGeneration : Phrase("If other rows are generation, choose those rows."),
            Phrase("Choose the column only if that text is misleading."),
            remedy: .choose(rows + [ReadAnswer(.column)]))
    }

    private static func night(_ column: String, _ device: ExternalID) -> ImportProblem {
        ImportProblem(
            Phrase(
                """
                “{column}” has energy of {device} at all hours of the day, so it is not solar \
                generation in any time zone.
                """,
                ["column": column.cell, "device": device]),
            exportGeneration,
            Phrase("Choose the column only if a battery shifts solar energy into the night."),
            remedy: .set(.column))
    }

    private static func repeated(_ line: Int, _ earlier: Int) -> ImportProblem {
        ImportProblem(
            Phrase(
                """
                Many times occur twice with different values, first in lines {earlier} and \
                {line}. The file seems to mix several meters: save each meter in its own file.
                """,
                ["earlier": earlier, "line": line]), remedy: .choose([]))
    }

    private static func series(_ column: String, _ texts: [String]) -> ImportProblem {
        let generated = texts.filter { ColumnName([$0]).meaningOfLabel == .generation }
        return ImportProblem(
            Phrase("The rows are of several meters or flows."), contents(column, texts),
            Phrase("Choose the rows that are the device's generation."),
            remedy: .choose([rows(column, texts, likely: generated.count == 1 ? generated[0] : nil)]
            ))
    }

    /// The user named one device, and the file's column has several.
    static func devices(_ column: String, _ names: [String]) -> ImportProblem {
        let meanings = names.map { ($0, ColumnName([$0]).meaningOfLabel) }
        let likely = meanings.first { $0.1 == .generation } ?? meanings.first { $0.1 == nil }
        return ImportProblem(
            Phrase(
                """
                The file has readings of {names}, which cannot all be one device. Choose the rows \
                of one, or do not specify a device.
                """,
                ["names": PhraseValue.abridged(names.map(\.cell))]),
            remedy: .choose([rows(column, names, likely: likely?.0), ReadAnswer(.device, "")]))
    }

    static func contents(_ column: String, _ texts: [String]) -> Phrase {
        Phrase(
            "The column “{column}” has {texts}.",
            ["column": column.cell, "texts": PhraseValue.abridged(texts.map(\.cell))])
    }

    static func rows(_ column: String, _ texts: [String], likely: String?) -> ReadAnswer {
        // A column with this many texts has no labels to pick from.
        let candidates = texts.count > 100 ? [] : texts.map { "\(column)=\($0)" }
        return ReadAnswer(.only, likely.map { "\(column)=\($0)" }, among: candidates)
    }
}
