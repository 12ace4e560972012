import Ledger
import LedgerSchema
import Primitives
import Wire

/// The records of the interface.
extension OpenAPI {
    static let schemas: [String: Shape] = [
        chainSchemas, holdingSchemas, requestSchemas, transactionSchemas, recordSchemas,
    ].reduce(into: [:]) { $0.merge($1) { _, new in new } }

    static let history = Shape(ChainAnswers.history.type)

    private static let chainSchemas: [String: Shape] = [
        "Problem": .object(
            [
                "type": .text("urn:drec:problem:… or urn:drec:refusal:…"),
                "title": .text("A sentence."), "status": .small,
                "code": .text("A stable name."), "detail": .text("What exactly is wrong."),
                "errors": .list(
                    .object(
                        [
                            "parameter": .text("A part of the address."),
                            "pointer": .text("A part of the body."), "detail": .text(""),
                        ], optional: ["parameter", "pointer"])),
                "refusal": .small, "limit": .number, "excess": .number, "history": history,
                "help": .text("The path of the manual's section about a refusal."),
            ], optional: ["refusal", "limit", "excess", "history", "help"]),
        "Genesis": .open("The founding document, exactly as in its file."),
        "FinalTransaction": finalTransaction,
        "FinalGroup": finalTransaction.with(["laterSteps": .list(.ref("FinalTransaction"))]),
        "SettledTransaction": settledTransaction,
        "SettledGroup": settledTransaction.with(["laterSteps": .list(.ref("SettledTransaction"))]),
        "TriedSteps": .object(["steps": .list(.object(["events": .list(.anyOf(eventNames))]))]),
        "SubmissionResults": .object([
            "results": .list(
                .object([
                    "status": .whole(200...599),
                    "body": .anyOf(finalSubmissions + ["PendingTransaction", "Problem"]),
                ]))
        ]),
        "PendingTransaction": .object(
            [
                "id": .hash, "status": .words(["pending", "refused", "received"]),
                "problem": .ref("Problem"),
            ], optional: ["problem"]),
    ]

    /// The responses to a submission that is final. A group's is that of its first step, with the
    /// others in it. Generated clients take the first schema that fits, so groups come first.
    static let finalSubmissions: [String] = [
        "FinalGroup", "FinalTransaction", "SettledGroup", "SettledTransaction",
    ]

    private static let finalTransaction: Shape = Shape(TransactionRecord.fields.type).with([
        "status": .words(["final"]), "action": .orNull(.anyOf(actionNames)),
        "events": .list(.anyOf(eventNames)),
    ])

    private static let settledTransaction: Shape = .object([
        "id": .hash, "status": .words(["final"]), "entry": .number, "block": .number,
    ])

    private static let recordSchemas = schemas([
        AccountRecord.fields.type, KeyRecord.fields.type, DelegationRecord.fields.type,
        DeviceMonthRecord.fields.type, PoolRecord.fields.type, LotRecord.fields.type,
        RedemptionRecord.fields.type, RetirementRecord.fields.type,
        ChainAnswers.status.type, ChainAnswers.totals.type, ChainAnswers.statistics.type,
        ChainAnswers.block.type, ChainAnswers.found.type, ChainAnswers.names.type,
        EnergyAnswers.eac.type, EnergyAnswers.matching.type, OperationAnswer.fields.type,
        ParametersRecord.fields.type, YieldRecord.fields.type, EvidenceRecord.fields.type,
        AuthoritySetRecord.fields.type, AuthorityChange.fields.type,
        AuthorityJoinsRecord.fields.type, DoubleVoteRecord.fields.type,
        ReservationRecord.fields.type, ReservedMonth.fields.type, ReservedDevice.fields.type,
        DevicePromise.fields.type, ReadSummary.fields.type, PublicRoutes.suspendedDevices.type,
        ReviewRecord.fields.type, DeviceSelection.fields.type,
        AttestedSubmission.fields.type, AttestorRecord.fields.type, OfferRecord.fields.type,
        CertificateRecord.fields.type, ProgrammeRecord.fields.type, GranuleRecord.fields.type,
        PolicyRecord.fields.type, BalanceRecord.fields.type, QuoteRecord.fields.type,
        VerifiedEnergy.fields.type, DoubleClaimRecord.fields.type, GenerationPeriods.fields.type,
        AccountTotals.fields.type, ClientRecord.pageFields.type, FleetPage.fields.type,
        RecallRecord.fields.type, RecallScope.fields.type,
        InspectionRecord.fields.type, InspectionRecord.visitFields.type,
        InspectionCoverage.fields.type, ProposalRecord.fields.type,
        ThreadRecord.fields.type, MarketResults.fields.type, SupplyQuery.answer.type,
        EnergyAnswers.delivery.type, ReservationWaiting.fields.type, RegistryTask.list.type,
        OperationState.fields.type,
    ])

    private static let holdingSchemas: [String: Shape] = [
        "Device": Shape(DeviceRecord.fields.type).with([
            "did": .form(
                "^did:drec:[0-9a-f]{16}:[0-9]+$", example: "did:drec:0123456789abcdef:5")
        ]),
        "Read": Shape(ReadRecord.fields.type).with(claim),
        "Holding": holding.with(optional: ["refills": .list(Shape(RefillRecord.fields.type))]),
        "Provenance": holding.with([
            "truncated": .list(.text("The name of a list that was truncated.")),
            "statusKilowattHours": Shape.object([:]).with(
                optional: Dictionary(
                    uniqueKeysWithValues: ProtoLotStatus.counted.map { ("\($0)", Shape.number) })),
            "owners": .list(
                .object(["account": .account, "range": .range, "status": .word])),
            "sources": .list(
                Shape.object(claim).with([
                    "device": .device, "start": .time, "end": .time, "readWattHours": .number,
                    "shareWattHours": .number, "entry": .number, "row": .small,
                    "derived": .boolean,
                    "placedBy": .number,
                ])),
            "steps": .list(
                .object([
                    "kind": .text("mint, trade, redeem, retire …"), "entry": .number,
                    "transaction": .hash, "block": .number, "time": .time,
                    "account": .account, "from": .orNull(.account), "to": .account,
                    "range": .range, "channel": .word,
                ])),
            "redemptions": .list(.ref("Redemption")),
        ]).with(optional: ["verified": .ref("VerifiedEnergy")]),
    ]

    private static let holding = Shape(Standing.fields.type).with([
        "range": .range, "kilowattHours": .number,
        "lots": .list(Shape(LotRecord.fields.type).with(["part": .range])),
    ])

    private static let claim: [String: Shape] = [
        "evidenceHash": .hash, "claimId": .hash,
        "methodId": .text("How it was measured; part of the claim."),
    ]
}
