import Foundation
import Ledger
package import Localization
package import Primitives
package import Wire

/// A document as the chain shows it: who wrote to whom, and a commitment to the contents.
package struct DocumentRecord: Sendable {
    package let number: LogIndex
    package let value: ProtoDocumentValue

    package init(number: LogIndex, value: ProtoDocumentValue) {
        self.number = number
        self.value = value
    }

    package var author: AccountID { AccountID(value.author) }
    package var commitment: Digest { Digest(bytes: value.commitment) ?? .zero }
    /// The number of the thread's first document, which may be this one.
    package var thread: LogIndex { value.thread == 0 ? number : LogIndex(value.thread - 1) }
}

extension DocumentRecord: NumberedItem {
    package static let fields: Fields<DocumentRecord> = Fields("Document") {
        Field("number", "Document", .entry) { $0.number.rawValue }
        Field("kind", "Kind", .choice) { $0.value.kind }
        Field("author", "Author", .account) { $0.value.author }
        Field("readers", "Readers", .list(.account)) { $0.value.readers }
        Field("thread", "Thread", .entry, about: "Its first document.") { $0.thread.rawValue }
        Field("commitment", "Commitment", .hash) { $0.value.commitment }
        Field("entry", "Ledger entry", .entry, about: "Of its latest version.") { $0.value.entry }
        Field("time", "Time", .time) { $0.value.time }
        Field("withdrawn", "Withdrawn", .flag) { $0.value.withdrawn }
        Field("sale", "Sale", .entryPlusOne, about: "That a request opened.") { $0.value.sale }
        Field("certificates", "Certificates", Kind.list(.drecs).later { $0.isEmpty }) {
            $0.value.certificates
        }
        Field("step", "Step", Kind<ProtoRegistryStep>.choice.later { $0 == .unspecified }) {
            $0.value.step
        }
    }

    package static let list: ListDescription<DocumentRecord> = ListDescription(
        "documents", Phrase("Documents"), verb: "document list",
        count: { Phrase("{count} document", plural: "{count} documents", count: $0) },
        filters: [
            Filter(.documentParty, "party", "Author or reader", .account) {
                $0.value.parties.map { .number($0.rawValue) }
            },
            Filter(.documentAuthor, "author", "Author", .account) { [.number($0.value.author)] },
            Filter(.documentKind, "kind", "Kind", .choice(ProtoDocumentKind.self)) {
                [.choice($0.value.kind)]
            },
            Filter(.documentThread, "thread", "Thread", .entry) { [.number($0.thread.rawValue)] },
            Filter(
                .documentStarts, "starts", "Starts a thread", .choice(ProtoDocumentKind.self),
                about: "Only the first documents of threads of this kind."
            ) { $0.value.thread == 0 ? [.choice($0.value.kind)] : [] },
        ])

    package static let numbers: ItemNumbers = .leaves(.document)
    package var position: UInt64 { number.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> DocumentRecord? {
        try records.message(ProtoDocumentValue.self, for: .document(LogIndex(number)))
            .map { DocumentRecord(number: LogIndex(number), value: $0) }
    }
}

/// The action that commits to a document, and its event.
enum DocumentActions {
    static let commit: Action<ProtoCommitDocument> = Action(
        AnyAction.commitDocument, Phrase("Record a document’s fingerprint"),
        sentence: Phrase("{who} sent or withdrew a document")
    ) {
        Field("document", "Document", .entryPlusOne, about: "Null for a new one.") { $0.document }
        Field("kind", "Kind", .choice) { $0.kind }
        Field("commitment", "Commitment", .hashOrNone, about: "Null withdraws.") { $0.commitment }
        Field("readers", "Readers", .list(.account)) { $0.readers }
        Field("thread", "Thread", .entryPlusOne) { $0.thread }
        Field("certificates", "Certificates", Kind.list(.drecs).later { $0.isEmpty }) {
            $0.certificates
        }
        Field("step", "Step", Kind<ProtoRegistryStep>.choice.later { $0 == .unspecified }) {
            $0.step
        }
        Field("checkedBefore", "Invoice number checked up to", .laterNumber) { $0.checkedBefore }
    }

    static let committed: Event<ProtoDocumentCommitted> = Event<ProtoDocumentCommitted>(
        .documentCommitted, Phrase("Document changed"), .document
    ) {
        Field("document", "Document", .entry) { $0.document }
        Field("kind", "Kind", .choice) { $0.kind }
        Field("author", "Author", .account) { $0.author }
        Field("readers", "Readers", .list(.account)) { $0.readers }
        Field("thread", "Thread", .entry) { $0.thread }
        Field("withdrawn", "Withdrawn", .flag) { $0.withdrawn }
    }.inHistories { [$0.author] + $0.readers }
}

extension ProtoDocumentKind: Labelled {
    package var phrase: Phrase {
        switch self {
        case .page: Phrase("Project page")
        case .evidence: Phrase("Device papers")
        case .request: Phrase("Purchase request")
        case .message: Phrase("Message")
        case .case: Phrase("Case")
        case .claim: Phrase("Claim")
        case .registry: Phrase("Step at a registry")
        case .share: Phrase("Share of a sale")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}
