import Foundation
import Primitives
import Routines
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

/// The steps of reports.
extension RoutineTests {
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
