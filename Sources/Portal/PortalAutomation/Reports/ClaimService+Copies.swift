import Claims
import Client
import Foundation
import LedgerSchema
import Logging
import PortalCore
package import Primitives
import Wire
import Workflows

/// A redeemed claim is also stored as a private document. Without it, a buyer at another portal
/// would be asked to redeem the same consumption again.
extension ClaimService {
    private func business(_ account: AccountID, _ key: SigningKey, isFromToken: Bool = false)
        -> Business
    {
        Business(
            context.signer(account, key), channel: isFromToken ? .api : .web,
            preparePhoto: PhotoEncoder.prepare)
    }

    /// A failure is logged, and the claim's next redemption tries again.
    ///
    /// - Returns: the copy's commitment.
    func copy(_ claim: StoredClaim, key: SigningKey, isFromToken: Bool) async -> String? {
        do {
            return try await business(claim.account, key, isFromToken: isFromToken)
                .copyClaim(claim.id, files: claim.essentialFiles())?.hex
        } catch {
            context.logger.warning(
                "claim not copied", metadata: ["account": "\(claim.account)", "error": "\(error)"])
            return nil
        }
    }

    /// Brings back the account's claims that this portal lacks, or has in an older state.
    package func recoverClaims(of account: AccountID, key: SigningKey) async throws {
        let business: Business = business(account, key)
        let stored: [StoredClaim] = try StoredClaim.all(of: account, in: folder)
        let known: [Digest] = stored.compactMap { $0.record.copy.flatMap(Digest.init(hex:)) }
        let copies: [ClaimCopy] = try await business.claimCopies(except: Set(known))
        for copy in copies.prefix(StoredClaim.limit - min(stored.count, StoredClaim.limit - 1)) {
            // One that cannot be read now must not close the list of the others.
            guard let files = try? await business.files(of: copy),
                let bytes = files[StoredClaim.recordName],
                let record = try? JSONDecoder().decode(StoredClaim.Record.self, from: Data(bytes))
            else { continue }
            var claim: StoredClaim = StoredClaim(record.request, of: account, in: folder)
            guard claim.id == copy.id, (try? reserve(claim)) != nil else { continue }
            defer { release(claim) }
            claim.record = record
            claim.record.copy = copy.commitment.hex
            // Plan and report are computed again, from the ledger as it is now.
            claim.record.step = .plan
            claim.record.isDone = false
            claim.record.problem = nil
            try write(files, of: claim)
        }
    }

    private func write(_ files: [String: [UInt8]], of claim: StoredClaim) throws {
        for (name, bytes) in files {
            if name.hasPrefix(ClaimFolder.keptPrefix) {
                if let file = try? ClaimFile(parsing: bytes) { try claim.folder.keep(file) }
            } else if [ReportFiles.claim, "consumption-0"].contains(name) {
                try claim.folder.write(bytes, as: name)
            }
        }
        unlink(claim.folder.prefix + ClaimPlan.fileName)
        try claim.save()
    }

    /// Deletes a claim here, and its copy at all members.
    package func delete(_ claim: StoredClaim, key: SigningKey) async throws {
        try reserve(claim)
        defer { release(claim) }
        if claim.record.copy != nil {
            try await business(claim.account, key).eraseCopies(ofClaim: claim.id)
        }
        try claim.delete()
    }
}
