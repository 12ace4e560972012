import Intake
import Ledger
import Localization
import Primitives

extension CounterPlan.Step {
    /// The reason why the row brings no energy.
    ///
    /// - Parameter given: the ledger's refusal, if it counted from the same value.
    func refusal(_ given: RefusedRow?) -> RefusedRow {
        var row: RefusedRow = given ?? ownRefusal
        row.add(consequence)
        return row
    }

    private var ownRefusal: RefusedRow {
        let isLower: Bool = record.counter.wattHours < from.wattHours
        var problem: ImportProblem = .init(
            isLower
                ? Phrase("This value is lower than the one before it.")
                : Phrase("This value is too high for the device or for the values after it."),
            Phrase("The last one is {value} Wh.", ["value": String(from.wattHours)]))
        problem.number = Int((isLower ? RefusalCode.counterLower : .aboveWindowLimit).rawValue)
        if isLower, verdict != .passing { problem.remedy = .handOver }
        return RefusedRow(line: record.line, device: record.externalID.text, problem: problem)
    }

    private var consequence: Phrase {
        switch verdict {
        case .postponed:
            Phrase("The counter has moved late, so a later value covers this period.")
        case .passing:
            Phrase("The counter returns to its course, so a later value covers this period.")
        case .newLevel:
            Phrase(
                """
                The counter continues from this value, so the energy from {start} to {end} is left \
                out. Send its true amount with a start and an end.
                """, ["start": unknownSince, "end": record.end])
        case .ignored, .counts:
            Phrase(
                """
                If the counter returns to its course, nothing is lost. Otherwise the energy from \
                {start} to {end} is left out: send its true amount with a start and an end.
                """, ["start": unknownSince, "end": record.end])
        }
    }
}
