import Claims
import Client
import Foundation
import PortalCore
package import Primitives
import Wire
import Workflows

/// The claims that a command or another portal has stored as private documents.
extension ClaimService {
    private func business(_ account: AccountID, _ key: SigningKey) -> Business {
        Business(context.signer(account, key), channel: .web, preparePhoto: PhotoEncoder.prepare)
    }

    /// Brings back the account's claims that this portal lacks, or has in an older state.
    package func recoverClaims(of account: AccountID, key: SigningKey) async throws {
        let business: Business = business(account, key)
        let stored: [StoredClaim] = try StoredClaim.all(of: account, in: folder)
        let known: [Digest] = try stored.flatMap { try $0.folder.knownCopies() }
        let copies: [ClaimCopy] = try await business.claimCopies(except: Set(known))
        for copy in copies.prefix(StoredClaim.limit - min(stored.count, StoredClaim.limit - 1)) {
            // One that cannot be read now must not close the list of the others.
            guard let contents = await business.contents(of: copy) else { continue }
            let claim: StoredClaim = .init(
                ClaimRequest(contents.latest.claim), of: account, in: folder)
            guard (try? reserve(claim)) != nil else { continue }
            defer { release(claim) }
            if try claim.folder.lacksClaims(of: contents) {
                // Plan and report are computed again, and the older upload must not undo the copy.
                unlink(claim.uploadPath)
                unlink(claim.folder.prefix + ClaimPlan.fileName)
                try claim.save()
            }
            try claim.folder.merge(contents)
        }
    }

    /// Deletes a claim here, and its copy at all members.
    package func delete(_ claim: StoredClaim, key: SigningKey) async throws {
        try reserve(claim)
        defer { release(claim) }
        if try !claim.files(ClaimFolder.keptPrefix).isEmpty {
            try await business(claim.account, key).eraseCopies(ofClaim: claim.id)
        }
        try await context.store.listErasure(StoredClaim.erasureKind, id: claim.name)
        try claim.delete()
    }
}
