import Client
import FairShares
import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import LedgerSchema
import Localization
import PortalAutomation
import PortalCore
import PortalImports
import Primitives
import Workflows

/// The routes for API tokens. The target `NodeAPI` describes them in `OpenAPI+Tokens.swift`.
struct TokenRoutes: Sendable {
    private enum Submission {
        case upload(Job.Kind)
        case trading(TradingBody.Kind)
    }

    private static let submissions: [String: Submission] = [
        "devices": .upload(.devices), "readings": .upload(.reads), "payments": .upload(.reads),
        "transfers": .trading(.transfer), "redemptions": .trading(.redemption),
        "reservations": .trading(.reservation),
    ]

    private static let postNames: [String] = [
        ["accounts", "attestations"], Array(submissions.keys), Procedure.allCases.map(\.rawValue),
        ClaimOperation.allCases.map(\.rawValue),
    ].flatMap { $0 }

    /// The declarations that write the responses. The OpenAPI document names them by their schemas.
    static let records: [RecordType] = [
        JobResponse.fields.type, DryRun.fields.type, AttestationResult.fields.type,
        TransactionResponse.finalFields.type, TransactionResponse.pendingFields.type,
        TokenRequest.progressFields.type, TokenRequest.newAccountFields.type,
        NoticesResponse.fields.type, StepResult.fields.type, TokenRequest.salesFields.type,
        SaleReport.fields.type, Earnings.fields.type, OpenedDocument.jsonFields.type,
        TokenRequest.registryTasksFields.type, ClaimDetails.fields.type,
        StoredClaim.listFields.type,
    ]

    let authenticator: Authenticator
    let jobs: JobService
    let claims: ClaimService
    /// The portal's URL.
    let address: String

    func add(to router: Router<some RequestContext>) {
        func direct(
            _ method: HTTPRequest.Method, _ path: String,
            _ handle: @escaping @Sendable (TokenRequest) async throws -> Response
        ) {
            router.on(RouterPath(path), method: method) { request, context in
                try await respond { try await handle(authenticate(request, context.parameters)) }
            }
        }
        func route(
            _ method: HTTPRequest.Method, _ path: String, _ handle: @escaping TokenRequest.Handler
        ) {
            direct(method, path) { try await $0.respondInTime(handle) }
        }
        let acting = TokenClient.path(actingFor: "{account}")
        for (name, submission) in TokenRoutes.submissions {
            let path: String = "\(acting)/\(name)"
            switch submission {
            case .upload(let kind):
                direct(.post, path) { try await $0.upload(kind).response }
                direct(.post, "\(acting)/dry-run/\(name)") {
                    try await $0.upload(kind, isDryRun: true).response
                }
            case .trading(let kind): route(.post, path) { try await $0.sign(kind) }
            }
        }
        for procedure in Procedure.allCases {
            route(.post, "\(acting)/\(procedure.rawValue)") { try await $0.perform(procedure) }
        }
        route(.post, "\(acting)/accounts") { try await $0.registerAccount() }
        direct(.post, "\(acting)/attestations") { try await $0.attest().response }
        route(.get, "\(acting)/sales") { try await $0.sales() }
        route(.get, "\(acting)/sales/{id}") { try await $0.sale() }
        route(.get, "\(acting)/registry-tasks") { try await $0.registryTasks() }
        direct(.get, "\(acting)/registry-files/{id}") { try await $0.registryFiles() }
        route(.get, "\(acting)/earnings") {
            ResultResponse(json: CanonicalJSON(try await $0.business(.trading).sales.earnings()))
        }
        route(.get, "\(acting)/documents/{id}") {
            ResultResponse(json: try await $0.business(.all).document($0.number).json)
        }
        direct(.get, "\(acting)/documents/{id}/{hash}") { try await $0.file() }
        for step in ClaimOperation.allCases {
            route(.post, "\(acting)/\(step.rawValue)") { try await $0.perform(step) }
        }
        route(.get, "\(acting)/claims") { try await $0.listClaims() }
        route(.get, "\(acting)/claims/{id}") { try await $0.claim() }
        direct(.get, "\(acting)/claims/{id}/{file}") { try await $0.claimFile() }
        direct(.get, "\(acting)/requests/{id}") { try await $0.progress() }
        route(.post, "\(acting)/{other}") {
            TokenProblem(.notFound, unknown: $0.parameter("other"), among: Self.postNames)
        }
        route(.get, "\(acting)/devices/{externalId}") { try await $0.findDevice() }
        route(.get, "\(acting)/notifications") { try await NoticesResponse($0, portal: address) }
        route(.get, JobResponse.path("{id}")) { try JobResponse(await $0.job(), files: jobs.files) }
        let refused: RouterPath = .init(JobResponse.refusedRowsPath("{id}"))
        router.get(refused) { try await refusedRows($0, $1.parameters) }
    }

    private func refusedRows(_ request: Request, _ parameters: Parameters) async throws -> Response
    {
        let missing = TokenProblem(.notFound, "There are no such rows.").response
        do {
            let job = try await authenticate(request, parameters).job()
            guard
                let bytes = try? KeyFile.readFile(
                    jobs.files.refusals(job.id), limit: 2 * UploadFiles.byteLimit)
            else { return missing }
            return Download(bytes, name: "refused-\(job.id).csv").response()
        } catch is TokenProblem {
            return missing
        } catch is KeyIsPaused {
            return TokenProblem(.serviceUnavailable, KeyIsPaused.phrase.description).response
        }
    }

    private func authenticate(_ request: Request, _ parameters: Parameters) async throws
        -> TokenRequest
    {
        let words = (request.headers[.authorization] ?? "").split(separator: " ")
        guard words.count == 2, words[0].lowercased() == "bearer",
            let caller = try await authenticator.tokenClient(String(words[1]))
        else {
            throw TokenProblem(
                .unauthorized,
                """
                Send a token: Authorization: Bearer drec_…. An administrator creates one under \
                People; a revoked or expired token no longer works.
                """)
        }
        return TokenRequest(
            http: request, parameters: parameters, caller: caller, authenticator: authenticator,
            jobs: jobs, claims: claims)
    }

    private func respond(_ handle: () async throws -> Response) async throws -> Response {
        do {
            return try await handle()
        } catch let problem as TokenProblem {
            return problem.response
        } catch is KeyOfOtherRequest {
            return TokenProblem(
                .unprocessableContent,
                "This Idempotency-Key was already used for a different request; nothing was done."
            ).response
        } catch let failure as ClientFailure {
            return TokenProblem(
                failure.isRefusal ? .conflict : .serviceUnavailable, "\(failure.reason.phrase)"
            ).response
        } catch is KeyIsPaused {
            return TokenProblem(.serviceUnavailable, KeyIsPaused.phrase.description).response
        } catch let error as UnreadableDocument {
            return TokenProblem(error.httpStatus, "\(error.phrase)").response
        } catch let form as FileForm.Rejected {
            return TokenProblem(.contentTooLarge, "\(form.phrase)").response
        } catch let full as ShareExceeded {
            return TokenProblem(.tooManyRequests, full.description).response.telling(full)
        } catch let error where FullDisk.isCause(of: error) {
            return TokenProblem(.serviceUnavailable, FullDisk.phrase.description).response
        }
    }
}
