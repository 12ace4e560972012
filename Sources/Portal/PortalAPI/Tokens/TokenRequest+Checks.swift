import Client
import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Ledger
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
            let found: DryRun = try await jobs.reader.dryRun(file, kind)
            return [
                "result": .object(found.result.members),
                "refusals": .array(found.refusals.map(\.json)),
            ]
        }
    }

    /// Attests the waiting entries that agree with the attestor's own readings.
    func attest() async throws -> ResultResponse {
        let account: AccountID = try await account(requiringAnyOf: .attesting)
        let query: FormValues = .init(encoded: http.uri.query ?? "")
        if let other = query.filled.first(where: { ReadChoice(rawValue: $0.name) == nil }) {
            throw TokenProblem(
                .badRequest, unknown: other.name, among: ReadChoice.allCases.map(\.rawValue))
        }
        return try await withTable(for: account, query) { file in
            let found: WaitingFindings = try await jobs.reader.waiting(file, of: nil)
            let agreeing: Set<UInt64> = .init(found.agreeing)
            let entries: [V1.Verification] = try await WaitingEvidence(
                for: account, owner: nil, context.client
            ).entries.filter { agreeing.contains($0.entry.rawValue) }
            var refusals: [CanonicalJSON] = []
            try await context.signer(account, caller.key).attest(entries, channel: .api) {
                entry, result in
                guard case .refused(let reason) = result else { return }
                refusals.append([
                    "entry": .unsigned(entry.entry.rawValue), "reason": .string("\(reason.phrase)"),
                ])
            }
            return [
                "attested": .integer(Int64(entries.count - refusals.count)),
                "refusals": .array(refusals), "absent": .integer(Int64(found.absentCount)),
                "differing": .integer(Int64(found.disputedCount)),
                "differingEntries": .array(found.disputed.map { .unsigned($0.entry) }),
                "left": .integer(Int64(found.agreeingCount - agreeing.count)),
            ]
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
