import Claims
import Client
package import Intake
package import Localization
import Primitives

/// The claim on a consumption file.
extension ClaimSteps {
    /// Writes the claim. The same consumption keeps its id. Any other restates every claim of the
    /// folder that was redeemed or reported.
    ///
    /// - Parameters:
    ///   - adding: whether the claim keeps the sites that the file lacks.
    ///   - secret: gives the salt with the content, so a lost claim can be made again.
    /// - Returns: remarks on the file.
    package func define(
        _ request: ClaimRequest, _ consumption: ConsumptionFile, zone: Zone?, adding: Bool,
        secret: [UInt8]
    ) async throws -> [Phrase] {
        let previous: ClaimFile? = try previousClaim(for: request)
        let earlier: [ClaimFile] = try folder.keptClaims().filter {
            request.isSubject(of: $0.claim)
        }
        func isDraft(_ file: ClaimFile) -> Bool {
            request.isSubject(of: file.claim) && !earlier.contains { $0.id == file.id }
        }
        let latest: [ClaimFile] = [previous].compactMap(\.self).filter(isDraft) + earlier.unreplaced
        var draft: [ConsumptionSite] = []
        if adding, let bytes = try folder.bytes(draftName) {
            let file: ClaimFile = try .init(parsing: bytes, name: draftName)
            if isDraft(file) { draft = file.claim.sites }
        }
        let (made, notes) = try request.claim(
            on: consumption, in: zone, keeping: draft,
            and: adding ? earlier.unreplaced.flatMap(\.claim.sites) : [])
        _ = try await client.get(.account(account))
        var claim: EnergyClaim = made
        for file in latest where earlier.allSatisfy({ file.includes(claim: $0.id) }) {
            claim.salt = file.claim.salt
            claim.restates = file.claim.restates
            guard claim == file.claim else { continue }
            try folder.write(file.bytes, as: ReportFiles.claim)
            return notes
        }
        try write(made, restating: earlier.map(\.id), secret: secret)
        return notes
    }

    /// The folder's claim, unless it is an unused one for another beneficiary or period.
    private func previousClaim(for request: ClaimRequest) throws -> ClaimFile? {
        guard try folder.bytes(ReportFiles.claim) != nil else { return nil }
        let file: ClaimFile = try folder.claim()
        guard request.isSubject(of: file.claim) else {
            guard try folder.kept(file.id) == nil else {
                throw ClientFailure.refused(
                    """
                    this directory has a redeemed claim for another beneficiary or period: \
                    choose a new one
                    """
                )
            }
            return nil
        }
        // Version 0.10.0 did not keep a claim that it only reported.
        let report: ClaimReport? = try? folder.load(ReportFiles.report)
        if report?.claim == file.id { try folder.keep(file) }
        return file
    }

    private func write(_ unsalted: EnergyClaim, restating ids: [String], secret: [UInt8]) throws {
        guard ids.count <= ClaimLimits.restatements else {
            throw ClientFailure.refused(Phrase("A claim can be restated 20 times at most."))
        }
        var claim: EnergyClaim = unsalted
        claim.restates = ids
        claim.salt =
            Digest.sha256(secret + Digest.sha256(try claim.canonicalJSON().canonicalBytes).bytes)
            .hex
        let bytes: [UInt8] = try claim.canonicalJSON().canonicalBytes
        guard bytes.count <= ClaimLimits.documentBytes else {
            throw ClientFailure.refused(
                Phrase(
                    "The consumption has too many separate rows. Add up the sites of each country.")
            )
        }
        try folder.write(ClaimFile(parsing: bytes).bytes, as: ReportFiles.claim)
    }

    /// The sites of the claims that a new one replaces, which it lacks; nil if there are none.
    func droppedSites(of file: ClaimFile) throws -> [String]? {
        guard try folder.kept(file.id) == nil else { return nil }
        let replaced: [ClaimFile] = try file.claim.restates.compactMap(folder.kept).unreplaced
        let present: [String: [ConsumptionSite]] = .init(grouping: file.claim.sites, by: \.identity)
        let dropped: [ConsumptionSite] = replaced.flatMap(\.claim.sites).filter { old in
            guard let new = present[old.identity]?.first, new.country == old.country else {
                return true
            }
            // Without a name, a correction cannot be told from another site's file.
            return old.isUnnamed && !new.includes(old)
        }
        return dropped.isEmpty ? nil : Set(dropped.map(\.name)).sorted()
    }
}

extension [ClaimFile] {
    /// The claims that none of the others restates.
    fileprivate var unreplaced: [ClaimFile] {
        let replaced: Set<String> = Set(flatMap(\.claim.restates))
        return filter { !replaced.contains($0.id) }
    }
}
