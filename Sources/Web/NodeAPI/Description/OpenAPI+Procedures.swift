import LedgerSchema
import Primitives

/// The token routes for sales, pages, documents and claims.
extension OpenAPI {
    static var procedurePaths: [String: CanonicalJSON] {
        let acting: String = "/v1/acting/{account}/"
        var paths: [String: CanonicalJSON] = [:]
        for procedure in Procedure.allCases {
            paths[acting + procedure.rawValue] = ["post": operation(procedure).json]
        }
        func read(
            _ path: String, _ id: String, _ summary: String, _ parameters: [CanonicalJSON],
            isFile: Bool = false
        ) {
            let answer: CanonicalJSON =
                isFile
                ? response("The file.", .file, as: "application/octet-stream")
                : response(summary, .open(summary))
            let operation: TokenOperation = TokenOperation(
                id: id, summary: summary, parameters: [actingAccount] + parameters,
                responses: ["200": answer])
            paths[acting + path] = ["get": operation.json]
        }
        let number: CanonicalJSON = parameter(
            "id", in: "path", .natural, isRequired: true, "A document's number.")
        let cursor: CanonicalJSON = parameter(
            "cursor", in: "query", .text("The previous page's `next`."), isRequired: false)
        let hash: CanonicalJSON = parameter(
            "hash", in: "path", .hash, isRequired: true, "The file's SHA-256.")
        read(
            "sales", "listOwnSales", "Purchases and sales with their prices, newest first.",
            [cursor])
        read(
            "sales/{id}", "getOwnSale", "A sale with its documents, account and warnings.",
            [number])
        read(
            "earnings", "getEarnings",
            "Amounts before tax by month, project and currency, and the entries behind them.", [])
        read("documents/{id}", "readDocument", "A document's contents.", [number])
        read(
            "documents/{id}/{hash}", "readFile", "A file of a document.", [number, hash],
            isFile: true)
        let certificates: CanonicalJSON = parameter(
            "id", in: "path", .text("Whole MWh, such as EAC104-2026-1..4."), isRequired: true)
        read("registry-tasks", "listOwnRegistryTasks", "The account's steps at the registry.", [])
        read(
            "registry-files/{id}", "readRegistryFiles", "The files of an application, as ZIP.",
            [certificates], isFile: true)
        let claim: CanonicalJSON = parameter(
            "id", in: "path", .text("A claim's `id`."), isRequired: true)
        let file: CanonicalJSON = parameter(
            "file", in: "path", .words(ClaimOperation.files), isRequired: true)
        read("claims", "listClaims", "The account's claims.", [])
        read("claims/{id}", "getClaim", "A claim with its stage and plan.", [claim])
        read(
            "claims/{id}/{file}", "readReport", "A file of its report.", [claim, file], isFile: true
        )
        for step in ClaimOperation.allCases {
            paths[acting + step.rawValue] = ["post": operation(step).json]
        }
        return paths
    }

    private static func operation(_ step: ClaimOperation) -> TokenOperation {
        let fields: Shape = Shape.object([:]).with(optional: step.fields.mapValues { .text($0) })
        let withFiles: Shape = Shape.object([:]).with(
            optional: Dictionary(
                uniqueKeysWithValues: step.fields.map {
                    ($0, ClaimOperation.uploads.contains($0) ? .file : .text($1))
                }))
        let claim: Shape = .open("The claim with its stage and plan.")
        // Without any optional parameter, openapi-python-client writes modules that fail to import.
        let key: CanonicalJSON = parameter(
            "Idempotency-Key", in: "header", .text("Not needed: a repetition never redeems twice."),
            isRequired: false)
        return TokenOperation(
            id: "\(step)Claim", summary: step.summary, parameters: [actingAccount, key],
            body: ["application/json": fields, "multipart/form-data": withFiles],
            responses: [
                "200": response("The step is done.", claim),
                "202": response("It continues: poll `Location`.", claim),
            ])
    }

    private static func operation(_ procedure: Procedure) -> TokenOperation {
        let fields: Shape = Shape.object([:]).with(
            optional: Dictionary(
                uniqueKeysWithValues: procedure.allFields.map {
                    ($0.rawValue, Shape.text(procedure.help(for: $0)))
                }
            ))
        var body: [String: Shape] = ["application/json": fields]
        if procedure.takesFiles {
            body["multipart/form-data"] = fields.with(optional: ["files": .list(.file)])
        }
        let words: [Substring] = procedure.rawValue.split(separator: "-")
        let result: Shape = Shape.object(["number": .number]).with(optional: [
            "sale": .number, "pool": .text("A facility's pool, such as P104."),
            "prices": .list(.text("A price per MWh as it was read.")),
        ])
        return TokenOperation(
            id: words[0] + words[1].prefix(1).uppercased() + words[1].dropFirst(),
            summary: procedure.summary,
            parameters: [actingAccount, idempotencyKey], body: body,
            responses: ["200": response("The document or entry that it made.", result)])
    }
}
