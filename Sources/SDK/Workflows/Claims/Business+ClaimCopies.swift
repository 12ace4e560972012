package import Claims
import Client
import Foundation
import Ledger
import LedgerSchema
package import Primitives
import Wire

/// A copy of a claim's files as a private document, which outlasts their directory or portal.
package struct ClaimCopy: Sendable {
    /// The redeemed claims of one beneficiary and period.
    package struct Contents: Sendable {
        package let latest: ClaimFile
        let claims: [ClaimFile]
        let factors: [UInt8]?
        let commitment: Digest
    }

    /// See ``ClaimRequest/subjectID``.
    package let id: String
    package let commitment: Digest
    fileprivate let document: OpenedDocument

    var fileNames: Set<String> {
        let ends: [String] = document.fields.filter { $0.key.hasPrefix("end.") }.map(\.value)
        return Set(ends.map { String($0.drop { $0 != ";" }.dropFirst()) })
    }
}

extension Business {
    /// The account's copies that can be read now.
    ///
    /// - Parameter known: the commitments of copies to leave out.
    package func claimCopies(except known: Set<Digest> = []) async throws -> [ClaimCopy] {
        let headers: [V1.DocumentHeader] = try await client.all(
            .documents(author: account, kind: .claim))
        return try await documents.open(
            headers.filter { !$0.withdrawn && !known.contains($0.commitment) }
        )
        .compactMap { document in
            document.fields["claim"].map {
                ClaimCopy(id: $0, commitment: document.header.commitment, document: document)
            }
        }
    }

    /// The document that stores a claim's files, in place of an earlier copy.
    func copy(ofClaim id: String, files: [String: [UInt8]], replacing old: ClaimCopy?)
        -> DocumentDraft
    {
        // A document has few attachments of limited size, so the files are joined and cut anew.
        var fields: [String: String] = ["claim": id]
        var joined: [UInt8] = []
        for (index, name) in files.keys.sorted().enumerated() {
            joined += files[name, default: []]
            fields["end.\(index)"] = "\(joined.count);\(name)"
        }
        let size: Int = Document.privateFiles.bytes
        let pieces: [DocumentFile] = stride(from: 0, to: joined.count, by: size).map {
            DocumentFile(name: "claim-\($0 / size)", bytes: Array(joined[$0...].prefix(size)))
        }
        return DocumentDraft(
            .claim, fields, files: pieces.map(\.attached), replaces: old?.document.header.number)
    }

    /// Nil if the copy's files cannot be fetched now, or hold no claim with its id.
    package func contents(of copy: ClaimCopy) async -> ClaimCopy.Contents? {
        guard let files = try? await files(of: copy) else { return nil }
        let claims: [ClaimFile] = files.filter { $0.key.hasPrefix(ClaimFolder.keptPrefix) }
            .compactMap { try? ClaimFile(parsing: $0.value) }
            .filter { ClaimRequest($0.claim).subjectID == copy.id }.sorted { $0.id < $1.id }
        guard let latest = claims.unreplaced.first else { return nil }
        return ClaimCopy.Contents(
            latest: latest, claims: claims, factors: files[ClaimFolder.factorsName],
            commitment: copy.commitment)
    }

    /// The files of a copy by their names. Any trading key may have written it.
    private func files(of copy: ClaimCopy) async throws -> [String: [UInt8]] {
        var joined: [UInt8] = []
        for piece in copy.document.files {
            joined += try await documents.file(piece, of: copy.document.header)
        }
        var files: [String: [UInt8]] = [:]
        var start: Int = 0
        while let field = copy.document.fields["end.\(files.count)"] {
            let parts: [Substring] = field.split(separator: ";", maxSplits: 1)
            guard parts.count == 2, let end = Int(parts[0]), (start...joined.count).contains(end),
                files.updateValue(Array(joined[start..<end]), forKey: String(parts[1])) == nil
            else { throw UnreadableDocument(.unknown) }
            start = end
        }
        return files
    }

    /// Erases a claim's copies at all members.
    package func eraseCopies(ofClaim id: String) async throws {
        _ = try await signer.run(.init("erase-claim", roles: .trading), channel: channel) { plan in
            for copy in try await claimCopies() where copy.id == id {
                plan.add(.withdrawal(of: copy.document.header))
            }
        }
    }
}
