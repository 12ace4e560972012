import Primitives

/// The routes that the portal serves to API tokens. Only the portal's port describes them.
extension OpenAPI {
    static let bearerToken: (name: String, scheme: CanonicalJSON) = (
        "token",
        [
            "type": "http", "scheme": "bearer",
            "description": "A token `drec_…`, which an administrator creates in the portal.",
        ]
    )

    static var tokenPaths: [String: CanonicalJSON] {
        let acting = "/v1/acting/{account}"
        let readings = upload(
            "submitReadings", "Submit meter readings.", "ReadingTable", options: readingOptions)
        let payments: TokenOperation = upload(
            "submitPayments", "Submit payments for devices without a meter.", "PaymentTable",
            options: readingOptions)
        let transfers = transaction("transfer", "Transfer D-RECs.", "TransferRequest")
        let devices = upload(
            "registerDevices", "Register devices.", "DeviceTable", options: deviceOptions)
        let redemptions = transaction("redeem", "Redeem D-RECs.", "RedemptionRequest")
        let reservations = transaction("reserve", "Reserve energy.", "ReservationRequest")
        let job = parameter("id", in: "path", .natural, isRequired: true, "The job's number.")
        let status = TokenOperation(
            id: "getJob", summary: "The progress and result of an upload.", parameters: [job],
            responses: jobResponses
        ).asynchronous(or: "Job")
        let refusedRows = TokenOperation(
            id: "getRefusedRows", summary: "All refused rows of an upload, with their reasons.",
            parameters: [job],
            responses: ["200": response("The rows.", .text("A table."), as: "text/csv")])
        return [
            "\(acting)/accounts": ["post": registration.asynchronous().json],
            "\(acting)/devices": ["post": devices.json],
            "\(acting)/devices/{externalId}": ["get": deviceLookup.asynchronous().json],
            "\(acting)/notifications": ["get": notifications.asynchronous().json],
            "\(acting)/readings": ["post": readings.json],
            "\(acting)/payments": ["post": payments.json],
            "\(acting)/dry-run/devices": ["post": devices.dryRun("checkDevices").json],
            "\(acting)/dry-run/readings": ["post": readings.dryRun("checkReadings").json],
            "\(acting)/dry-run/payments": ["post": payments.dryRun("checkPayments").json],
            "\(acting)/attestations": ["post": attestation(like: readings).json],
            "\(acting)/transfers": ["post": transfers.json],
            "\(acting)/redemptions": ["post": redemptions.json],
            "\(acting)/reservations": ["post": reservations.json],
            "\(acting)/requests/{id}": ["get": runningRequest.json],
            "/v1/jobs/{id}": ["get": status.json],
            "/v1/jobs/{id}/refused.csv": ["get": refusedRows.json],
        ]
    }

    struct TokenOperation {
        var id: String
        var summary: String
        let parameters: [CanonicalJSON]
        /// By media type; empty for a query.
        var body: [String: Shape] = [:]
        let responses: [String: CanonicalJSON]

        func dryRun(_ name: String) -> TokenOperation {
            TokenOperation(
                id: name, summary: "The result that `\(id)` would have. Nothing is recorded.",
                parameters: parameters, body: body,
                responses: ["200": response("The expected result.", .ref("ExpectedResult"))])
        }

        /// The same for a route that a caller need not wait for.
        ///
        /// - Parameter own: the schema of the response that it has with status 202 anyway.
        func asynchronous(or own: String? = nil) -> TokenOperation {
            let shape: Shape = own.map { .anyOf([$0, "RunningRequest"]) } ?? .ref("RunningRequest")
            let continuing: CanonicalJSON = response("It continues: poll `Location`.", shape)
            return TokenOperation(
                id: id, summary: summary, parameters: parameters + [prefer], body: body,
                responses: responses.merging(["202": continuing]) { _, new in new })
        }

        var json: CanonicalJSON {
            let problems = tokenProblems.mapValues {
                response($0, .ref("TokenProblem"), as: "application/problem+json")
            }
            var members: [String: CanonicalJSON] = [
                "operationId": .string(id), "summary": .string(summary),
                "tags": [.string(Tag.tokens.rawValue)], "security": [[bearerToken.name: []]],
                "parameters": .array(parameters),
                "responses": .object(responses.merging(problems) { own, _ in own }),
            ]
            if !body.isEmpty {
                members["requestBody"] = [
                    "required": true, "content": .object(body.mapValues { ["schema": $0.schema] }),
                ]
            }
            return .object(members)
        }
    }

    private static let tokenProblems = [
        "400": "The body or the query is malformed.",
        "401": "The token is missing, expired or revoked.",
        "403": "The token lacks the role for this account.",
        "404": "The URL names nothing that this token can see.",
        "409": "The ledger refused the request.",
        "413": "The body is too large.",
        "422": "A field, an option or the whole file is invalid. Nothing was recorded.",
        "429": "A rate limit or the account's upload quota is exceeded.",
        "503": "The node cannot handle the request now. Retry with the same Idempotency-Key.",
    ]

    static let actingAccount = parameter(
        "account", in: "path", .account, isRequired: true,
        "The token's account, or an account that has delegated to it.")

    static let idempotencyKey = parameter(
        "Idempotency-Key", in: "header",
        .text("An account's requests with the same key run once. Keys count for 35 days."),
        isRequired: false)

    private static let prefer: CanonicalJSON = parameter(
        "Prefer", in: "header", .text("With `respond-async`, a slow request returns 202."),
        isRequired: false)

    private static let registration: TokenOperation = TokenOperation(
        id: "registerAccount", summary: "Register an account, sponsored by the token's own.",
        parameters: [actingAccount, idempotencyKey],
        body: ["application/json": .ref("AccountRequest")],
        responses: ["200": response("The account is registered.", .ref("NewAccount"))])

    private static let deviceLookup = TokenOperation(
        id: "findDevice", summary: "Look up a device by its owner's own id.",
        parameters: [
            actingAccount,
            parameter(
                "externalId", in: "path", .text("The id given at registration, in any case."),
                isRequired: true),
        ], responses: ["200": response("The device.", .ref("Device"))])

    private static let notifications: TokenOperation = TokenOperation(
        id: "listNotifications", summary: "The notifications for the token's roles, newest first.",
        parameters: [
            actingAccount,
            parameter(
                "cursor", in: "query", .text("The previous page's `next`."), isRequired: false),
        ], responses: ["200": response("Up to 200 notifications.", .ref("NotificationPage"))])

    private static let runningRequest: TokenOperation = TokenOperation(
        id: "getRequest",
        summary: "The progress or result of a slow request with `Prefer: respond-async`.",
        parameters: [
            actingAccount,
            parameter("id", in: "path", .text("From the request's `Location`."), isRequired: true),
        ],
        responses: [
            "200": response(
                "The request's own response.",
                .anyOf([
                    "ClaimList", "Device", "Earnings", "FinalRequest", "Job", "NewAccount",
                    "NotificationPage", "OpenedDocument", "OwnClaim", "OwnRegistryTasks", "OwnSale",
                    "OwnSalePage", "StepResult",
                ])),
            "202": response(
                "The request is still running, or this is its own response.",
                .anyOf(["Job", "OwnClaim", "PendingRequest", "RunningRequest"])),
        ])

    private static let jobResponses = [
        "200": response("The job has ended.", .ref("Job")),
        "202": response("The job is still running. Poll `getJob`.", .ref("Job")),
    ]

    private static func upload(
        _ id: String, _ summary: String, _ table: String,
        options: KeyValuePairs<String, Shape> = [:]
    ) -> TokenOperation {
        let replace = parameter(
            "replace", in: "query", .words(["no", "yes"]), isRequired: false,
            "Whether rows correct recorded data that differs from them.")
        let clients = parameter(
            "clients", in: "query", .words(["no", "yes"]), isRequired: false,
            "Whether rows may belong to the clients that have delegated to the account.")
        let query = options.map { parameter($0.key, in: "query", $0.value, isRequired: false) }
        return TokenOperation(
            id: id, summary: summary,
            parameters: [actingAccount, idempotencyKey, replace, clients] + query,
            body: [
                "application/json": .ref(table),
                "application/octet-stream": .described(
                    .file, "CSV or .xlsx, also as .gz or .zip, of at most 100 MB."),
            ], responses: jobResponses)
    }

    private static func attestation(like readings: TokenOperation) -> TokenOperation {
        let options: [CanonicalJSON] = readingOptions.filter {
            !["wait", "declared", "groupEvidence"].contains($0.key)
        }.map { parameter($0.key, in: "query", $0.value, isRequired: false) }
        return TokenOperation(
            id: "attest", summary: "Attest the waiting entries that agree with your own readings.",
            parameters: [actingAccount] + options, body: readings.body,
            responses: ["200": response("Numbers of entries.", .ref("AttestationResult"))])
    }

    private static func transaction(
        _ id: String, _ summary: String, _ request: String
    ) -> TokenOperation {
        TokenOperation(
            id: id, summary: summary, parameters: [actingAccount, idempotencyKey],
            body: ["application/json": .ref(request)],
            responses: ["200": response("The transaction is final.", .ref("FinalRequest"))]
        ).asynchronous(or: "PendingRequest")
    }

    static func response(
        _ description: String, _ shape: Shape, as type: String = "application/json"
    ) -> CanonicalJSON {
        ["description": .string(description), "content": [type: ["schema": shape.schema]]]
    }

    private static let deviceOptions: KeyValuePairs<String, Shape> = [
        "acceptDoubts": .described(
            .words(["no", "yes"]),
            "Whether devices are recorded even if they look implausible, or like others.")
    ]

    private static let readingOptions: KeyValuePairs<String, Shape> = [
        "declared": .described(
            .words(["no", "yes"]),
            "Whether unapproved energy is issued as declared, as far as the allowance goes."),
        "wait": .described(
            .words(["no", "yes"]), "Unapproved energy waits unless declared is yes."),
        "groupEvidence": .described(
            .words(["no", "yes"]), "Whether attested devices share entries."),
        "device": .text("The owner's id of the device, if the rows name none."),
        "unit": .described(
            .words(["Wh", "kWh", "MWh", "GWh"]), "The unit, if the rows have none."),
        "timestamp": .described(
            .words(["start", "end"]), "The side of its period that a row's only time marks."),
        "interval": .described(.small, "The length of each row's period in seconds."),
        "timeZone": .text("The zone of times without an offset, such as Asia/Kolkata."),
        "time-zone": .text("The same as `timeZone`, as commands spell it."),
        "kind": .described(
            .words(["history", "delta", "aggregate"]), "`aggregate` for a meter's counter."),
        "column": .text("The column that holds the generation."),
        "only": .text("`COLUMN=TEXT`: read only the rows that have this text."),
        "dates": .described(.words(["dmy", "mdy"]), "The order of day and month."),
        "decimal": .described(.words(["point", "comma"]), "The decimal mark."),
        "sheet": .text("The sheet of a workbook."),
    ]
}
