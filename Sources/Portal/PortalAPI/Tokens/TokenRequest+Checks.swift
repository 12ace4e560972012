import Client
import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import LedgerSchema
import Localization
import PortalCore
import PortalImports
import Primitives
import Wire

/// Tables that are checked, and not stored.
extension TokenRequest {
    func dryRun(_ kind: Job.Kind, for account: AccountID, _ query: FormValues) async throws
        -> ResultResponse
    {
        try await withTable(for: account, query) { file in
            CanonicalJSON(try await jobs.reader.dryRun(file, kind), as: DryRun.fields)
        }
    }

    /// Attests the waiting entries that agree with the attestor's own readings.
    func attest() async throws -> ResultResponse {
        let account: AccountID = try await account(requiringAnyOf: .attesting)
        // The findings show whether a guess of a device's name is right.
        guard try await context.client.get(.account(account)).kind.attests != nil else {
            throw TokenProblem(.forbidden, "\(account) is not an attestor.")
        }
        let query: FormValues = .init(encoded: http.uri.query ?? "")
        let known: [String] = ReadChoice.allCases.flatMap(\.fieldNames)
        if let other = query.filled.first(where: { !known.contains($0.name) }) {
            throw TokenProblem(.badRequest, unknown: other.name, among: known)
        }
        return try await withTable(for: account, query) { file in
            let found: WaitingFindings = try await jobs.reader.waiting(file, of: nil)
            let agreeing: Set<UInt64> = .init(found.agreeing)
            let entries: [V1.Verification] = try await WaitingEvidence(
                for: account, owner: nil, context.client
            ).entries.filter { agreeing.contains($0.entry.rawValue) }
            var refusals: [AttestationResult.Refusal] = []
            let request: OperationRequest = .init("attestation-attest", roles: .attesting)
            try await context.signer(account, caller.key).run(set: request) { set in
                try await set.attest(entries, channel: .api) { entry, result in
                    guard case .refused(let reason) = result else { return }
                    refusals.append((entry.entry, reason.phrase))
                }
            }
            return CanonicalJSON(
                AttestationResult(
                    findings: found, attested: entries.count - refusals.count, refusals: refusals,
                    left: found.agreeingCount - agreeing.count))
        }
    }

    private func withTable(
        for account: AccountID, _ query: FormValues,
        _ check: (UploadedFile) async throws -> CanonicalJSON
    ) async throws -> ResultResponse {
        let choices: ReadChoices = .init(lookup: query.all)
        guard choices.servesClients != true || account == caller.account else {
            throw TokenProblem(
                .unprocessableContent, "Only an account's own users can send files for its clients."
            )
        }
        let path: String = jobs.files.temporary()
        defer { try? FileManager.default.removeItem(atPath: path) }
        _ = try await receive(to: path, for: account)
        do {
            return ResultResponse(
                json: try await check(
                    UploadedFile(
                        path: path, account: account, choices: choices,
                        replaces: query["replace"] == "yes")))
        } catch let problem as ImportProblem {
            throw TokenProblem(.unprocessableContent, problem.parameterText)
        }
    }
}

extension DryRun {
    static let fields: Fields<DryRun> = .init("ExpectedResult") {
        Field("result", .record(ImportResult.fields)) { $0.result }
        Field("refusals", .list(.record(RefusedRow.fields)), "The first 100.") { $0.refusals }
    }
}

/// The numbers of entries that an attestor's table settled, or could not.
struct AttestationResult: Described {
    typealias Refusal = (entry: LogIndex, reason: Phrase)

    let findings: WaitingFindings
    let attested: Int
    let refusals: [Refusal]
    let left: Int

    static let fields: Fields<AttestationResult> = .init("AttestationResult") {
        Field("attested", .small, "Entries that were attested now.") { $0.attested }
        Field("absent", .small, "Your table has none of their readings.") {
            $0.findings.absentCount
        }
        Field("differing", .small, "Entries that differ from your table.") {
            $0.findings.disputedCount
        }
        Field("differingEntries", .list(.entry), "The first 200.") {
            $0.findings.disputed.map(\.entry)
        }
        Field("refusals", .list(.record(refusalFields))) { $0.refusals }
        Field("left", .small, "Agreeing ones beyond 100,000. Send the table again.") { $0.left }
    }

    private static let refusalFields: Fields<Refusal> = .init {
        Field("entry", .entry) { $0.entry.rawValue }
        Field("reason", .text, "In English.") { $0.reason.description }
    }
}
