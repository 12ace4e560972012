import Foundation
import PortalAutomation
import Primitives
import Testing

extension TestMember {
    /// Plans a report on 30 kWh that the site `PRIVATE-SITE` consumed in November 2027.
    ///
    /// - Returns: the claim, once its step has ended.
    @discardableResult
    func planReport(of account: TestAccount, by caller: TokenCaller, country: String = "Kenya")
        async throws -> [String: Any]
    {
        let table = "site,country,month,consumption_kwh\nPRIVATE-SITE,\(country),2027-11,30\n"
        let form = [
            "consumption": table, "beneficiary": "PRIVATE-BENEFICIARY", "from": "2027-11-01",
            "through": "2027-11-30",
        ]
        return try await step("claim-plan", form, of: account, by: caller)
    }

    fileprivate func step(
        _ name: String, _ form: [String: String], of account: TestAccount, by caller: TokenCaller
    ) async throws -> [String: Any] {
        let reply = try await caller.post("/v1/acting/\(account.id)/\(name)", json: form)
        // The response waits only a few seconds for the step.
        try await runUntilIdle()
        let claim = try #require(try services.claims.all(of: account.id).first, "\(reply.body)")
        return try await caller.get("/v1/acting/\(account.id)/claims/\(claim.claim.id)").json()
    }
}

extension TestMember {
    /// Confirms the owner's plan, and returns its `report.json`.
    fileprivate func confirm(_ claim: [String: Any], by caller: TokenCaller) async throws
        -> [String: Any]
    {
        let id = try #require(claim["id"] as? String)
        let plan = try #require(claim["plan"] as? [String: Any], "\(claim)")
        let form = ["claim": id, "fingerprint": try #require(plan["fingerprint"] as? String)]
        let done = try await step("claim-redeem", form, of: .owner, by: caller)
        #expect(done["stage"] as? String == "reported", "\(done)")
        return try await caller.get("/v1/acting/\(TestAccount.owner.id)/claims/\(id)/report.json")
            .json()
    }
}

/// The steps of reports.
extension RoutineTests {
    @Test func `a report binds an earlier redemption, and another site's file joins it`()
        async throws
    {
        try await TestMember.run { member in
            let token = try await member.token(.owner)
            let user = try member.user(.owner)
            try await member.generate(80)
            member.clock.advance(days: 10)
            try await member.drec(
                "redeem 30kWh --beneficiary PRIVATE-BENEFICIARY --location KEN --purpose Works "
                    + "--from 2027-11-01 --through 2027-11-30 --yes", as: .owner)
            let planned = try await member.planReport(of: .owner, by: token)
            let id = try #require(planned["id"] as? String)
            let page = "/my/reports/\(id)"
            #expect(try await user.text(page).contains("30 kWh that you redeemed earlier"))
            let early = try await member.step("claim-report", ["claim": id], of: .owner, by: token)
            #expect((early["problem"] as? String)?.contains("not recorded") == true)

            let first = try await member.confirm(planned, by: token)
            #expect(first["unbound"] as? Int == 0 && first["currentAt"] is Int)
            let table = """
                site,country,fuel,unit,Oct-27,Nov-27
                Annex,Kenya,Electricity,MJ,,72
                Annex,Kenya,Gas,MJ,,500
                """
            let added = try await member.step(
                "claim-plan", ["claim": id, "consumption": table], of: .owner, by: token)
            #expect(try await user.text(page).contains("Remove a site"))
            let second = try await member.confirm(added, by: token)
            #expect(second["eligible"] as? Int == 50_000)
            #expect(try await member.redemptions() == [20, 30])

            let both = try await member.numbers("entry", in: "/v1/redemptions").map { "\($0)" }
            let sheet = try await user.text("/redemptions/" + both.joined(separator: ","))
            #expect(sheet.ranges(of: "was replaced on").count == 1)
            let byHand = try #require(try await member.items("/v1/redemptions").last)
            let restated = try #require(byHand["restatements"] as? [[String: Any]])
            #expect(byHand["boundClaim"] as? String == first["claim"] as? String)
            #expect(restated.map { $0["successor"] as? String } == [second["claim"] as? String])
        }
    }

    @Test func `a report's failed step blocks nothing, and its redemption happens once`()
        async throws
    {
        try await TestMember.run { member in
            let owner = try await member.token(.owner)
            let neighbour = try await member.token(.neighbour)
            try await member.generate(80)
            member.clock.advance(days: 10)
            let failed = try await member.planReport(of: .owner, by: owner, country: "Atlantis")
            #expect(failed["stage"] as? String == "failed")
            let other = try await member.planReport(of: .neighbour, by: neighbour)
            #expect(other["stage"] as? String == "planned")

            let claim = try await member.planReport(of: .owner, by: owner)
            let plan = try #require(claim["plan"] as? [String: Any], "\(claim)")
            let confirmation = [
                "claim": try #require(claim["id"] as? String),
                "fingerprint": try #require(plan["fingerprint"] as? String),
            ]
            for _ in 1...2 {
                let done = try await member.step(
                    "claim-redeem", confirmation, of: .owner, by: owner)
                #expect(done["stage"] as? String == "reported")
                #expect(try await member.redemptions() == [30])
            }
        }
    }
}
