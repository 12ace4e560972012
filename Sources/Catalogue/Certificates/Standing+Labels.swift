import Ledger
package import Primitives
import Wire

extension Standing.Verdict {
    package var label: String {
        switch self {
        case .withdrawn: "Withdrawn"
        case .frozen: "Frozen"
        case .doubted: "Doubted"
        case .redeemed: "Used"
        case .retired: "Retired"
        case .requested: "Requested from a registry"
        case .offered: "For sale"
        case .available: "Not used"
        }
    }

    package var tone: Choice.Tone {
        switch self {
        case .withdrawn, .frozen, .doubted: .bad
        case .redeemed, .retired: .spent
        case .requested: .waiting
        case .offered, .available: .good
        }
    }

    /// The reason for a fault; nil for other verdicts.
    package var explanation: String? {
        switch self {
        case .withdrawn: "Withdrawn energy was recorded in error and does not count."
        case .frozen: "Frozen energy lacks valid evidence and cannot be sold or claimed."
        case .doubted:
            "Doubted energy relies on a banned attestor or was claimed before, and must not be "
                + "sold or claimed."
        case .redeemed, .retired, .requested, .offered, .available: nil
        }
    }
}

extension Standing.Note {
    /// Completes "120 kWh …".
    package var label: String {
        switch self {
        case .estimated: "derived from payments, not metered"
        case .restored: "restored after a freeze"
        case .corrected: "backed by corrected readings"
        case .replaced: "corrected away and replaced by other energy"
        case .registryNumber: "with a registry’s serial number"
        case .holderSuspended: "held by a suspended account"
        case .offerExpired: "in an offer that has expired"
        }
    }
}

/// The parts of one range or of several, such as those of a redemption.
extension [Standing.Part] {
    package var worst: Standing.Verdict { map(\.verdict).min() ?? .available }

    package var kilowattHours: UInt64 { reduce(0) { $0 &+ $1.range.count } }

    /// The parts that are withdrawn, frozen or doubted.
    package var faults: [Standing.Part] { filter(\.verdict.isFault) }

    /// kWh by verdict, the worst first.
    package var amounts: [(verdict: Standing.Verdict, kilowattHours: UInt64)] {
        Dictionary(grouping: self, by: \.verdict).sorted { $0.key < $1.key }
            .map { ($0.key, $0.value.kilowattHours) }
    }

    /// kWh by note.
    package var noted: [(note: Standing.Note, kilowattHours: UInt64)] {
        Standing.Note.allCases.compactMap { note in
            let count = filter { $0.notes.contains(note) }.kilowattHours
            return count > 0 ? (note, count) : nil
        }
    }

    /// For a line of a list: `frozen`, or `500 of 2000 kWh frozen`; nil if no part has a fault.
    ///
    /// - Parameter digits: formats an amount.
    package func faultSummary(digits: (UInt64) -> String = { String($0) }) -> String? {
        let total = kilowattHours
        let words = faults.amounts.map { verdict, count in
            count == total
                ? verdict.rawValue : "\(digits(count)) of \(digits(total)) kWh \(verdict.rawValue)"
        }
        return words.isEmpty ? nil : words.joined(separator: ", ")
    }

    /// Each fault with its amount and its reason, in sentences; nil if no part has a fault.
    package func warning(digits: (UInt64) -> String = { String($0) }) -> String? {
        let total = kilowattHours
        let sentences = faults.amounts.map { verdict, count in
            let amount = count == total ? digits(total) : "\(digits(count)) of \(digits(total))"
            return "\(amount) kWh \(total == 1 ? "is" : "are") \(verdict.rawValue). "
                + (verdict.explanation ?? "")
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }
}

extension [DRECRange] {
    /// Ascending, with neighbours joined into one range.
    package var merged: [DRECRange] {
        var runs: [DRECRange] = []
        for range in sorted() {
            if let last = runs.last, last.series == range.series,
                range.first.rawValue <= last.last.rawValue + 1,
                let both = DRECRange(
                    series: range.series, first: last.first, last: Swift.max(last.last, range.last))
            {
                runs[runs.count - 1] = both
            } else {
                runs.append(range)
            }
        }
        return runs
    }
}

extension Kind where Value == Standing.Verdict {
    package static var verdict: Kind {
        Kind(.word(Standing.Verdict.allCases.map(\.rawValue))) { .code($0.rawValue) }
    }
}

extension Standing.Part: Described {
    package static let fields = Fields<Standing.Part>("StandingPart") {
        Field("range", "D-RECs", .drecs) { ProtoRange($0.range) }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.range.count }
        Field("standing", "Standing", .verdict) { $0.verdict }
        Field("use", "Apart from faults", .verdict) { $0.use }
        Field("notes", "Notes", .list(.word(Standing.Note.allCases.map(\.rawValue)))) {
            $0.notes.map(\.rawValue)
        }
    }
}

extension Standing {
    /// The two fields of every record that names D-RECs.
    package static let fields = Fields<[Standing.Part]> {
        Field("standing", "Standing", .verdict) { $0.worst }
        Field("standingParts", "Parts", .list(.record(Standing.Part.fields))) { $0 }
    }
}
