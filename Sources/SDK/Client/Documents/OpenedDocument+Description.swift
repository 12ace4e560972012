package import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import Wire

extension OpenedDocument {
    package var files: [Document.Attachment] { contents?.attachments ?? [] }

    /// The reason why the contents are missing.
    package var problem: Phrase? {
        isLost
            ? Phrase("Lost: no member has a copy. Ask its author to send it again.")
            : status.problem
    }

    package var json: CanonicalJSON { CanonicalJSON(self, as: Self.jsonFields) }

    package static let jsonFields: Fields<OpenedDocument> = .init("OpenedDocument") {
        Field("number", .entry) { $0.header.number.rawValue }
        Field("kind", .text, "Such as request, message or page.") { "\($0.header.kind)" }
        Field("author", .account) { $0.header.author.rawValue }
        Field("readers", .list(.account), "Its recipients.") { $0.header.readers.map(\.rawValue) }
        Field("time", .time) { $0.header.time.rawValue }
        Field("commitment", .digest, "The ledger's hash of its contents.") { $0.header.commitment }
        Field("withdrawn", .flag) { $0.header.withdrawn }
        Field("status", .enumeration, "Only with `found` does it have fields and files.") {
            $0.status
        }
        Field("lost", .flag, "Whether it is unavailable because no member has a copy.") {
            $0.isLost
        }
        Field(
            "fields", .map(.text),
            """
            The texts as its author stored them. In a sale, prices per MWh and amounts are in \
            the currency's minor unit, and `taxRate` is in hundredths of a percent.
            """
        ) { $0.fields }
        Field("files", .list(.record(fileFields))) { $0.files }
    }

    private static let fileFields: Fields<Document.Attachment> = .init("AttachedFile") {
        Field("name", .text) { $0.name }
        Field("slot", .text, "Its purpose, such as ownership, or its device, or empty.") { $0.slot }
        Field("bytes", .small, "Its size.") { $0.size }
        Field("sha256", .digest, "Names the file in `documents/{id}/{hash}`.") { $0.hash }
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
