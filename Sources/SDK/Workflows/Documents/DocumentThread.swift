package import Client
package import Ledger
package import Localization
package import Primitives
import Wire

/// The documents of a thread, oldest first, and its sales.
package struct DocumentThread: Sendable {
    package let first: OpenedDocument
    package let documents: [OpenedDocument]
    package let sales: [V1.Sale]

    package init?(_ documents: [OpenedDocument], sales: [V1.Sale] = []) {
        guard let first = documents.first else { return nil }
        (self.first, self.documents, self.sales) = (first, documents, sales)
    }

    package var number: LogIndex { first.header.number }
    package var parties: [AccountID] { [first.header.author] + first.header.readers }
    /// False while a member that holds some of it cannot be reached.
    package var isComplete: Bool { !documents.contains { $0.status == .unavailable } }
    package var json: CanonicalJSON { .array(documents.map(\.json)) }
}

extension OpenedDocument {
    package var files: [Document.Attachment] { contents?.attachments ?? [] }

    /// The reason why the contents are missing.
    package var problem: Phrase? {
        isLost
            ? Phrase("Lost: no member has a copy. Ask its author to send it again.")
            : status.problem
    }

    package var json: CanonicalJSON {
        [
            "number": .unsigned(header.number.rawValue), "kind": .string("\(header.kind)"),
            "author": .string("\(header.author)"),
            "readers": .array(header.readers.map { .string("\($0)") }),
            "time": .string("\(header.time)"), "commitment": .string(header.commitment.hex),
            "withdrawn": .boolean(header.withdrawn), "status": .string(status.rawValue),
            "lost": .boolean(isLost),
            "fields": .object(fields.mapValues { .string($0) }),
            "files": .array(
                files.map {
                    [
                        "name": .string($0.name), "slot": .string($0.slot),
                        "bytes": .integer(Int64($0.size)), "sha256": .string($0.hash.hex),
                    ]
                }),
        ]
    }
}

extension OpenedDocument.Status {
    package var problem: Phrase? {
        switch self {
        case .found: nil
        case .unknown: Phrase("There is no such document.")
        case .erased: Phrase("This document was erased.")
        case .forbidden: Phrase("You are not authorised to see this.")
        case .unavailable: Phrase("Unavailable: the member that holds it cannot be reached now.")
        }
    }
}

/// A document that a step needs cannot be read.
package struct UnreadableDocument: Error {
    package let status: OpenedDocument.Status

    /// Whether no member has a copy, so that trying again is of no use.
    package let isLost: Bool
    package let phrase: Phrase

    package init(_ status: OpenedDocument.Status) {
        self.status = status
        isLost = false
        phrase = Phrase(sentences: [status.problem].compactMap(\.self))
    }

    package init(_ document: OpenedDocument) {
        status = document.status
        isLost = document.isLost
        phrase = Phrase(sentences: [document.problem].compactMap(\.self))
    }
}

extension V1.Thread {
    /// The first and the last document, and for a party to a sale its requests and the seller's
    /// messages.
    func essentials(for account: AccountID) -> [V1.DocumentHeader] {
        guard let first = documents.first else { return [] }
        let seller: AccountID? = sales.first?.seller ?? first.readers.first
        let isParty: Bool = first.kind == .request && [first.author, seller].contains(account)
        let needed: [LogIndex?] = [
            first.number, documents.last?.number, documents.last { $0.kind == .request }?.number,
            sales.first?.request,
        ]
        return documents.filter { needed.contains($0.number) || isParty && $0.author == seller }
    }
}
