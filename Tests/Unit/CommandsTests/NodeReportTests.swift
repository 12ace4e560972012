import Client
import Commands
import Primitives
import Testing

@Suite("What drec node status says")
struct NodeReportTests {
    private static func status(
        _ notReadyBecause: CanonicalJSON = .null, warning: CanonicalJSON = .null
    ) throws -> V1.Status {
        let hash = CanonicalJSON.string(Digest.zero.hex)
        let json: CanonicalJSON = [
            "ready": .boolean(notReadyBecause == .null), "notReadyBecause": notReadyBecause,
            "advice": "Wait.", "warning": warning, "height": 1_234, "pendingTransactions": 1,
            "headTime": "2026-12-01T00:00:00.000Z", "version": "1.2.3",
            "network": ["name": "solar", "hash": hash], "authorities": [], "epoch": 0, "view": 9,
            "headHash": hash, "logRoot": hash, "stateRoot": hash, "logSize": 5,
        ]
        return try json.decoded()
    }

    private static func operation(
        _ troubles: CanonicalJSON = [], silentBecause: CanonicalJSON = .null,
        stalledBecause: CanonicalJSON = .null
    ) throws -> V1.Operation {
        let authorities = ["north", "south", "east", "west"].map { name -> CanonicalJSON in
            [
                "name": .string(name), "connected": .boolean(name != "west"),
                "self": .boolean(name == "south"), "silent": false,
            ]
        }
        let json: CanonicalJSON = [
            "troubles": troubles, "headAgeMilliseconds": 12_000,
            "stalledBecause": stalledBecause, "uptimeMilliseconds": 7_300_000,
            "agreement": [
                "own": 1, "silentBecause": silentBecause, "behind": false, "busy": false,
                "epoch": 0, "leader": 0, "view": 9,
            ],
            "authorities": .array(authorities),
            "disk": ["chainBytes": 12_345_678, "freeBytes": 98_765_000_000],
            "evidence": [], "finality": ["count": 0], "lostViews": [], "observers": 0,
            "webhooks": [],
        ]
        return try json.decoded()
    }

    @Test("Where all is well a few lines say so")
    func well() throws {
        let report = try NodeReport(status: Self.status(), operation: Self.operation())
        #expect(report.failure == nil && !report.needsAttention)
        #expect(
            report.lines == [
                "all is well",
                "last block   1234, 12 s old; 1 transaction pending",
                "authorities  3 of 4 connected, 3 needed for a block",
                "this node    votes as south",
                "disk         98.7 GB free, the chain has 12.3 MB",
                "version      1.2.3, network solar, up for 2 h",
            ])
    }

    @Test("The first line says what is wrong and what to do, and the verb fails")
    func troubles() throws {
        func trouble(_ kind: CanonicalJSON) -> CanonicalJSON {
            ["kind": kind, "reason": "why", "advice": "Do it."]
        }
        for (report, line, failure) in [
            (
                try NodeReport(
                    status: Self.status("behind"),
                    operation: Self.operation([trouble("notReady")])),
                "NOT READY: why. Do it.", "the node is not ready: behind"
            ),
            (
                try NodeReport(
                    status: Self.status(),
                    operation: Self.operation([trouble("stalled")], stalledBecause: "why")),
                "NO BLOCKS ARE BEING FINALIZED: why. Do it.", "no blocks are being finalized: why"
            ),
            (
                try NodeReport(
                    status: Self.status(),
                    operation: Self.operation([trouble("signsNothing")], silentBecause: "why")),
                "THIS AUTHORITY IS NOT SIGNING: why. Do it.", "this authority is not signing: why"
            ),
            (
                try NodeReport(
                    status: Self.status(), operation: Self.operation([trouble("clock")])),
                "ATTENTION: why. Do it.", nil
            ),
        ] {
            #expect(report.lines.first == line)
            #expect(report.failure == failure && report.needsAttention)
        }
    }

    @Test("Without the member port, the report has the problems of the public port")
    func less() throws {
        let alone = try NodeReport(status: Self.status("the disk is full"))
        #expect(alone.lines.first == "NOT READY: the disk is full. Wait.")
        #expect(alone.lines.count == 3)
        let warned = try NodeReport(status: Self.status(warning: "no blocks are being finalized"))
        #expect(
            warned.headlines.first?.hasPrefix("ATTENTION: no blocks are being finalized.") == true)
        #expect(warned.failure == nil && warned.hasTroubles)
    }
}
