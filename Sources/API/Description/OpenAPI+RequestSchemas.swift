/// Bodies of requests.
extension OpenAPI {
    static let requestSchemas: [String: Shape] = [
        "RefusedRows": .object([
            "account": .account, "rows": .small,
            "refused": .list(
                .object(
                    [
                        "row": .small, "code": .text("A refusal's name."),
                        "title": .text("A sentence."), "detail": .text(""),
                        "pointer": .text("The field."), "refusal": .small, "limit": .number,
                        "excess": .number,
                    ], optional: ["limit", "excess"])),
        ]),
        "DryRun": .object(
            [
                "account": .account, "reads": .open("ReadColumns in Protobuf's JSON."),
                "replaces": .list(.open("ReplacedReads in Protobuf's JSON: withdrawn first.")),
            ], optional: ["replaces"]),
        "Submissions": .object(["transactions": .list(.ref("SignedTransaction"))]),
        "SignedTransaction": .open("SignedTransaction in Protobuf's JSON."),
        "Profile": .open("Fields with salts, as the registry keeps them."),
        "EraseOrder": .object(["publicKey": .hash, "signature": .hex]),
    ]
}
