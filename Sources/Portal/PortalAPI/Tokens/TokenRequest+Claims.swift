import Claims
import FormData
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import LedgerSchema
import PortalAutomation
import PortalCore
import Primitives
import Workflows

/// Claims and their reports for tokens.
extension TokenRequest {
    func perform(_ step: ClaimOperation) async throws -> ResultResponse {
        let account: AccountID = try await account(requiringAnyOf: .trading)
        try await claims.recoverClaims(of: account, key: caller.key)
        return try await withForm(Array(step.fields.keys)) { sent in
            let form: ClaimForm
            do { form = try ClaimForm(step, sent, of: account, claims) } catch let invalid
                as ClaimForm.Invalid
            {
                throw TokenProblem(
                    .unprocessableContent,
                    invalid.problems.sorted(by: <).map { "\($0): \($1)" }.joined(separator: " "),
                    fields: invalid.problems)
            }
            try await claims.start(
                form.claim, key: caller.key, isFromToken: true, store: form.store)
            let (claim, stage) = try claims.find(form.claim.id, of: account)
            if let problem = claim.problemText {
                throw TokenProblem(step == .plan ? .unprocessableContent : .conflict, problem)
            }
            return ResultResponse(
                json: try claim.json(stage), status: stage == .working ? .accepted : .ok,
                location: "\(TokenClient.path(actingFor: account))/claims/\(claim.id)")
        }
    }

    func listClaims() async throws -> ResultResponse {
        let account: AccountID = try await account(requiringAnyOf: .trading)
        try await claims.recoverClaims(of: account, key: caller.key)
        let all = try claims.all(of: account)
        return ResultResponse(json: ["items": .array(all.map { .object($0.summary($1)) })])
    }

    func claim() async throws -> ResultResponse {
        let (claim, stage) = try await claims.find(
            parameter("id"), of: account(requiringAnyOf: .trading))
        return ResultResponse(json: try claim.json(stage))
    }

    func claimFile() async throws -> Response {
        try await claims.find(parameter("id"), of: account(requiringAnyOf: .trading)).claim
            .download(parameter("file")).response()
    }
}

extension StoredClaim {
    fileprivate var problemText: String? {
        record.problem.map {
            "\($0)" + ($0.answers.first.map { " Send the field \($0.choice.rawValue)." } ?? "")
        }
    }

    fileprivate func summary(_ stage: ClaimService.Stage) -> [String: CanonicalJSON] {
        [
            "id": .string(id), "stage": .string(stage.rawValue),
            "step": .string(record.step.rawValue),
            "beneficiary": .string(record.request.beneficiary),
            "start": .string("\(record.request.period.lowerBound.timestamp)"),
            "end": .string("\(record.request.period.upperBound.timestamp)"),
            "problem": problemText.map { .string($0) } ?? .null, "hasReport": .boolean(hasReport),
        ]
    }

    fileprivate func json(_ stage: ClaimService.Stage) throws -> CanonicalJSON {
        .object(
            summary(stage).merging([
                "plan": try plan()?.json() ?? .null,
                "reportWarnings": .array(try folder.reportWarnings().map { .string("\($0)") }),
            ]) { $1 })
    }
}
