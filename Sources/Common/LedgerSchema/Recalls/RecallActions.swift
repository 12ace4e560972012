package import Localization
package import Wire

/// The action of a recall's steps, and its event.
enum RecallActions {
    static let recall: Action<ProtoRecall> = Action(
        AnyAction.recall, Phrase("Recall"), sentence: Phrase("{who} took a step of a recall")
    ) {
        Field("step", "Step", .choice) { $0.step }
        Field("recall", "Recall", .entryOrNone) { $0.recall }
        Field("terms", "Terms", .optional(.record(terms))) { $0.hasTerms ? $0.terms : nil }
        Field("ranges", "D-RECs", .list(.drecs)) { $0.ranges }
        Field("holder", "Holder", .accountOrNone) { $0.holder }
        Field("replacements", "Replacements", .list(.drecs)) { $0.replacements }
    }

    private static let terms: Fields<ProtoRecallTerms> = Fields("RecallTerms") {
        Field("producer", "Producer", .account) { $0.producer }
        Field("document", "Case", .entry) { $0.document }
        Field("ranges", "D-RECs", .list(.drecs)) { $0.ranges }
        Field("devices", "Devices", .list(.deviceRange)) { $0.devices }
        Field("start", "From", .timeOrNone) { $0.start }
        Field("end", "Until", .timeOrNone) { $0.end }
    }

    static let changed: Event<ProtoRecallChanged> = Event<ProtoRecallChanged>(
        .recallChanged, Phrase("Recall changed"), .freeze
    ) {
        Field("recall", "Recall", .entry) { $0.recall }
        Field("producer", "Producer", .account) { $0.producer }
        Field("step", "Step", .choice) { $0.step }
        Field("ranges", "D-RECs", .list(.drecs), about: "Those marked or replaced, or else all.") {
            $0.ranges
        }
        Field("owedKilowattHours", "Owed", .kilowattHours) { $0.owed }
    }.inHistories { [$0.producer] }
}

extension ProtoRecallStep: Labelled {
    package var phrase: Phrase {
        switch self {
        case .open: Phrase("Recall opened")
        case .confirm: Phrase("Recall confirmed")
        case .appeal: Phrase("Recall appealed")
        case .uphold: Phrase("Recall upheld")
        case .dismiss: Phrase("Recall dismissed")
        case .replace: Phrase("Recalled certificates replaced")
        // A sale in escrow was marked as paid, or cancelled.
        case .unspecified: Phrase("Debt counted again")
        case .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoRecallStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .open: Phrase("Awaiting a second reviewer")
        case .expired: Phrase("Expired without confirmation")
        case .confirmed: Phrase("Confirmed, open to appeal")
        case .appealed: Phrase("Under appeal")
        case .final: Phrase("Final")
        case .lapsed: Phrase("Lapsed after an appeal")
        case .dismissed: Phrase("Dismissed")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }

    package var tone: Choice.Tone { isInForce ? .bad : self == .open ? .waiting : .spent }

    /// The consequences of the status, and the next step.
    ///
    /// - Parameter deadline: the day until which that step can be taken.
    package func explanation(until deadline: some PhraseArgument) -> Phrase {
        let day: KeyValuePairs<String, any PhraseArgument> = ["day": deadline]
        return switch self {
        case .open: Phrase("Nothing is recalled unless a second reviewer confirms by {day}.", day)
        case .confirmed:
            Phrase(
                "The certificates are recalled. The producer or a holder can appeal until {day}.",
                day
            )
        case .appealed:
            Phrase(
                """
                The certificates stay frozen. The recall lapses unless the initiative upholds it \
                by {day}.
                """, day)
        case .final: Phrase("The certificates are recalled for good.")
        case .expired: Phrase("Nothing was recalled.")
        case .lapsed:
            Phrase(
                """
                Nobody decided the appeal. The certificates are doubted until the initiative \
                dismisses this recall or a new one.
                """)
        case .dismissed, .unspecified, .UNRECOGNIZED:
            Phrase("Only certificates that were already replaced stay recalled.")
        }
    }
}
