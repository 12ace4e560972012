import Localization

/// The refusals of consumption files, which speak of sites and not of devices.
extension IntakeError {
    /// An invalid row fails the file: leaving it out would understate the consumption.
    static func row(_ row: RowProblem, in table: TableFile) -> IntakeError {
        let line = String(row.line)
        let reason =
            if let column = row.column {
                Phrase(
                    "Line {line}, column “{column}”: {problem}",
                    ["line": line, "column": column.cell, "problem": row.message])
            } else {
                Phrase("Line {line}: {problem}", ["line": line, "problem": row.message])
            }
        return row.remedy.map { .ask(reason, remedy: $0) } ?? table.unsuitable(reason)
    }

    static func uses(_ uses: [ColumnUse]) -> Phrase {
        Phrase(
            "The columns were read as follows: {columns}.",
            ["columns": PhraseValue.abridged(uses.map(\.phrase))])
    }

    /// No choice is offered, since none makes gas or money electricity.
    static func noElectricity(_ evidence: Phrase) -> IntakeError {
        .ask(
            evidence, Phrase("Use a file of the electricity that your sites consumed."),
            remedy: .choose([]))
    }

    static func ask(_ sentences: Phrase..., remedy: Remedy? = nil) -> IntakeError {
        .question(.worded(ImportProblem(Phrase(sentences: sentences), remedy: remedy)))
    }

    /// Generation is never suggested as an answer, only offered.
    static func generation(_ evidence: Phrase, columns: [String]) -> IntakeError {
        .ask(
            Phrase("This file seems to hold generation, not consumption."), evidence,
            Phrase("Use a file of the electricity that your sites consumed."),
            Phrase("Choose a column only if it was misjudged."),
            remedy: .choose([ReadAnswer(.column, among: columns)]))
    }

    /// - Parameter possible: those of the column's texts that may be consumption.
    static func flows(in column: String, _ texts: [String], possible: [String]) -> IntakeError {
        .ask(
            Phrase("The rows are of several meters or flows."),
            ReadQuestion.contents(column, texts),
            Phrase("Choose the rows that are consumption; several are added up."),
            remedy: .choose([ReadQuestion.rows(column, possible, likely: nil)]))
    }

    static func consumptionColumn(among uses: [ColumnUse]) -> IntakeError {
        guard !uses.isEmpty else { return .question(.column(uses, suggestion: [])) }
        let never: [ColumnMeaning] = [.power, .noEnergy, .reactive, .relative]
        var names = uses.filter {
            !never.contains($0.meaning) && !ColumnName([$0.name]).isNoElectricity
        }.map(\.name)
        let taken = Self.uses(uses)
        let others: [ColumnMeaning] = [.consumption, .grid, .energy, .unknown]
        if uses.contains(where: { $0.meaning == .generation }),
            !uses.contains(where: { others.contains($0.meaning) })
        {
            return .generation(taken, columns: names)
        }
        names.removeAll { ColumnName([$0]).isOutflow }
        guard !names.isEmpty else { return .noElectricity(taken) }
        return .ask(
            Phrase("It is not clear which column is the consumption."), taken,
            Phrase("Choose one, or several to add them up."),
            remedy: .choose([ReadAnswer(.column, among: names)]))
    }

    /// The same error without advice that suits only readings.
    func forConsumption(in table: TableFile) -> IntakeError {
        switch self {
        case .unknownLayout, .question(.timeMissing):
            table.unsuitable(
                Phrase(sentences: [
                    Phrase("This file has no rows with a date and the consumption."),
                    Phrase(
                        "A header that is always recognised: {header}.",
                        ["header": "site,country,start,end,consumption_kwh"]),
                ]))
        case .question(.severalSeries(let column, let texts)):
            .flows(in: column, texts, possible: texts)
        case .question(.unitMissing):
            .ask(
                problem.phrase, Phrase("It can be energy, such as kWh, or mean power, such as kW."),
                remedy: .set(.unit))
        default: self
        }
    }
}
