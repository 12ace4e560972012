import Claims
import Client
import Ledger
import LedgerSchema
package import Primitives
import Wire

/// A redeemed claim is also stored as a private document. Without it, a buyer with another
/// directory or at another portal could not count its redemptions.
extension ClaimFolder {
    private static let copiesName: String = "copies.json"

    /// The commitments of the copies whose claims the folder has.
    package func knownCopies() throws -> Set<Digest> {
        let commitments: [String] = try load(Self.copiesName) ?? []
        return Set(commitments.compactMap(Digest.init(hex:)))
    }

    private func remember(_ copy: Digest) throws {
        try save(knownCopies().union([copy]).map(\.hex).sorted(), as: Self.copiesName)
    }

    /// Whether a copy has a claim that the folder lacks.
    package func lacksClaims(of copy: ClaimCopy.Contents) throws -> Bool {
        try copy.claims.contains { try kept($0.id) == nil }
    }

    /// Keeps the claims of a copy. An unredeemed plan stays as it is.
    package func merge(_ copy: ClaimCopy.Contents) throws {
        for file in copy.claims { try keep(file) }
        let own: String? = try bytes(ReportFiles.claim).map { Digest.sha256($0).hex }
        if own.map(copy.latest.claim.restates.contains) ?? true {
            try write(copy.latest.bytes, as: ReportFiles.claim)
        }
        if let factors = copy.factors, try bytes(Self.factorsName) == nil {
            try write(factors, as: Self.factorsName)
        }
        try remember(copy.commitment)
    }

    /// Merges the account's copies of a claim.
    ///
    /// - Returns: those that could be read.
    @discardableResult
    package func fetchCopies(of request: ClaimRequest, from business: Business) async throws
        -> [ClaimCopy]
    {
        let known: Set<Digest> = try knownCopies()
        var merged: [ClaimCopy] = []
        for copy in try await business.claimCopies() where copy.id == request.subjectID {
            if !known.contains(copy.commitment) {
                guard let contents = await business.contents(of: copy) else { continue }
                try merge(contents)
            }
            merged.append(copy)
        }
        return merged
    }

    /// Stores the folder's claims, unless a copy has them all. It loses none of an earlier copy.
    func storeCopy(of request: ClaimRequest, by business: Business) async throws {
        let done: FinishedOperation<Void> = try await business.signer.run(
            OperationRequest("store-claim", roles: .trading), channel: business.channel
        ) { plan in
            let copies: [ClaimCopy] = try await fetchCopies(of: request, from: business)
            var files: [String: [UInt8]] = [:]
            for file in try keptClaims() where request.isSubject(of: file.claim) {
                files[Self.keptName(file.id)] = file.bytes
            }
            guard !copies.contains(where: { $0.fileNames.isSuperset(of: files.keys) }) else {
                return
            }
            files[Self.factorsName] = try bytes(Self.factorsName)
            // A colleague may be storing the first copy too.
            if copies.isEmpty { plan.require(unchanged: .documents(of: business.account)) }
            try plan.add(
                business.copy(ofClaim: request.subjectID, files: files, replacing: copies.first))
        }
        guard case .commitDocument(let stored) = done.receipts.first?.action,
            let commitment = stored.commitment
        else { return }
        try remember(commitment)
    }
}
