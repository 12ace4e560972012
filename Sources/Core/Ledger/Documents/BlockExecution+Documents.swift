import Foundation
import Primitives
import Wire

/// Commitments to documents whose contents stay off the chain (L39).
extension BlockExecution {
    mutating func commitDocument(_ action: ProtoCommitDocument, by id: AccountID) throws {
        guard !action.kind.roles.isEmpty, action.kind != .claim || rules.storesClaimDocuments,
            action.kind != .share || rules.storesShareDocuments
        else {
            throw Refusal(.documentInvalid, "kind")
        }
        try checkCommitment(action.commitment, "commitment")
        try checkRegistryStep(of: action)
        try noteInvoice(action, by: id)
        let number: LogIndex = action.document == 0 ? nextIndex : LogIndex(action.document - 1)
        let value: ProtoDocumentValue =
            try action.commitment.isEmpty
            ? withdrawn(number, action, by: id) : committed(number, action, by: id)
        set(value, for: .document(number))
        var event: ProtoDocumentCommitted = ProtoDocumentCommitted()
        event.document = number.rawValue
        event.author = value.author
        event.kind = value.kind
        event.readers = value.readers
        event.thread = value.thread == 0 ? number.rawValue : value.thread - 1
        event.withdrawn = value.withdrawn
        record(.documentCommitted(event))
        noteChange(of: .thread, event.thread)
        noteChange(of: .documents, value.author)
    }

    /// Whose turn a step was is left to its readers, since it moves nothing here (L78).
    private func checkRegistryStep(of action: ProtoCommitDocument) throws {
        guard action.kind == .registry, !action.commitment.isEmpty else {
            guard action.certificates.isEmpty, action.step == .unspecified else {
                throw Refusal(.documentInvalid, "certificates")
            }
            return
        }
        try requireRules(\.storesRegistryDocuments, "kind")
        guard ProtoRegistryStep.allCases.dropFirst().contains(action.step), action.thread == 0,
            try checkRanges(action.certificates).allSatisfy({ $0.eacs != nil })
        else {
            throw Refusal(.documentInvalid, "step", "It names a step and whole MWh.")
        }
    }

    /// The ledger cannot read an invoice's number, but it can tell that the author's check of it
    /// has missed another invoice (L79).
    private mutating func noteInvoice(_ action: ProtoCommitDocument, by id: AccountID) throws {
        guard action.checkedBefore > 0 else { return }
        try requireRules(\.checksInvoiceNumbers, "checked_before")
        guard action.kind == .message else { throw Refusal(.documentInvalid, "checked_before") }
        var own: ProtoLimitValue = try limit(.limit(of: id, year: 0))
        guard own.lastInvoice < action.checkedBefore else {
            throw Refusal(
                .documentInvalid, "checked_before", "Another invoice was sent meanwhile.",
                limit: own.lastInvoice)
        }
        own.lastInvoice = nextIndex.rawValue
        set(own, for: .limit(of: id, year: 0))
    }

    func requireDocument(_ number: LogIndex, _ field: String) throws -> ProtoDocumentValue {
        guard let value = try state.document(number), !value.withdrawn else {
            throw Refusal(.documentUnknown, field)
        }
        return value
    }

    private func committed(
        _ number: LogIndex, _ action: ProtoCommitDocument, by id: AccountID
    ) throws -> ProtoDocumentValue {
        // A suspended account must be able to appeal.
        let account: ProtoAccountValue = try authorise(
            action.kind.roles, for: id, evenIfSuspended: action.kind == .case)
        if action.document > 0 {
            let old: ProtoDocumentValue = try requireDocument(number, "document")
            guard old.author == id.rawValue else { throw Refusal(.documentUnknown, "document") }
            guard [.page, .evidence, .claim].contains(old.kind) else {
                throw Refusal(.documentFixed, "document")
            }
            guard old.kind == action.kind, old.thread == action.thread else {
                throw Refusal(.documentInvalid, "kind", "A new version keeps its kind and thread.")
            }
        }
        try checkReaders(of: action, author: id)
        try checkThread(of: action, author: id)
        if rules.limitsCasesOfSuspendedAccounts, account.status == .suspended, action.thread == 0,
            id != .initiative,
            try !action.readers.contains(
                where: [AccountID.initiative.rawValue, state.sponsor(of: id)].contains)
        {
            throw Refusal(
                .documentInvalid, "readers",
                "A suspended account opens cases only with its sponsor or the initiative.")
        }
        var value: ProtoDocumentValue = ProtoDocumentValue()
        value.author = id.rawValue
        value.kind = action.kind
        value.commitment = action.commitment
        value.readers = action.readers
        value.thread = action.thread
        value.certificates = action.certificates
        value.step = action.step
        value.entry = nextIndex.rawValue
        value.time = context.time.rawValue
        return value
    }

    private func withdrawn(
        _ number: LogIndex, _ action: ProtoCommitDocument, by id: AccountID
    ) throws -> ProtoDocumentValue {
        var value: ProtoDocumentValue = try requireDocument(number, "document")
        if value.author == id.rawValue {
            try authorise(value.kind.roles, for: id, evenIfSuspended: true)
        } else if rules.withdrawsApplications, value.kind == .case, value.thread == 0,
            value.readers == [id.rawValue],
            try state.account(id)?.sponsor == value.author
        {
            // An applicant's papers become a case that its sponsor opens.
            try authorise(value.kind.roles, for: id, evenIfSuspended: true)
        } else if value.kind == .page, try mayGovern(id) {
            try requireInitiative(id)
        } else {
            throw Refusal(.documentUnknown, "document")
        }
        guard action.kind == value.kind, action.readers.isEmpty, action.thread == 0 else {
            throw Refusal(
                .documentInvalid, "kind", "A withdrawal names only the document and its kind.")
        }
        // The buyer learns that the seller was faster, before it sends new terms.
        guard value.sale == 0 else {
            throw Refusal(.requestUsed, "document", "It opened sale \(value.sale - 1).")
        }
        value.withdrawn = true
        return value
    }

    private func checkReaders(of action: ProtoCommitDocument, author: AccountID) throws {
        let readers: [UInt64] = action.readers
        // Nobody but its author may read an inspection's plan.
        let fewest: Int =
            rules.allowsCasesWithoutReaders && [.case, .registry].contains(action.kind) ? 0 : 1
        let allowed: ClosedRange<Int> =
            [.page, .claim].contains(action.kind) ? 0...0 : fewest...LedgerLimits.documentReaders
        guard allowed.contains(readers.count), !readers.contains(author.rawValue),
            zip(readers, readers.dropFirst()).allSatisfy({ $0 < $1 })
        else {
            throw Refusal(
                .documentInvalid, "readers",
                "Pages and claims have no readers. Other documents name \(fewest) to "
                    + "\(LedgerLimits.documentReaders) other accounts, ascending.")
        }
        for reader in readers { _ = try requireAccount(AccountID(reader), "readers") }
    }

    private func checkThread(of action: ProtoCommitDocument, author: AccountID) throws {
        func require(_ holds: Bool, _ detail: String) throws {
            guard holds else { throw Refusal(.documentInvalid, "thread", detail) }
        }
        guard action.thread > 0 else {
            return try require(action.kind != .message, "A message replies to a request.")
        }
        // A thread outlives its first document: accepting a counter-offer withdraws that.
        guard let first = try state.document(LogIndex(action.thread - 1)) else {
            throw Refusal(.documentUnknown, "thread")
        }
        try require(first.thread == 0, "A reply names the thread's first document.")
        try require(
            ![.page, .claim].contains(first.kind)
                && first.kind == (action.kind == .message ? .request : action.kind),
            "The thread takes no document of this kind.")
        try require(
            ([author] + action.readers.map { AccountID($0) }).allSatisfy(first.parties.contains),
            "Only the thread's participants write and read replies.")
        try require(
            action.kind != .request || first.author == author.rawValue,
            "Only the buyer sends new terms.")
    }
}
