import Foundation
import Intake
import PortalCore
import Primitives
import Testing

extension TestMember {
    /// Requires approvals from now on, with an allowance of 50 kWh.
    func requireApprovals() async throws {
        try await drec(
            "parameters set --approvals-from 1 --account-allowance-wh 50000 "
                + "--sponsor-allowance-wh 100000000",
            as: .initiative)
        clock.advance(seconds: 2)
    }

    /// The owner's roof gives 40 kWh on each of the last days, and it asks for its allowance.
    func submit(lastDays count: Int) async throws -> String {
        let rows = (1...count).reversed().map { "roof,\(ago($0)),\(ago($0 - 1)),40000\n" }
        try write("device,start,end,wh\n" + rows.joined(), to: "readings.csv")
        return try await drec("readings submit @readings.csv --declared", as: .owner)
    }

    /// - Returns: the document's number.
    fileprivate func sendPapers() async throws -> Int {
        let output = try await drec(
            "document send --to A6 --subject Roof --note Invoice --devices D1 --json", as: .owner)
        return try #require(output.firstMatch(of: /"number":(\d+)/).flatMap { Int($0.1) })
    }

    fileprivate func issued(to account: TestAccount = .owner) async throws -> [String: Int] {
        try await items("/v1/projects?owner=\(account.id)").reduce(into: [:]) { all, pool in
            for series in pool["series"] as? [[String: Any]] ?? [] {
                all["\(pool["grade"] ?? "")", default: 0] += series["issuedWattHours"] as? Int ?? 0
            }
        }
    }

    fileprivate func waiting() async throws -> Int? {
        try await items("/v1/devices?owner=A2").first { $0["id"] as? String == "D1" }?[
            "waitingWattHours"] as? Int
    }
}

/// Energy waits for an approval, and the approval issues it.
extension RoutineTests {
    @Test func `an approval issues what waited, and can be repeated`() async throws {
        try await TestMember.run { member in
            try await member.requireApprovals()
            _ = try await member.submit(lastDays: 2)
            let output = try await member.submit(lastDays: 4)
            #expect(output.contains("2 wait for an approval") && output.contains("80000 Wh"))
            #expect(try await member.issued() == ["declared": 40_000])
            let owner = try member.user(.owner)
            #expect(try await member.waitingReasons() == ["noPapers": 120])
            let page = try await owner.text("/my/devices/D1")
            #expect(page.contains("wait until a reviewer approves this device"))
            let early = try await member.drec("issue --all", as: .owner)
            #expect(early.contains("waiting for an approval"))

            let approve = "review approve \(try await member.sendPapers()) --from"
            let first = try await member.drec("\(approve) \(member.ago(3))", as: .auditor)
            #expect(
                first.contains("80 kWh that waited are issued") && first.contains("40 kWh still"))
            #expect(try await member.waiting() == 40_000)
            for _ in 0..<2 { try await member.drec("\(approve) \(member.ago(9))", as: .auditor) }
            #expect(try await member.issued() == ["declared": 40_000, "reviewed": 120_000])
            #expect(try await member.waiting() == nil)
            #expect(try await member.balance(of: .owner) == 160)
            #expect(try await member.waitingReasons() == [:])
            #expect(try await owner.text("/my/certificates").contains("Reviewed"))
        }
    }

    @Test(arguments: ["command", "browser", "token"])
    func `energy waits on every way in, until its owner asks`(way: String) async throws {
        try await TestMember.run { member in
            try await member.requireApprovals()
            let owner = try member.user(.owner)
            let token = try await member.token(.owner)
            let tables = (1...3).map { TestMember.table(member.ago($0), kilowattHours: 20) }
            try await member.submit(tables[0])
            _ = try await member.upload(tables[1])
            try await member.runUntilIdle()
            _ = try await token.post("/v1/acting/A2/readings", tables[2])
            try await member.runUntilIdle()
            try await member.drec("issue --all", as: .owner)
            try await owner.post("/my", ["do": "readings-issue"])
            #expect(try await member.issued() == [:])
            #expect(try await member.waiting() == 60_000)

            var form = ["do": "readings-issue", "declared": "yes"]
            #expect(try await owner.text("/my").contains("Issue as Declared"))
            #expect(try await owner.post("/my", form).text.contains("Up to 50 kWh"))
            #expect(try await member.issued() == [:])
            form["sure"] = "yes"
            switch way {
            case "command": try await member.drec("issue --all --declared", as: .owner)
            case "browser": try await owner.post("/my", form)
            default:
                _ = try await token.post("/v1/acting/A2/readings-issue", json: ["declared": true])
            }
            #expect(try await member.issued() == ["declared": 40_000])
            let papers = try await member.sendPapers()
            try await member.drec("review approve \(papers) --from \(member.ago(9))", as: .auditor)
            #expect(try await member.issued() == ["declared": 40_000, "reviewed": 20_000])
        }
    }

    @Test func `an upload says that its readings wait`() async throws {
        try await TestMember.run { member in
            try await member.requireApprovals()
            let job = try await member.upload(TestMember.table(member.ago(1), kilowattHours: 51))
            try await member.runUntilIdle()
            let page = try await member.user(.owner).text("/my/jobs/\(job)")
            #expect(page.contains("1 reading is issued once a reviewer"), "\(page)")
            #expect(!page.contains("becomes a certificate"))
        }
    }

    @Test func `rows are corrected and withdrawn whichever entry issued them`() async throws {
        try await TestMember.run { member in
            try await member.requireApprovals()
            _ = try await member.submit(lastDays: 4)
            let entry = try await member.numbers("entry", in: "/v1/devices/D1/reads")[0]
            try await member.drec(
                "review approve \(try await member.sendPapers()) --from \(member.ago(2))",
                as: .auditor)
            let rows = [3, 1].map { "roof,\(member.ago($0)),\(member.ago($0 - 1)),25000\n" }
            try member.write("device,start,end,wh\n" + rows.joined(), to: "fix.csv")
            try await member.drec("readings submit @fix.csv --replace --yes", as: .owner)
            #expect(try await member.waiting() == 25_000)
            #expect(try await member.balance(of: .owner) == 105)
            try await member.drec("readings withdraw \(entry) --rows 0,2 --yes", as: .owner)
            #expect(try await member.balance(of: .owner) == 25)
            #expect(try await member.readings(of: "D1").values.sorted() == [25_000, 25_000])
        }
    }

    @Test func `a refused withdrawal leaves all rows, whichever entries issued them`() async throws
    {
        try await TestMember.run { member in
            try await member.requireApprovals()
            _ = try await member.submit(lastDays: 4)
            let entry = try await member.numbers("entry", in: "/v1/devices/D1/reads")[0]
            try await member.drec(
                "review approve \(try await member.sendPapers()) --from \(member.ago(2))",
                as: .auditor)
            try await member.drec("readings withdraw \(entry) --rows 3 --yes", as: .owner)
            await #expect(throws: (any Error).self) {
                try await member.drec("readings withdraw \(entry) --yes", as: .owner)
            }
            #expect(try await member.readings(of: "D1").count == 3)
        }
    }

    @Test func `a reviewer approves in the portal, and the buyer of a reservation gets the energy`()
        async throws
    {
        try await TestMember.run { member in
            try await member.requireApprovals()
            let period = "--from \(member.ago(5)) --through \(member.ago(-30))"
            try await member.drec(
                "reservation ask --devices D1 --quantity 0 \(period) --yes", as: .buyer)
            let reservation = try await member.numbers("entry", in: "/v1/reservations")[0]
            try await member.drec("reservation accept \(reservation)", as: .owner)
            for days in [2, 3] { _ = try await member.submit(lastDays: days) }
            let papers = try await member.sendPapers()
            let auditor = try member.user(.auditor)
            let queue = try await auditor.text("/my/reviews")
            #expect(queue.contains("Approve 1 device"), "\(queue)")
            #expect(try await auditor.text("/my/papers/\(papers)").contains("Approve 1 device of"))
            let form = [
                "do": "document-approve", "document": "\(papers)", "from": "\(member.ago(9))",
                "number": String(repeating: "ab", count: 16), "sure": "yes",
            ]
            let reply = try await auditor.post("/my/papers/\(papers)", form)
            #expect(reply.status == 303, "\(reply.text)")
            #expect(try await auditor.text("/my/papers/\(papers)").contains("Approved from"))
            #expect(
                try await member.issued(to: .buyer) == ["declared": 40_000, "reviewed": 80_000])
            try await member.drec("device suspend D1 --reason false-data", as: .initiative)
            try await member.runUntilIdle()
            #expect(try await member.notices(.certificatesDoubted, of: .buyer) == [120])
        }
    }
}
