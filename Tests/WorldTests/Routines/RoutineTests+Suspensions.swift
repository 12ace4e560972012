import Foundation
import Intake
import PortalCore
import Primitives
import Testing

extension TestMember {
    /// The kWh of an account's lots that are doubted.
    func doubted(of account: TestAccount) async throws -> Int {
        try await items("/v1/lots?owner=\(account.id)")
            .flatMap { $0["standingParts"] as? [[String: Any]] ?? [] }
            .filter { $0["standing"] as? String == "doubted" }
            .reduce(0) { $0 + ($1["kilowattHours"] as? Int ?? 0) }
    }

    func refusal(_ line: String, as account: TestAccount) async throws -> String {
        let outcome = try await clock.attempt(words(line, as: account, port: running.port))
        #expect(outcome.code == 1, "\(line): \(outcome.text)")
        return outcome.text
    }

    /// The buyer gets 30 kWh of the owner's roof and 10 of its shed, and redeems 5 of the roof's.
    ///
    /// - Returns: the shed's number.
    fileprivate func sellFromTwoDevices() async throws -> String {
        let shed = try await addDevice("shed", kilowatts: 20)
        try await generate(30)
        try await submit(Self.table(ago(1), kilowattHours: 10, of: "shed"))
        try await drec("transfer 40kWh --yes --to A4", as: .owner)
        try await drec(
            "redeem 5kWh --beneficiary Acme --location KEN --purpose Report --yes "
                + "--year \(today.date.year)", as: .buyer)
        return shed
    }
}

/// Suspensions reach the holders of the D-RECs, and stop their sale.
extension RoutineTests {
    @Test(arguments: ["under-investigation", "false-data", "duplicate", "false-identity"])
    func `a suspended device's D-RECs are doubted until it is reinstated`(reason: String)
        async throws
    {
        try await TestMember.run { member in
            _ = try await member.sellFromTwoDevices()
            try await member.drec("device suspend D1 --reason \(reason)", as: .initiative)
            try await member.runUntilIdle()
            #expect(try await member.doubted(of: .buyer) == 30)
            #expect(try await member.notices(.certificatesDoubted, of: .buyer) == [30])
            let refusal = try await member.refusal("transfer 11kWh --yes --to A3", as: .buyer)
            #expect(refusal.contains("25 kWh more are doubted"))
            try await member.drec("transfer 10kWh --yes --to A3", as: .buyer)
            #expect(try await member.doubted(of: .neighbour) == 0)
            try await member.drec("device reinstate D1", as: .initiative)
            try await member.runUntilIdle()
            #expect(try await member.notices(.certificatesCleared, of: .buyer) == [30])
            #expect(try await member.doubted(of: .buyer) == 0)
            try await member.drec("transfer 25kWh --yes --to A3", as: .buyer)
        }
    }

    @Test func `a suspension casts doubt only while its reason concerns the energy`() async throws {
        try await TestMember.run { member in
            let shed = try await member.sellFromTwoDevices()
            for (line, expected) in [
                ("device suspend \(shed) --reason key-compromised", 0),
                ("device suspend \(shed) --reason duplicate", 10),
                ("account suspend A2 --reason false-identity", 40), ("account approve A2", 10),
                ("device suspend \(shed) --reason other", 0), ("account suspend A2", 0),
            ] {
                try await member.drec(line, as: .initiative)
                #expect(try await member.doubted(of: .buyer) == expected, "\(line)")
            }
        }
    }

    @Test func `a suspended producer casts doubt only on its own part of a reservation`()
        async throws
    {
        try await TestMember.run { member in
            let period = "--from \(member.ago(5)) --through \(member.ago(-30))"
            try await member.drec(
                "reservation ask --devices D1..2 --quantity 0 \(period) --yes", as: .buyer)
            let reservation = try await member.numbers("entry", in: "/v1/reservations")[0]
            for (owner, energy) in [(TestAccount.owner, 30), (.neighbour, 12)] {
                try await member.drec("reservation accept \(reservation)", as: owner)
                try await member.generate(energy, for: owner)
            }
            try await member.drec("account suspend A3 --reason false-data", as: .initiative)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .buyer) == 42)
            #expect(try await member.doubted(of: .buyer) == 12)
            #expect(try await member.notices(.certificatesDoubted, of: .buyer) == [12])
        }
    }

    @Test func `a suspended delegate gets no notices of its client`() async throws {
        try await TestMember.run { member in
            try await member.generate(30)
            try await member.drec("account delegation set A5 --roles trading", as: .buyer)
            try await member.drec("transfer 1kWh --yes --to A4", as: .owner)
            try await member.runUntilIdle()
            try await member.drec("account suspend A5", as: .initiative)
            try await member.drec("transfer 2kWh --yes --to A4", as: .owner)
            try await member.runUntilIdle()
            #expect(try await member.notices(.certificatesReceived, of: .aggregator) == [1])
            #expect(try await member.notices(.certificatesReceived, of: .buyer).reduce(0, +) == 3)
        }
    }

    @Test func `a form reserves named devices, and refuses criteria beside them`() async throws {
        try await TestMember.run { member in
            let user = try member.user(.buyer)
            var form = [
                "amount": "50", "from": "\(member.today)", "to": "\(member.ago(-30))",
                "named": "D2", "country": "KEN", "number": String(repeating: "ab", count: 16),
            ]
            let refused = try await user.post("/my/reservations", form)
            #expect(refused.text.contains("Name devices, or describe them, not both."))
            form["country"] = nil
            try await user.post("/my/reservations", form)
            let reservation = try await member.numbers("entry", in: "/v1/reservations")[0]
            let devices = try await member.items("/v1/reservations/\(reservation)/devices")
            #expect(devices.map { $0["device"] as? String } == ["D2"])
        }
    }
}
