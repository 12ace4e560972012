import Claims
import Client
import Intake
import LedgerSchema
package import Localization
import Primitives

/// The claim on a buyer's consumption.
extension ClaimSteps {
    /// Writes the claim, with its earlier sites and those of the file. The same consumption keeps
    /// its id. Any other restates every claim of the folder that was redeemed or reported.
    ///
    /// - Parameter secret: gives the salt with the content, so a lost claim can be made again.
    /// - Returns: remarks on the file.
    package func define(_ request: ClaimRequest, _ change: ClaimChange, secret: [UInt8])
        async throws -> [Phrase]
    {
        let previous: ClaimFile? = try previousClaim(for: request)
        let earlier: [ClaimFile] = try folder.keptClaims().filter {
            request.isSubject(of: $0.claim)
        }
        func restatesAll(_ file: ClaimFile) -> Bool {
            earlier.allSatisfy { file.includes(claim: $0.id) }
        }
        let draft: ClaimFile? = earlier.contains { $0.id == previous?.id } ? nil : previous
        let latest: [ClaimFile] = [draft].compactMap(\.self) + earlier.unreplaced
        let current: ClaimFile? = latest.first(where: restatesAll)
        var applied: AppliedChange = try start(of: change, from: current.map { [$0] } ?? latest)
        let (made, notes) = try request.claim(on: change.upload, after: applied)
        _ = try await client.get(.account(account))
        let same: ClaimFile? = latest.filter(restatesAll).first { file in
            var claim: EnergyClaim = made
            claim.salt = file.claim.salt
            claim.restates = file.claim.restates
            return claim == file.claim
        }
        let file: ClaimFile =
            try same ?? Self.salted(made, restating: earlier.map(\.id), secret: secret)
        if !change.redeemsAgain { try await requireNoOtherClaim(than: file) }
        applied.claim = file.id
        try folder.save(applied, as: AppliedChange.fileName)
        try folder.write(file.bytes, as: ReportFiles.claim)
        return notes
    }

    /// The sites that a change starts from, without those that it removes.
    private func start(of change: ClaimChange, from claims: [ClaimFile]) throws -> AppliedChange {
        var applied: AppliedChange = .init(
            earlierSites: try SiteList(joining: claims.flatMap(\.claim.sites)).sites)
        if let last: AppliedChange = try folder.load(AppliedChange.fileName),
            claims.map(\.id) == [last.claim]
        {
            applied.removedSites = last.removedSites
            if last.isRepeated(by: change.upload) { applied = last }
        }
        applied.fingerprint = change.upload?.fingerprint
        applied.siteName = change.upload?.siteName
        applied.isAnotherSite = applied.isAnotherSite || change.isAnotherSite
        let known: Set<String> = applied.removedSites.union(applied.earlierSites.map(\.identity))
        if let name = change.removedSites.first(where: { !known.contains($0.lowercased()) }) {
            let names: [PhraseValue] = claims.flatMap(\.claim.sites).map { .user($0.name) }
            throw Self.unknownSite(name, among: names, isInFile: change.upload?.has(name) == true)
        }
        let removed: Set<String> = .init(change.removedSites.map { $0.lowercased() })
        applied.earlierSites.removeAll { removed.contains($0.identity) }
        applied.removedSites.formUnion(removed)
        return applied
    }

    private static func unknownSite(_ name: String, among names: [PhraseValue], isInFile: Bool)
        -> ClientFailure
    {
        let site: PhraseValue = .user(name)
        if isInFile {
            return .refused(
                Phrase("The file has {site}. To remove it, plan without the file.", ["site": site]))
        }
        let missing = Phrase("The claim has no site {site}.", ["site": site])
        let others = Phrase("Its sites are {sites}.", ["sites": PhraseValue.abridged(names)])
        return .refused(Phrase(sentences: [missing] + (names.isEmpty ? [] : [others])))
    }

    /// A report cannot count another claim's redemptions, so a plan would cover them again.
    /// Those before the claim's own latest redemption were already confirmed.
    private func requireNoOtherClaim(than file: ClaimFile) async throws {
        let others: [V1.Redemption] = try await redemptions(resembling: file.claim)
            .filter { $0.claim != nil }.sorted { $0.entry > $1.entry }
            .prefix { !file.includes(claim: $0.claim ?? "") }
        guard let latest = others.first, let id = latest.claim else { return }
        let cause = Phrase(
            """
            {amount} kWh are already redeemed for this beneficiary and time under claim \
            {claim}. To count them, plan for the same period and give its report as the \
            earlier report. If they cover other consumption, or that claim is lost, choose \
            to redeem again.
            """,
            ["amount": others.flatMap(\.ranges).kilowattHours, "claim": id])
        let spelling = Phrase(
            "To count them, also write the beneficiary as “{name}”.",
            ["name": PhraseValue.user(latest.beneficiary)])
        let isSpelledAlike: Bool = latest.beneficiary.isIdentical(to: file.claim.beneficiary)
        throw ClientFailure.refused(
            isSpelledAlike ? cause : Phrase(sentences: [cause, spelling]),
            advice: "Give --key FILE to fetch a stored claim, --restates ZIP, or --redeem-again.")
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

    private static func salted(_ unsalted: EnergyClaim, restating ids: [String], secret: [UInt8])
        throws -> ClaimFile
    {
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
        return try ClaimFile(parsing: bytes)
    }

    /// The sites of the claims that a new one replaces, which it lacks; nil if there are none.
    func droppedSites(of file: ClaimFile) throws -> [String]? {
        guard try folder.kept(file.id) == nil else { return nil }
        let replaced: [ClaimFile] = try file.claim.restates.compactMap(folder.kept).unreplaced
        let present: [String: [ConsumptionSite]] = .init(grouping: file.claim.sites, by: \.identity)
        let dropped: [ConsumptionSite] = replaced.flatMap(\.claim.sites).filter { old in
            present[old.identity]?.first?.country != old.country
        }
        return dropped.isEmpty ? nil : Set(dropped.map(\.name)).sorted()
    }
}

extension [ClaimFile] {
    /// The claims that none of the others restates.
    var unreplaced: [ClaimFile] {
        let replaced: Set<String> = Set(flatMap(\.claim.restates))
        return filter { !replaced.contains($0.id) }
    }
}
