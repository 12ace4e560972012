import Client
import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Ledger
import LedgerSchema
import Localization
import NIOCore
import PortalCore
import Primitives
import Wire
import Workflows

/// A response that is the JSON of a workflow.
struct ResultResponse: TokenResponse {
    let json: CanonicalJSON
    var status: HTTPResponse.Status = .ok
    var location: String?
}

/// Procedures and private documents for tokens.
extension TokenRequest {
    func business(_ roles: KeyRoles) async throws -> Business {
        Business(
            context.signer(try await account(requiringAnyOf: roles), caller.key), channel: .api,
            preparePhoto: PhotoEncoder.prepare)
    }

    var number: LogIndex {
        get throws {
            guard let number = LogIndex(argument: parameter("id")) else {
                throw UnreadableDocument(.unknown)
            }
            return number
        }
    }

    func sales() async throws -> ResultResponse {
        let cursor: String? = FormValues(encoded: http.uri.query ?? "").filled("cursor")
        let page = try await business(.trading).threads(of: .request, after: cursor)
        let deals: [Deal] = page.threads.compactMap { Deal($0, at: context.clock.now) }
        return ResultResponse(json: CanonicalJSON((deals, page.next), as: Self.salesFields))
    }

    func sale() async throws -> ResultResponse {
        ResultResponse(json: CanonicalJSON(try await business(.trading).sales.report(number)))
    }

    static let salesFields: Fields<(items: [Deal], next: String?)> = .init("OwnSalePage") {
        Field("items", .list(.record(Deal.fields))) { $0.items }
        Field("next", .optional(.text), "The next page's cursor.") { $0.next }
    }

    func file() async throws -> Response {
        let file: DocumentFile = try await business(.all).file(
            Digest(hex: parameter("hash")), of: number)
        return Download(file.bytes, name: file.safeName).response()
    }

    func registryTasks() async throws -> ResultResponse {
        let steps: [RegistryStep] = try await business(registryRoles).registry.steps()
        return ResultResponse(json: CanonicalJSON(steps, as: Self.registryTasksFields))
    }

    static let registryTasksFields: Fields<[RegistryStep]> = .init("OwnRegistryTasks") {
        Field("items", .list(.record(RegistryStep.fields))) { $0 }
    }

    /// A token for clients can request certificates, so it must get their files too.
    private var registryRoles: KeyRoles { caller.roles == caller.keyRoles ? .all : .trading }

    func registryFiles() async throws -> Response {
        do {
            return try await Download(
                business(registryRoles).registry.files(of: parameter("id")) { _ in nil },
                name: "registry-request.zip"
            ).response()
        } catch is InvalidRequest {
            throw TokenProblem(
                .conflict,
                "The pool needs a facility, and its owner a trade account: see account-declare.")
        }
    }

    func perform(_ procedure: Procedure) async throws -> ResultResponse {
        let narrowed: KeyRoles? =
            caller.roles == caller.keyRoles ? nil : Self.rolesWithoutAdmin[procedure]
        let business: Business = try await business(narrowed ?? procedure.roles)
        return try await withForm(procedure.allFields.map(\.rawValue)) {
            if narrowed != nil { try await requireNoAdministration(procedure, $0.values, business) }
            return try await perform(procedure, $0, business)
        }
    }

    /// The procedures that a token for clients needs, although its admin key could do more with
    /// them.
    private static let rolesWithoutAdmin: [Procedure: KeyRoles] = [
        .send: .devices, .deliver: .trading, .cancel: .trading, .changeSponsor: .devices,
    ]

    private func requireNoAdministration(
        _ procedure: Procedure, _ values: FormValues, _ business: Business
    ) async throws {
        let isOrdinary: Bool =
            switch procedure {
            case .send: values.filled("devices") != nil
            case .changeSponsor: values.filled("client") != nil
            default: try await !context.client.get(.account(business.account)).kind.mayHoldSeats
            }
        guard isOrdinary, values.filled("thread") == nil else {
            throw TokenProblem(.forbidden, "This token may not do that for \(business.account).")
        }
    }

    /// Takes JSON, or `multipart/form-data` with files.
    func withForm(_ names: [String], _ handle: (FileForm) async throws -> ResultResponse)
        async throws -> ResultResponse
    {
        func checked(_ form: FileForm) async throws -> ResultResponse {
            if let other = form.values.filled.first(where: { !names.contains($0.name) }) {
                throw TokenProblem(.badRequest, unknown: other.name, among: names)
            }
            return try await handle(form)
        }
        guard MultipartReader(type: http.headers[.contentType] ?? "") == nil else {
            return try await FileForm.receive(http, checked)
        }
        let bytes: ByteBuffer = try await http.body.collect(upTo: Document.byteLimit)
        guard
            let object = try? JSONDecoder().decode(
                [String: TradingBody.Scalar].self, from: Data(bytes.readableBytesView))
        else {
            throw TokenProblem(.badRequest, "The body is not a JSON object.")
        }
        var form: FileForm = FileForm()
        for (name, value) in object {
            guard let text = value.text ?? value.flag?.description else {
                throw TokenProblem(
                    .badRequest, "\(name) must be a string, a number or a boolean.")
            }
            form.values.add(text, as: name)
        }
        return try await checked(form)
    }

    private func perform(_ procedure: Procedure, _ form: FileForm, _ business: Business)
        async throws -> ResultResponse
    {
        guard procedure.takesFiles || form.files.isEmpty else {
            throw TokenProblem(.badRequest, "This route takes no files.")
        }
        let content: [String] =
            form.values.filled.flatMap { [$0, $1] } + form.files.map { Digest.sha256($0.bytes).hex }
        do {
            let work: StoredWork = .init(procedure, form.values.text, files: form.files)
            let request: OperationRequest = operation(
                work, roles: procedure.roles,
                content: CanonicalJSON.array(content.map { .string($0) }).canonicalBytes)
            let number: LogIndex = try await work.perform(as: request, by: business).number
            return ResultResponse(
                json: CanonicalJSON(await business.sales.result(of: procedure, number)))
        } catch let invalid as InvalidRequest {
            throw TokenProblem(
                .unprocessableContent, invalid.description,
                fields: Dictionary(
                    uniqueKeysWithValues: invalid.problems.map { ($0.rawValue, "\($1)") }))
        }
    }
}
