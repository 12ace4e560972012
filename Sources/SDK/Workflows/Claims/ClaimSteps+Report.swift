package import Claims
import Client
import Foundation
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Verifier

/// What a report counts and proves.
private struct ReportContent {
    let file: ClaimFile
    let redemptions: [V1.Redemption]
    /// Whether the ledger has the claim as current.
    let isRecorded: Bool
    var warnings: [Phrase] = []
}

/// The report's ZIP file.
extension ClaimSteps {
    /// Writes the report on all that is redeemed, and copies its small files into the folder.
    /// It replaces an earlier report only when it is complete.
    package func report(to path: String) async throws -> ClaimReport {
        let file: ClaimFile = try folder.claim()
        let content: ReportContent = try await content(of: file)
        let draft: String = path + ".new"
        defer { unlink(draft) }
        let report: ClaimReport
        do {
            report = try await write(content, to: draft)
        } catch is ClaimFailure {
            // The first block after a day without any may have come between two proofs.
            report = try await write(content, to: draft)
        }
        let handle: FileHandle = try FileHandle(forUpdating: URL(fileURLWithPath: draft))
        defer { try? handle.close() }
        guard try handle.seekToEnd() < ClaimLimits.archiveBytes else { throw Self.tooLarge }
        try handle.synchronize()
        try folder.keep(file)
        guard rename(draft, path) == 0 else {
            throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO)
        }
        let archive: ZipReader = try ZipReader(path: path, memberLimit: ClaimLimits.members)
        for name in [ReportFiles.cdp, ReportFiles.match, ReportFiles.page, ReportFiles.report] {
            try folder.write(archive.contents(name, limit: Int(Int32.max)), as: name)
        }
        return report
    }

    /// Once the ledger records claims, a report counts nothing that another could count too.
    private func content(of file: ClaimFile) async throws -> ReportContent {
        let counted: [V1.Redemption] = try await redemptions(during: file.claim).filter(file.counts)
        guard !counted.isEmpty else {
            throw ClientFailure.refused(Phrase("Nothing is redeemed for this claim yet."))
        }
        let standing: ClaimStanding = try await standing(of: file)
        let bound: [V1.Redemption] = counted.filter { $0.claim != nil }
        guard !bound.isEmpty, standing.unreplaced.isEmpty else {
            throw ClientFailure.refused(
                Phrase(
                    """
                    This claim is not recorded on the ledger yet. Plan it again and redeem the \
                    plan, even if it needs no more certificates.
                    """))
        }
        var content: ReportContent = ReportContent(
            file: file, redemptions: bound, isRecorded: standing.isKnown)
        let unbound: UInt64 = counted.filter { $0.claim == nil }.flatMap(\.ranges).kilowattHours
        if unbound > 0 {
            content.warnings.append(
                Phrase(
                    """
                    {amount} kWh that you redeemed for this period are not bound to this claim, \
                    and do not count. To bind them, plan again and redeem the plan.
                    """,
                    ["amount": unbound]))
        }
        return content
    }

    private static var tooLarge: ClientFailure {
        .refused(Phrase("The report would exceed 4 GB or 60,000 files."))
    }

    /// The figures are computed from the written inputs, exactly as a verifier will.
    private func write(_ content: ReportContent, to path: String) async throws
        -> ClaimReport
    {
        let loader: ProofLoader = try await ProofLoader(client)
        try DurableFile.replace(path, with: [], isSecret: true)
        try await writeInputs(content, loader, to: ZipWriter(path: path))
        // Adding to a ZIP file overwrites its directory, so the inputs are read from a copy.
        let copy: String = path + ".new"
        try FileManager.default.copyItem(atPath: path, toPath: copy)
        defer { unlink(copy) }
        let inputs: ZipReader = try ZipReader(path: copy, memberLimit: .max)
        guard inputs.names.count + ReportFiles.computed.count <= ClaimLimits.members else {
            throw Self.tooLarge
        }
        var audit: ClaimAudit = try ClaimAudit(
            ReportFiles(inputs.names + ReportFiles.computed), read: inputs.contents)
        let writer: ZipWriter = try ZipWriter(path: path, appending: true)
        var (current, size): (String, Int) = ("", 0)
        let report: ClaimReport = try audit.run(genesis: loader.genesis) { name, bytes in
            size += bytes.count
            guard size < ClaimLimits.archiveBytes else { throw Self.tooLarge }
            try name == current ? writer.append(bytes) : writer.add(name, bytes)
            current = name
        }
        try writer.finish()
        if report.leftOut > 0 { try folder.save(audit.leftOut.merged, as: ClaimFolder.leftOutName) }
        return report
    }

    private func writeInputs(
        _ content: ReportContent, _ loader: ProofLoader, to writer: ZipWriter
    ) async throws {
        let file: ClaimFile = content.file
        try writer.add(ReportFiles.claim, file.bytes)
        for id in file.claim.restates {
            try writer.add(ReportFiles.restated(id), folder.kept(id)?.bytes ?? [])
        }
        var counts: [String: Int] = [:]
        loader.keep = { kind, bytes in
            counts[kind, default: 0] += 1
            try writer.add(ReportFiles.proof(of: kind, counts[kind, default: 0]), bytes)
        }
        var (devices, countries): (Set<DeviceID>, Set<String>) = (
            [], Set(file.claim.sites.map(\.country))
        )
        try await loader.forEachPart(of: content.redemptions.flatMap(\.ranges).merged) {
            statement in
            devices.formUnion(statement.sourceDevices)
            countries.formUnion(statement.projects.map(\.country))
        }
        let ascending: [DeviceID] = devices.sorted()
        try await loader.load(devices: ascending)
        if content.isRecorded { try await loader.load(.claims(file.digests, of: account)) }
        let suspended: [String] = try await client.suspended(among: ascending).map { "\($0)" }
        let warning: Phrase = Phrase(
            """
            These devices or their owners are suspended: {devices}. The report leaves out the \
            certificates that this puts in doubt.
            """,
            ["devices": PhraseValue.abridged(suspended)])
        try folder.save(
            content.warnings + (suspended.isEmpty ? [] : [warning]), as: ClaimFolder.warningsName)
        var declared: Declarations = try folder.declarations(
            for: countries, standard: standardFactors)
        declared.projects = try await projects(with: loader.devices)
        let doubted: [DRECRange] = content.redemptions.unprovenDoubts
        if !doubted.isEmpty { declared.doubted = doubted.map(DoubtedRun.init) }
        try writer.add(ReportFiles.declared, declared.canonicalJSON().canonicalBytes)
        try writer.finish()
    }

    private func projects(with devices: ProvedDevices) async throws -> [Declarations.Project] {
        var pages: [V1.Listing] = []
        for owner in devices.owners.sorted() {
            var query: MarketQuery = MarketQuery()
            (query.sellers, query.order) = ([owner], .newest)
            pages += try await client.listings(query).map(\.value).filter {
                $0.offer == nil
                    && DeviceRanges(kept: $0.devices).devices.contains(where: devices.contains)
            }
        }
        return pages.compactMap { page in
            guard var name = page.name else { return nil }
            while name.utf8.count > ClaimLimits.nameBytes { name = name.dropLast(2) + "…" }
            return Declarations.Project(
                name: name, goals: page.goals, peopleServed: Int(page.peopleServed))
        }
    }
}
