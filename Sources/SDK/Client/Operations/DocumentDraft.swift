import Foundation
package import Ledger
import Localization
package import Primitives
package import Wire

/// A document that a plan will upload and commit to.
package struct DocumentDraft: Sendable {
    /// A file with its place in the document.
    package typealias File = (attachment: Document.Attachment, bytes: [UInt8])

    package let kind: ProtoDocumentKind
    package var fields: [String: String]
    package var files: [File]
    package var readers: [AccountID]
    /// The first document of the thread that it joins.
    package var thread: LogIndex?
    package var replaces: LogIndex?
    /// Fields whose values are the entries of earlier steps. Readers see them as other fields.
    package var references: [String: Plan.Step]
    /// For a registry's document.
    package var certificates: [ProtoRange] = []
    package var registryStep: ProtoRegistryStep = .unspecified

    /// The contents are hashed before any step has an entry, so they name steps by distance.
    private static let distanceSuffix: String = ".back"

    package init(
        _ kind: ProtoDocumentKind, _ fields: [String: String], files: [File] = [],
        readers: [AccountID] = [], thread: LogIndex? = nil, replaces: LogIndex? = nil,
        references: [String: Plan.Step] = [:]
    ) {
        self.kind = kind
        self.fields = fields
        self.files = files
        self.readers = readers
        self.thread = thread
        self.replaces = replaces
        self.references = references
    }

    /// The contents for the step at a position.
    func contents(at position: Int, salt: [UInt8]) throws -> Document {
        var all: [String: String] = fields
        for (name, step) in references {
            all[name + Self.distanceSuffix] = String(position - step.position)
        }
        let attachments: [Document.Attachment] = files.map(\.attachment)
        guard let document = Document(kind, fields: all, attachments: attachments, salt: { salt })
        else { throw ClientFailure.refused(Phrase("The request is too large.")) }
        return document
    }

    func action(committingTo commitment: Digest, by author: AccountID) -> ProtoCommitDocument {
        var action: ProtoCommitDocument = .init()
        // An action names a document by its number plus 1, so that 0 can stand for none.
        action.document = replaces.map { min($0.rawValue, .max - 1) + 1 } ?? 0
        action.thread = thread.map { min($0.rawValue, .max - 1) + 1 } ?? 0
        action.kind = kind
        action.commitment = .init(commitment.bytes)
        action.readers = Set(readers).subtracting([author]).map(\.rawValue).sorted()
        action.certificates = certificates
        action.step = registryStep
        return action
    }

    /// A stored document's fields, with each distance replaced by the entry that it names.
    static func resolving(_ fields: [String: String], at entry: LogIndex) -> [String: String] {
        var resolved: [String: String] = fields
        for (name, text) in fields where name.hasSuffix(distanceSuffix) {
            resolved[name] = nil
            guard let distance = UInt64(text), distance <= entry.rawValue else { continue }
            resolved[String(name.dropLast(distanceSuffix.count))] = "\(entry.rawValue - distance)"
        }
        return resolved
    }
}
