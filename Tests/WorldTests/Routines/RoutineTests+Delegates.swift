import Client
import Foundation
import Intake
import PortalAutomation
import PortalCore
import PortalImports
import Primitives
import Testing

/// A client's private data in the portal, all marked `PRIVATE`, and its delegate's ways to it.
private struct Delegation {
    let member: TestMember
    let browser: TestUser
    let token: TokenCaller
    let claim: String
    /// Pages that show the data while the user acts for the client.
    let clientPages: [String]
    /// Pages that show it in the delegate's own account.
    let ownPages: [String]
    let routes: [String]

    init(_ member: TestMember, _ cloud: GrowattCloud) async throws {
        self.member = member
        browser = try member.user(.aggregator)
        token = try await member.token(.aggregator)
        try await member.drec(
            "account delegation set A5 --roles devices,metering,trading", as: .owner)
        let planned = try await member.planReport(of: .owner, by: token)
        claim = try #require(planned["id"] as? String)
        let devices = try await member.upload(
            TestMember.deviceTable("PRIVATE-DEVICE"), named: "PRIVATE-FILE.csv", .devices)
        let refused = TestMember.table(member.ago(1), kilowattHours: 5, of: "PRIVATE-ROW")
        let job = try await member.upload(refused, named: "PRIVATE-FILE.csv")
        try await member.runUntilIdle()

        // Files that the delegate itself has sent: for the client, and for all its clients.
        let shared = "device,start,end,wh\nPRIVATE-DEVICE,2027-06-01,2027-06-02,900000000\n"
        var choices = ReadChoices()
        choices.servesClients = true
        let sharedJob = try await member.upload(shared, for: .aggregator, choices: choices)
        _ = try await token.post("/v1/acting/A2/readings", refused)
        _ = try await token.post("/v1/acting/A5/readings?clients=yes", shared)
        let organization = try #require(
            try await member.store.platformIDs(of: [TestAccount.owner.id]).values.first)
        let form =
            "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.csv\"\r\n\r\n"
            + "externalId,type,startDate,endDate,value,unit\n"
            + "PRIVATE-ROW,History,2027-06-01T00:00:00Z,2027-06-02T00:00:00Z,5,kWh\n\r\n--b--\r\n"
        let bulk = try await token.post(
            "/api/bulk-upload?bulkUploadType=Reads&organizationId=\(organization)", form,
            type: "multipart/form-data; boundary=b")
        let bulkID = try #require(try bulk.json()["id"] as? String, "\(bulk.body)")

        let site = cloud.addSite("Site", device: "D3")
        site.energy = member.sunshine(5)
        site.energy[member.ago(5)] = 900_000
        let source = try await member.connect(as: .aggregator).link(site, days: 5)

        clientPages = [
            "/my/reports", "/my/reports/\(claim)", "/my/devices", "/my/devices.csv",
            "/my/devices/D3", "/my/readings", "/my/jobs", "/my/jobs/\(devices)", "/my/jobs/\(job)",
            "/my/jobs/\(job)/refused.csv", "/my/search?q=priv",
        ]
        ownPages = [
            "/my/devices", "/my/devices.csv", "/my/devices/D3", "/my/search?q=priv",
            "/my/search?q=e-fil", "/my/jobs/\(sharedJob)", "/my/jobs/\(sharedJob)/refused.csv",
            source.path, source.path + "/findings",
        ]
        routes =
            [
                "/v1/acting/A2/claims", "/v1/acting/A2/claims/\(claim)", "/api/device/my",
                "/api/device/my/totalamountread", "/api/device/my?organizationId=\(organization)",
                "/api/device/ungrouped/buyerreservation",
                "/api/bulk-upload/bulk-upload-log/\(bulkID)",
            ]
            + [sharedJob + 1, sharedJob + 2].flatMap {
                ["/v1/jobs/\($0)", "/v1/jobs/\($0)/refused.csv"]
            }
    }

    var allWays: Set<String> {
        Set(clientPages.map { "acting: \($0)" } + ownPages + routes)
    }

    /// Expects exactly these ways to show private data. It leaves the user in the own account.
    func expectOpen(_ ways: Set<String>, sourceLocation: SourceLocation = #_sourceLocation)
        async throws
    {
        var open: Set<String> = []
        for path in clientPages where try await browser.get(path).body.contains("PRIVATE") {
            open.insert("acting: \(path)")
        }
        try await browser.post("/my/act", ["account": "A5"])
        for path in ownPages where try await browser.get(path).body.contains("PRIVATE") {
            open.insert(path)
        }
        for path in routes where try await token.get(path).body.contains("PRIVATE") {
            open.insert(path)
        }
        let unexpected = open.symmetricDifference(ways)
        #expect(unexpected.isEmpty, sourceLocation: sourceLocation)
    }

    func actForClient() async throws { try await browser.post("/my/act", ["account": "A2"]) }
}

/// A delegation counts only while the delegate is active.
extension RoutineTests {
    @Test func `a suspended delegate gets no private data of its client until it is reinstated`()
        async throws
    {
        try await TestMember.runWithVendor { member, cloud in
            let delegation = try await Delegation(member, cloud)
            try await delegation.actForClient()
            try await delegation.expectOpen(delegation.allWays)

            try await delegation.actForClient()
            try await member.drec("account suspend A5 --reason key-compromised", as: .initiative)
            let deletion = ["do": "delete", "claim": delegation.claim, "sure": "yes"]
            try await delegation.browser.post("/my/reports", deletion)
            try await delegation.expectOpen([])
            try await delegation.actForClient()
            #expect(try await !delegation.browser.get("/my/reports").body.contains("PRIVATE"))

            try await member.drec("account approve A5", as: .initiative)
            try await delegation.actForClient()
            try await delegation.expectOpen(delegation.allWays)
            try await delegation.actForClient()
            try await delegation.browser.post("/my/reports", deletion)
            #expect(try member.services.claims.all(of: TestAccount.owner.id).isEmpty)
        }
    }
}
