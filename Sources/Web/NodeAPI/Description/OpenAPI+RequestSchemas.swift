/// Bodies of requests.
extension OpenAPI {
    static let requestSchemas: [String: Shape] = [
        "RefusedRows": Shape.object([
            "account": .account, "rows": .small,
            "refused": .list(
                .object(
                    [
                        "row": .small, "code": .text("A refusal's name."),
                        "title": .text("A sentence."), "detail": .text(""),
                        "pointer": .text("The field."), "refusal": .small, "limit": .number,
                        "excess": .number,
                    ], optional: ["limit", "excess"])),
        ]).with(optional: [
            "lostWattHours": .described(.number, "Energy of other readings that `replaces` costs."),
            "outcomes": .list(.words(["declared", "reviewed", "waiting", "paused"])),
            "facilities": .list(.orNull(.project)),
        ]),
        "DryRun": .object(
            [
                "account": .account, "reads": .open("ReadColumns in Protobuf's JSON."),
                "replaces": .list(.open("ReplacedReads in Protobuf's JSON: withdrawn first.")),
                "deferred": .described(
                    .boolean, "Reads above the expected generation are held, not refused."),
                "attested": .described(
                    .boolean, "Reads of attested devices are checked as evidence, not refused."),
                "devices": .list(.open("DeviceRegistration in Protobuf's JSON, instead of reads.")),
                "gradeAfterWattHours": .described(
                    .number, "Requests each row's outcome, once so much allowance is spent."),
            ],
            optional: [
                "reads", "replaces", "deferred", "attested", "devices", "gradeAfterWattHours",
            ]),
        "UnsignedSteps": .object([
            "steps": .list(
                .object(
                    [
                        "body": .open("TransactionBody in Protobuf's JSON. Nonces are ignored."),
                        "reads": .open("ReadColumns in Protobuf's JSON."),
                    ], optional: ["reads"]))
        ]),
        "SampleQuery": .object(
            [
                "plan": .anyOf(["InspectionPlan", "ProtobufInspectionPlan"]), "seed": .hash,
                "before": .described(.number, "The entry of the draw; by default the log's end."),
            ], optional: ["before"]),
        "ProtobufInspectionPlan": .object(
            [
                "start": .number, "end": .number, "producer": .number, "draws": .number,
                "ranges": .list(.open("Range in Protobuf's JSON.")),
            ], optional: ["start", "producer", "ranges"]),
        "ContentsNode": .object(["network": .hash, "node": .hash]),
        "ContentsQuery": .object([
            "documents": .list(
                .object(["number": .number, "authorization": .text("A signed request.")]))
        ]),
        "Contents": .object([
            "documents": .list(
                .object(
                    [
                        "status": .words(["erased", "forbidden", "found", "unavailable", "unknown"]
                        ),
                        "contents": .orNull(.ref("Profile")),
                        "lost": .described(.boolean, "No member has a copy."),
                    ], optional: ["lost"]))
        ]),
        "ExternalIds": .object(["externalIdHashes": .list(.hash)]),
        "ResolvedDevices": .object([
            "resolved": .small, "index": requestIndices, "device": .list(.number),
            "owner": .list(.number), "country": .list(.country), "capacityWatts": .list(.number),
            "longitudeHundredths": .list(.small), "commissioned": seconds, "registered": seconds,
            "effective": seconds, "meterClaimedUntil": seconds, "latitudeHundredths": .list(.small),
            "source": .described(.list(.small), "The number of its data source."),
            "page": .described(.list(.number), "The device's project page; 0 for none."),
        ]),
        "AccountNumbers": .object(["account": .list(.natural)]),
        "NameSecrets": .object([
            "items": .list(
                .object(
                    [
                        "account": .number,
                        "secrets": .described(
                            .list(
                                .object([
                                    "secret": .hash, "suffix": .hex,
                                    "devices": .small,
                                ])), "The first one is for new names."),
                        "plainDevices": .described(.small, "Devices whose hash has no secret."),
                        "refusal": .described(.small, "Why the key may not have the secrets."),
                        "unknownSecretDevice": .described(
                            .number, "An active device whose secret the node lacks."),
                    ], optional: ["refusal", "unknownSecretDevice"]))
        ]),
        "Likenesses": .object(["likenesses": .list(.hash)]),
        "ResolvedLikenesses": .object([
            "resolved": .described(.small, "The likenesses that fitted; request the others again."),
            "index": requestIndices, "device": .list(.number), "owner": .list(.number),
            "buyer": .described(.list(.number), "0 unless the device was sold."),
            "status": .described(.list(.small), "DeviceStatus of state.proto."),
        ]),
        "ResolvedAssignments": .object([
            "resolved": .small, "index": requestIndices, "project": .list(.number),
            "start": seconds,
        ]),
        "DevicePeriods": .object(["device": .list(.natural), "start": seconds, "end": seconds]),
        "ResolvedReads": .object([
            "resolved": .described(.small, "The periods that fitted; request the others again."),
            "index": requestIndices, "start": seconds, "end": seconds, "wattHours": .list(.number),
            "kind": .described(.list(.small), "ReadKind of transaction.proto."),
            "entry": .list(.number), "row": .list(.small),
        ]),
        "ResolvedMonths": .object([
            "resolved": .described(.small, "The devices that fitted; request the others again."),
            "index": requestIndices,
            "month": .list(.form("^[0-9]{4}-[0-9]{2}$", example: "2021-03")),
            "dayWattHours": .list(.list(.number)),
            "dayLimitWattHours": .list(.number), "monthLimitWattHours": .list(.number),
            "expectedFromWattHours": .list(.number),
            "expectedToWattHours": .described(.list(.number), "0 where nothing is expected."),
        ]),
        "DeviceNumbers": .object(["device": .list(.natural)]),
        "EntryNumbers": .object(["entry": .list(.natural)]),
        "ResolvedEntries": .object([
            "resolved": .described(.small, "The entries that fitted; request the others again."),
            "channel": .described(
                .list(.small), "For each entry its Channel of transaction.proto."),
            "index": requestIndices, "device": .list(.number), "start": seconds, "end": seconds,
            "wattHours": .list(.number),
            "kind": .described(.list(.small), "ReadKind of transaction.proto."),
        ]),
        "Submissions": .object(["transactions": .list(.ref("SignedTransaction"))]),
        "SignedTransaction": .open("SignedTransaction in Protobuf's JSON."),
        "Profile": .open("Fields with salts, as the registry keeps them."),
        "Profiles": .object(["profiles": .list(.ref("Profile"))]),
        "EraseOrder": .object(["publicKey": .hash, "signature": .hex]),
    ]

    private static let requestIndices = Shape.described(
        .list(.small), "For each row the position of its item in the request, from 0.")
    private static let seconds = Shape.described(.list(.natural), "Seconds since 1970.")
}
