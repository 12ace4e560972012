import Testing

@testable import Commands

@Suite struct LogSourceTests {
    @Test(arguments: [
        ("NodeRuntime/ReplicaLoop.swift", "Node"), ("NodeAPI/WebhookSender.swift", "Webhooks"),
        ("NodeAPI/ProblemMiddleware.swift", "API"), ("PortalImports/JobService.swift", "Portal"),
        ("FleetPages/UploadPage.swift", "Portal"), ("Peering/PeerNetwork.swift", "Peering"),
    ])
    func `log lines keep their released sources`(file: String, source: String) {
        let module = String(file.prefix { $0 != "/" })
        #expect(LateLogHandler.source(ofModule: module, file: file) == source)
    }
}
