import Ledger
package import Localization
package import Primitives
import Wire

extension Standing.Verdict: Phrased {
    package var phrase: Phrase {
        switch self {
        case .withdrawn: Phrase("Withdrawn as a correction")
        case .frozen: Phrase("Frozen")
        case .doubted: Phrase("Doubted")
        case .redeemed: Phrase("Redeemed")
        case .retired: Phrase("Written off")
        case .requested: Phrase("Requested from a registry")
        case .offered: Phrase("For sale")
        case .available: Phrase("Not redeemed")
        }
    }

    /// `120 kWh frozen`
    package func phrase(kilowattHours amount: some PhraseArgument) -> Phrase {
        switch self {
        case .withdrawn: Phrase("{amount} kWh withdrawn", ["amount": amount])
        case .frozen: Phrase("{amount} kWh frozen", ["amount": amount])
        case .doubted: Phrase("{amount} kWh doubted", ["amount": amount])
        case .redeemed: Phrase("{amount} kWh redeemed", ["amount": amount])
        case .retired: Phrase("{amount} kWh written off", ["amount": amount])
        case .requested: Phrase("{amount} kWh requested from a registry", ["amount": amount])
        case .offered: Phrase("{amount} kWh for sale", ["amount": amount])
        case .available: Phrase("{amount} kWh not redeemed", ["amount": amount])
        }
    }

    /// `120 kWh are frozen.`, or `120 of 500 kWh are frozen.`
    package func sentence(kilowattHours count: UInt64, of total: UInt64) -> Phrase {
        let amount: KeyValuePairs<String, any PhraseArgument> = [
            "amount": Self.share(count, of: total)
        ]
        return switch self {
        case .withdrawn:
            Phrase(
                "{amount} kWh is withdrawn.", plural: "{amount} kWh are withdrawn.", count: count,
                amount)
        case .frozen:
            Phrase(
                "{amount} kWh is frozen.", plural: "{amount} kWh are frozen.", count: count, amount)
        case .doubted:
            Phrase(
                "{amount} kWh is doubted.", plural: "{amount} kWh are doubted.", count: count,
                amount)
        case .redeemed:
            Phrase(
                "{amount} kWh is redeemed.", plural: "{amount} kWh are redeemed.", count: count,
                amount)
        case .retired:
            Phrase(
                "{amount} kWh is written off.",
                plural: "{amount} kWh are written off.", count: count, amount)
        case .requested:
            Phrase(
                "{amount} kWh is requested from a registry.",
                plural: "{amount} kWh are requested from a registry.", count: count, amount)
        case .offered:
            Phrase(
                "{amount} kWh is for sale.", plural: "{amount} kWh are for sale.", count: count,
                amount)
        case .available:
            Phrase(
                "{amount} kWh is not redeemed.", plural: "{amount} kWh are not redeemed.",
                count: count, amount)
        }
    }

    fileprivate static func share(_ count: UInt64, of total: UInt64) -> Phrase {
        count == total
            ? Phrase(value: count.phraseValue)
            : Phrase("{part} of {total}", ["part": count, "total": total])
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
    package var explanation: Phrase? {
        switch self {
        case .withdrawn: Phrase("Withdrawn energy was recorded in error and does not count.")
        case .frozen: Phrase("Frozen energy lacks valid evidence and cannot be sold or redeemed.")
        case .doubted:
            Phrase(
                """
                Doubted energy comes from a suspended device or producer, relies on a banned \
                attestor or was counted before, and must not be sold or redeemed.
                """
            )
        case .redeemed, .retired, .requested, .offered, .available: nil
        }
    }
}

extension Standing.Note: Phrased {
    /// `120 kWh restored after a freeze`
    package func phrase(kilowattHours amount: UInt64) -> Phrase {
        switch self {
        case .estimated:
            Phrase("{amount} kWh derived from payments, not metered", ["amount": amount])
        case .restored: Phrase("{amount} kWh restored after a freeze", ["amount": amount])
        case .corrected: Phrase("{amount} kWh backed by corrected readings", ["amount": amount])
        case .replaced:
            Phrase("{amount} kWh corrected away and replaced by other energy", ["amount": amount])
        case .registryNumber:
            Phrase("{amount} kWh with a registry’s serial number", ["amount": amount])
        case .holderSuspended:
            Phrase("{amount} kWh held by a suspended account", ["amount": amount])
        case .offerExpired: Phrase("{amount} kWh in an offer that has expired", ["amount": amount])
        case .inEscrow: Phrase("{amount} kWh in escrow for a buyer", ["amount": amount])
        case .deviceSuspended: Phrase("{amount} kWh from a suspended device", ["amount": amount])
        case .sourceUnknown:
            Phrase(
                "{amount} kWh that a suspension or a ban may concern: this node lacks the history",
                ["amount": amount])
        case .producerSuspended:
            Phrase("{amount} kWh from a suspended producer", ["amount": amount])
        case .recallOpen:
            Phrase("{amount} kWh recalled, which is not final yet", ["amount": amount])
        case .recalled: Phrase("{amount} kWh recalled", ["amount": amount])
        case .recallProposed:
            Phrase("{amount} kWh named in a recall that is under way", ["amount": amount])
        case .reviewerBanned:
            Phrase("{amount} kWh approved by a banned reviewer", ["amount": amount])
        case .recallReplaced:
            Phrase("{amount} kWh replaced or settled by the producer", ["amount": amount])
        case .madeGood:
            Phrase(
                "{amount} kWh whose share of false energy was recalled in other certificates",
                ["amount": amount])
        }
    }

    /// For a line of a list.
    package var phrase: Phrase {
        switch self {
        case .estimated: Phrase("derived from payments, not metered")
        case .restored: Phrase("restored after a freeze")
        case .corrected: Phrase("backed by corrected readings")
        case .replaced: Phrase("corrected away and replaced by other energy")
        case .registryNumber: Phrase("with a registry’s serial number")
        case .holderSuspended: Phrase("held by a suspended account")
        case .offerExpired: Phrase("in an offer that has expired")
        case .inEscrow: Phrase("in escrow for a buyer")
        case .deviceSuspended: Phrase("from a suspended device")
        case .sourceUnknown:
            Phrase("possibly under a suspension or a ban: this node lacks the history")
        case .producerSuspended: Phrase("from a suspended producer")
        case .recallOpen: Phrase("recalled, which is not final yet")
        case .recalled: Phrase("recalled")
        case .recallProposed: Phrase("named in a recall that is under way")
        case .reviewerBanned: Phrase("approved by a banned reviewer")
        case .recallReplaced: Phrase("replaced or settled by the producer")
        case .madeGood: Phrase("its share of false energy was recalled in other certificates")
        }
    }
}

extension Standing.Part {
    package var isFromSuspendedSource: Bool {
        notes.contains(.deviceSuspended) || notes.contains(.producerSuspended)
    }

    /// Whether only a node can know of its doubt, since proofs omit the cause.
    package var hasUnprovenDoubt: Bool {
        verdict == .doubted
            && (isFromSuspendedSource || notes.contains(.reviewerBanned)
                || notes.contains(.recallProposed))
    }

    package var isRecalled: Bool { notes.contains(.recalled) || notes.contains(.recallOpen) }
}

/// The parts of one range or of several, such as those of a redemption.
extension [Standing.Part] {
    package var worst: Standing.Verdict { map(\.verdict).min() ?? .available }

    package var kilowattHours: UInt64 { reduce(0) { $0 &+ $1.range.count } }

    /// The parts that are withdrawn, frozen or doubted.
    package var faults: [Standing.Part] { filter(\.verdict.isFault) }

    /// Whether recalls explain all frozen parts, so that users read "recalled" for "frozen".
    package var areRecalled: Bool {
        contains(where: \.isRecalled) && allSatisfy { $0.verdict != .frozen || $0.isRecalled }
    }

    /// A verdict's label for these parts.
    package func label(of verdict: Standing.Verdict) -> Phrase {
        verdict == .frozen && areRecalled ? Phrase("Recalled") : verdict.phrase
    }

    /// The same with an amount: `120 kWh recalled`.
    package func label(of verdict: Standing.Verdict, kilowattHours amount: some PhraseArgument)
        -> Phrase
    {
        guard verdict == .frozen, areRecalled else { return verdict.phrase(kilowattHours: amount) }
        return Phrase("{amount} kWh recalled", ["amount": amount])
    }

    /// `120 of 500 kWh are recalled.`
    package func sentence(about verdict: Standing.Verdict) -> Phrase {
        let count: UInt64 = filter { $0.verdict == verdict }.kilowattHours
        guard verdict == .frozen, areRecalled else {
            return verdict.sentence(kilowattHours: count, of: kilowattHours)
        }
        return Phrase(
            "{amount} kWh is recalled.", plural: "{amount} kWh are recalled.", count: count,
            ["amount": Standing.Verdict.share(count, of: kilowattHours)])
    }

    /// The reason for a fault of these parts; nil for other verdicts.
    package func explanation(of verdict: Standing.Verdict) -> Phrase? {
        let doubted: [Standing.Part] = filter { $0.verdict == .doubted }
        if verdict == .doubted, !doubted.isEmpty {
            if doubted.allSatisfy({ $0.notes.contains(.reviewerBanned) }) {
                return Phrase(
                    "A banned reviewer approved this energy. Another must approve it again.")
            }
            if doubted.allSatisfy({ $0.notes.contains(.recallProposed) }) {
                return Phrase("A recall names this energy, so it must not be sold or redeemed.")
            }
            if doubted.allSatisfy({ $0.notes.contains(.deviceSuspended) }) {
                return Phrase(
                    "Its device is suspended, so this energy must not be sold or redeemed.")
            }
            if doubted.allSatisfy({ $0.notes.contains(.producerSuspended) }) {
                return Phrase(
                    "Its producer is suspended, so this energy must not be sold or redeemed.")
            }
        }
        guard verdict == .frozen, areRecalled else { return verdict.explanation }
        return Phrase(
            "Two reviewers found false readings. Recalled energy cannot be sold or redeemed.")
    }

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
    package func faultSummary() -> Phrase? {
        let total = kilowattHours
        let items = faults.amounts.map { verdict, count in
            switch verdict {
            case .withdrawn where count == total: Phrase("withdrawn")
            case .frozen where count == total: areRecalled ? Phrase("recalled") : Phrase("frozen")
            case .doubted where count == total: Phrase("doubted")
            default: label(of: verdict, kilowattHours: Standing.Verdict.share(count, of: total))
            }
        }
        return items.isEmpty ? nil : Phrase(value: .list(items.map(\.phraseValue)))
    }

    /// Each fault with its amount and its reason, in sentences; nil if no part has a fault.
    package func warning() -> Phrase? {
        let sentences = faults.amounts.flatMap { verdict, _ in
            [sentence(about: verdict), explanation(of: verdict)].compactMap(\.self)
        }
        return sentences.isEmpty ? nil : Phrase(sentences: sentences)
    }
}

extension [DRECRange] {
    package var kilowattHours: UInt64 { reduce(0) { $0 &+ $1.count } }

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
