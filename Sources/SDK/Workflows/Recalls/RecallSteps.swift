import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The steps of a recall. Each is taken for every recall of the case that still lacks it.
struct RecallSteps: Planner {
    /// More holders than this are summed up in a confirmation.
    static let holdersNamed: Int = 20

    let business: Business
    let plan: Plan

    func recallCase(_ input: inout RequestReader) async throws -> RecallCase {
        let number: LogIndex = try input.subject(.recall)
        guard let found = try await RecallCase.load(number, client) else {
            throw InvalidRequest([.recall: Phrase("There is no such recall.")])
        }
        plan.result = .entry(found.number)
        return found
    }

    private func refusal(of recall: RecallCase) -> ClientFailure {
        let status: ProtoRecallStatus = recall.pending.status
        var sentences: [Phrase] = [Phrase("Its status: {status}.", ["status": status.phrase])]
        if status == .lapsed { sentences.append(status.explanation(until: "")) }
        return .refused(FailureReason(.recallInvalid, Phrase(sentences: sentences)))
    }

    // MARK: Confirming

    /// Names whose certificates a confirmation freezes, and how many.
    private func consequences(ofConfirming recall: RecallCase) async throws -> Phrase {
        let holders: [V1.RecallHolder] = try await recall.holders(client)
        let named: ArraySlice<V1.RecallHolder> = holders.prefix(Self.holdersNamed)
        let accounts: [AccountID: V1.Account] = try await client.accounts(named.map(\.account))
        var shares: [Phrase] = named.map { holder in
            Phrase(
                "{amount} kWh of {name} ({id})",
                [
                    "amount": holder.kilowattHours, "id": holder.account.description,
                    "name": PhraseValue.user(accounts[holder.account]?.name ?? ""),
                ])
        }
        let others: ArraySlice<V1.RecallHolder> = holders.dropFirst(Self.holdersNamed)
        if !others.isEmpty {
            shares.append(
                Phrase(
                    "{amount} kWh of {count} other holder",
                    plural: "{amount} kWh of {count} other holders", count: others.count,
                    ["amount": others.reduce(0) { $0 + $1.kilowattHours }]))
        }
        var sentences: [Phrase] = [
            shares.isEmpty
                ? Phrase("Another recall has frozen all of these certificates already.")
                : Phrase(
                    """
                    This recalls {shares}. The producer will owe {owed} kWh. Only the initiative \
                    can undo it.
                    """,
                    [
                        "shares": PhraseValue.list(shares.map(\.phraseValue)),
                        "owed": try await debt(to: holders, of: recall.first.producer),
                    ])
        ]
        if recall.pending.status == .open {
            sentences += try await warningAboutLaterEnergy(in: recall)
        }
        let reasons: V1.DocumentHeader = try await business.header(recall.first.document)
        if !([reasons.author] + reasons.readers).contains(account) {
            sentences.append(
                Phrase(
                    """
                    The reasons were not sent to you. Confirm only if you have checked the \
                    devices yourself.
                    """))
        }
        return Phrase(sentences: sentences)
    }

    /// The producer owes what others hold, and what they have paid for in its escrow.
    private func debt(to holders: [V1.RecallHolder], of producer: AccountID) async throws -> UInt64
    {
        let held: UInt64 = holders.filter { $0.account != producer }
            .reduce(0) { $0 + $1.kilowattHours }
        guard let own = holders.first(where: { $0.account == producer }) else { return held }
        let paid: [DRECRange] = try await client.all(.paidSales(of: producer)).flatMap(\.ranges)
        return held + own.ranges.merged.intersecting(paid.merged).kilowattHours
    }

    /// The pause of an open recall ends after seven days, and its list of D-RECs cannot grow.
    private func warningAboutLaterEnergy(in recall: RecallCase) async throws -> [Phrase] {
        var readings: FalseReadings = recall.readings
        readings.document = nil
        let later: UInt64 = try await client.get(.recallPlan(readings)).ranges
            .subtracting(recall.recalls.flatMap(\.ranges).merged).kilowattHours
        guard later > 0 else { return [] }
        return [
            Phrase(
                """
                {amount} kWh from these devices and days were issued after the opening, and are \
                not in this recall. Open another one for them.
                """, ["amount": later])
        ]
    }

    /// The second reviewer's own node computes the D-RECs again, instead of trusting the first.
    private func requireFollowingFromReadings(_ recall: RecallCase) async throws {
        let open: [V1.Recall] = recall.recalls.filter { $0.status == .open }
        guard !open.isEmpty else { return }
        let computed: [DRECRange] = try await client.get(.recallPlan(recall.readings)).ranges
        let others: [DRECRange] = open.flatMap(\.ranges).merged.subtracting(computed)
        // Two recalls can share a pooled D-REC. The ledger skips it once the other has frozen it.
        // Withdrawn ones are owed to nobody, and must not let their owner stop the recall.
        let frozen: [DRECRange] = try await client.faults(in: others).filter {
            $0.isRecalled || $0.verdict == .withdrawn
        }.map(\.range)
        if let wrong = others.subtracting(frozen.merged).first {
            throw ClientFailure.refused(
                Phrase(
                    """
                    The recall names {range}, which does not follow from its devices and days. \
                    It has to be opened again.
                    """, ["range": wrong.description]))
        }
    }

    func confirm(_ input: inout RequestReader) async throws -> Summary {
        let recall: RecallCase = try await recallCase(&input)
        let note: String = input.words(.note)
        try input.invalid.check()
        let isDone: Bool = !isFirstRound && recall.recalls.allSatisfy(\.complete)
        guard !recall.unconfirmed.isEmpty || isDone else { throw refusal(of: recall) }
        if isFirstRound {
            try await requireFollowingFromReadings(recall)
            plan.consequences = try await consequences(ofConfirming: recall)
        }
        try await explain(note, about: recall)
        try await mark(recall.unconfirmed)
        try await requireConfirmation(&input)
        return Summary { _ in
            let after: RecallCase = try await RecallCase.load(recall.number, client) ?? recall
            let confirmed = Phrase(
                """
                The recall is confirmed, and its certificates are recalled. The producer owes \
                {owed} kWh.
                """, ["owed": after.owed])
            return Phrase(sentences: try await [confirmed] + warningAboutLaterEnergy(in: after))
        }
    }

    /// One step marks a limited number of lots, and holders can split theirs at any time.
    private func mark(_ recalls: [V1.Recall]) async throws {
        let steps: [Plan.Candidate] = recalls.map { .init(.recall(ProtoRecall(.confirm, of: $0))) }
        plan.checkAgainAfterwards()
        try await plan.add(asManyAsFit: steps)
        for (recall, step) in zip(recalls, steps) {
            var covered: UInt64 = .init(LedgerLimits.lotsConsumedPerTransaction)
            var isComplete: Bool = false
            while covered < recall.ranges.kilowattHours, !isComplete, !plan.isFull {
                try await plan.add(whereAccepted: [step]) { _, _ in isComplete = true }
                covered += UInt64(LedgerLimits.lotsConsumedPerTransaction)
            }
        }
    }

    /// Replies in the recall's case, or in a new case if this account cannot write there.
    private func explain(_ note: String, _ files: [DocumentFile] = [], about recall: RecallCase)
        async throws
    {
        guard isFirstRound, !note.isEmpty else { return }
        let first: V1.DocumentHeader = try await business.header(recall.first.document)
        guard first.author != account, !first.readers.contains(account) else {
            try await plan.add(replyDraft(["note": note], files, to: first.number))
            return
        }
        let number: String = recall.number.urlText
        let subject = Phrase("Recall {number}", ["number": number])
        try plan.add(
            DocumentDraft(
                .case, ["subject": subject.localized, "note": note, "recall": number],
                files: files.map(\.attached),
                readers: [.initiative, recall.first.opener, recall.first.producer]))
    }

    /// A second reviewer's objection changes nothing on the ledger.
    private func disagree(with recall: RecallCase, _ note: String) async throws -> Summary {
        guard !note.isEmpty else { throw InvalidRequest([.note: Phrase("Say why you disagree.")]) }
        try await explain(note, about: recall)
        return Summary(
            Phrase("Your objection is sent. The recall expires unless another confirms it."))
    }

    // MARK: Appeals

    func appeal(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Summary {
        let recall: RecallCase = try await recallCase(&input)
        let note: String = input.words(.note, isRequired: true)
        try input.invalid.check()
        let confirmed: [V1.Recall] = recall.recalls.filter { $0.status == .confirmed }
        let sent: Summary = .init(
            Phrase(
                "The appeal is sent. The recall lapses unless the initiative upholds it in 60 days."
            ))
        if recall.pending.status == .appealed, recall.pending.appellant == account { return sent }
        guard !confirmed.isEmpty else { throw refusal(of: recall) }
        var actions: [ProtoRecall] = []
        for one in confirmed {
            var action: ProtoRecall = ProtoRecall(.appeal, of: one)
            if account != one.producer {
                let own: V1.RecallHolder? = try await client.get(.holders(ofRecall: one.entry))
                    .holders.first { $0.account == account }
                guard let range = own?.ranges.first else { continue }
                action.ranges = [ProtoRange(range)]
            }
            actions.append(action)
        }
        guard !actions.isEmpty || !isFirstRound else {
            throw ClientFailure.refused(Phrase("Only the producer or a holder can appeal."))
        }
        try await explain(note, files, about: recall)
        try await plan.add(asManyAsFit: actions.map { .init(.recall($0)) })
        return sent
    }

    /// Upholds or dismisses a recall.
    func decide(_ step: ProtoRecallStep, _ input: inout RequestReader) async throws -> Summary {
        let recall: RecallCase = try await recallCase(&input)
        let note: String = input.words(.note)
        try input.invalid.check()
        if step == .dismiss, account != recall.first.opener, recall.pending.status == .open,
            try await client.get(.account(account)).kind.mayRecall
        {
            return try await disagree(with: recall, note)
        }
        // A step that became a proposal has left its recall as it was.
        var decided: Set<LogIndex?> = []
        for case .recall(let action) in plan.earlierActions { decided.insert(action.recall) }
        let undecided: [V1.Recall] = recall.recalls.filter { !decided.contains($0.entry) }
        var due: [V1.Recall] = undecided.filter {
            step == .uphold
                ? $0.status == .appealed
                : $0.status == .open || $0.status.isContestable || $0.reviewerBanned == true
        }
        // Older rules refuse a late dismissal, which must not hold up a timely one.
        if step == .dismiss, due.isEmpty { due = undecided.filter { $0.status == .lapsed } }
        guard !due.isEmpty || !isFirstRound else { throw refusal(of: recall) }
        try await explain(note, about: recall)
        try await plan.add(asManyAsFit: due.map { .init(.recall(ProtoRecall(step, of: $0))) })
        return Summary(
            step == .uphold
                ? Phrase("The recall is final.") : Phrase("The recall is dismissed."))
    }
}

extension ProtoRecall {
    init(_ step: ProtoRecallStep, of recall: V1.Recall) {
        self.init()
        self.step = step
        self.recall = recall.entry.rawValue
    }
}
