import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Decisions on recalls. Each takes the step for every recall of the case that still lacks it, so
/// an interrupted one can be repeated. The reason goes first, or the repetition would lose it.
extension Business {
    /// More holders than this are summed up in a confirmation.
    static let holdersNamed: Int = 20

    func recallCase(_ input: inout RequestReader) async throws -> RecallCase {
        let number: LogIndex = try input.subject(.recall)
        guard let found = try await RecallCase.load(number, client) else {
            throw InvalidRequest([.recall: Phrase("There is no such recall.")])
        }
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
    func consequences(ofConfirming recall: RecallCase) async throws -> Phrase {
        try await requireConfirmable(recall)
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
        sentences += try await warningAboutLaterEnergy(in: recall)
        let reasons: V1.DocumentHeader = try await header(recall.first.document)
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
        guard recall.pending.status == .open else { return [] }
        var readings: FalseReadings = recall.readings
        let named: UInt64 = try await client.get(.recallPlan(readings)).ranges.kilowattHours
        readings.document = nil
        let all: UInt64 = try await client.get(.recallPlan(readings)).ranges.kilowattHours
        guard all > named else { return [] }
        return [
            Phrase(
                """
                {amount} kWh from these devices and days were issued after the opening, and are \
                not in this recall. Open another one for them.
                """, ["amount": all - named])
        ]
    }

    /// The second reviewer's own node computes the D-RECs again, instead of trusting the first.
    private func requireConfirmable(_ recall: RecallCase) async throws {
        guard !recall.unconfirmed.isEmpty else { throw refusal(of: recall) }
        let open: [V1.Recall] = recall.recalls.filter { $0.status == .open }
        guard !open.isEmpty else { return }
        guard recall.first.opener != account else {
            throw ClientFailure.refused(
                Phrase("You opened this recall, so another reviewer must confirm it."))
        }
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

    func confirmRecall(_ input: inout RequestReader) async throws -> Outcome {
        let recall: RecallCase = try await recallCase(&input)
        let note: String = input.words(.note)
        let isConfirmed: Bool = input.flag(.confirmed) ?? false
        try input.invalid.check()
        guard isConfirmed else {
            throw InvalidRequest([.confirmed: try await consequences(ofConfirming: recall)])
        }
        try await requireConfirmable(recall)
        let warnings: [Phrase] = try await warningAboutLaterEnergy(in: recall)
        try await Signer.repeatable { try await explain(note, about: recall) }
        for one in recall.unconfirmed {
            repeat {
                try await Signer.repeatable(if: one.entry != recall.unconfirmed.last?.entry) {
                    try await submit(.recall(ProtoRecall(.confirm, of: one)))
                }
            } while try await !client.get(.recall(one.entry)).complete
        }
        let owed: UInt64 = try await recallCase(&input).owed
        let confirmed = Phrase(
            """
            The recall is confirmed, and its certificates are recalled. The producer owes \
            {owed} kWh.
            """, ["owed": owed])
        return Outcome(number: recall.number, message: Phrase(sentences: [confirmed] + warnings))
    }

    /// Replies in the recall's case, or in a new case if this account cannot write there.
    private func explain(_ note: String, _ files: [DocumentFile] = [], about recall: RecallCase)
        async throws
    {
        guard !note.isEmpty else { return }
        let first: V1.DocumentHeader = try await header(recall.first.document)
        let number: String = recall.number.urlText
        if let latest = try await client.first(.documents(author: account, kind: .case)),
            latest.number > recall.number,
            let sent = try await documents.open([latest]).first, sent.fields["note"] == note,
            latest.thread == first.number || sent.fields["recall"] == number,
            Set(sent.files.map(\.hash)) == Set(files.map { Digest.sha256($0.bytes) })
        {
            // An interrupted run has sent it.
            return
        }
        guard first.author == account || first.readers.contains(account) else {
            let subject = Phrase("Recall {number}", ["number": number])
            _ = try await openCase(
                ["subject": subject.localized, "note": note, "recall": number], files: files,
                to: [.initiative, recall.first.opener, recall.first.producer])
            return
        }
        try await submit(reply(["note": note], files, to: first.number))
    }

    /// A second reviewer's objection changes nothing on the ledger.
    private func disagree(with recall: RecallCase, _ note: String) async throws -> Outcome {
        guard !note.isEmpty else { throw InvalidRequest([.note: Phrase("Say why you disagree.")]) }
        try await explain(note, about: recall)
        return Outcome(
            number: recall.number,
            message: Phrase(
                "Your objection is sent. The recall expires unless another confirms it."))
    }

    // MARK: Appeals

    func appeal(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Outcome {
        let recall: RecallCase = try await recallCase(&input)
        let note: String = input.words(.note, isRequired: true)
        try input.invalid.check()
        let confirmed: [V1.Recall] = recall.recalls.filter { $0.status == .confirmed }
        let sent: Outcome = .init(
            number: recall.number,
            message: Phrase(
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
        guard !actions.isEmpty else {
            throw ClientFailure.refused(Phrase("Only the producer or a holder can appeal."))
        }
        try await Signer.repeatable { try await explain(note, files, about: recall) }
        try await submit(inTurn: actions.map { .recall($0) })
        return sent
    }

    /// Upholds or dismisses a recall.
    func decideRecall(_ step: ProtoRecallStep, _ input: inout RequestReader) async throws -> Outcome
    {
        let recall: RecallCase = try await recallCase(&input)
        let note: String = input.words(.note)
        try input.invalid.check()
        if step == .dismiss, account != recall.first.opener, recall.pending.status == .open,
            try await client.get(.account(account)).kind.mayRecall
        {
            return try await disagree(with: recall, note)
        }
        let due: [V1.Recall] = recall.recalls.filter {
            step == .uphold
                ? $0.status == .appealed
                : $0.status == .open || $0.status.isContestable || $0.reviewerBanned == true
        }
        guard !due.isEmpty else { throw refusal(of: recall) }
        try await Signer.repeatable { try await explain(note, about: recall) }
        try await submit(inTurn: due.map { .recall(ProtoRecall(step, of: $0)) })
        return Outcome(
            number: recall.number,
            message: step == .uphold
                ? Phrase("The recall is final.") : Phrase("The recall is dismissed."))
    }
}
