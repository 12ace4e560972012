import LedgerSchema
import Localization
import Primitives
import Verifier

/// The standing of a proof's D-RECs, as text and as JSON.
extension ProofStatement {
    /// The sentence that must follow "The proof holds." if energy is withdrawn, frozen or doubted.
    var fault: String? {
        guard let worst, worst.verdict.isFault else { return nil }
        let kinds: [PhraseValue] = faultKinds
        guard kinds.count == 1 else {
            let list: Phrase = .init(value: .list(kinds))
            return " But its \(kilowattHours) kWh include \(list)."
        }
        let verb = worst.kilowattHours == 1 ? "is" : "are"
        return
            " But \(worst.kilowattHours) of \(kilowattHours) kWh \(verb) \(worst.verdict.rawValue)."
    }

    /// Each kind of fault that some energy has, with its amount.
    private var faultKinds: [PhraseValue] {
        var amounts: [String: UInt64] = [:]
        for part in standing.flatMap(\.parts) {
            let isRecalled: Bool = part.verdict == .frozen && part.isRecalled
            let kind: String = isRecalled ? "recalled" : part.verdict.rawValue
            amounts[kind, default: 0] &+= part.range.count
        }
        return ["withdrawn", "recalled", "frozen", "doubted"].compactMap { kind in
            amounts[kind].map { .text("\($0) kWh \(kind)") }
        }
    }

    func tellStanding() {
        Output.line("\nStanding")
        for part in standing.flatMap(\.parts) {
            let isUsed =
                part.verdict.isFault && part.verdict != .withdrawn && part.use != .available
            let notes = part.notes.map { $0 == .registryNumber ? "registry number" : $0.rawValue }
            let words = [part.verdict.rawValue] + (isUsed ? [part.use.rawValue] : []) + notes
            Output.line(
                "  \(part.range)  \(part.range.count) kWh  \(words.joined(separator: ", "))")
        }
        for refill in refills {
            Output.line(
                "  \(refill.range)  was frozen, \(refill.kind.rawValue) by entry \(refill.entry)")
        }
        for warning in warnings { Output.line("  \(warning)") }
    }

    /// In the form of the node's `standingParts`.
    var standingParts: [CanonicalJSON] {
        standing.flatMap(\.parts).map { part in
            [
                "range": .string(part.range.description),
                "kilowattHours": .unsigned(part.range.count),
                "standing": .string(part.verdict.rawValue), "use": .string(part.use.rawValue),
                "notes": .array(part.notes.map { .string($0.rawValue) }),
            ]
        }
    }
}

extension ProofStatement.Refill {
    var json: CanonicalJSON {
        [
            "range": .string(range.description), "kind": .string(kind.rawValue),
            "entry": .unsigned(entry.rawValue),
        ]
    }
}

extension ProofStatement.Project {
    var json: CanonicalJSON {
        [
            "id": .string(id.description), "country": .string(country),
            "attested": .boolean(isAttested), "grade": .string("\(grade)"),
        ]
    }
}
