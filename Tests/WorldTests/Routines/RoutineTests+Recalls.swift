import Foundation
import Intake
import PortalCore
import Primitives
import Testing

extension TestMember {
    fileprivate static let use =
        "--beneficiary Shop --location KEN --purpose Report --year 2027 --yes"

    /// Runs a command as A7, the auditor that `openRecall()` registers, or as a later one.
    @discardableResult
    fileprivate func asSecondAuditor(_ line: String, id: String = "A7") async throws -> String {
        let first = words(line, as: .auditor, port: running.port)
        return try await clock.run(first.map { $0.replacing(/A6(\.key)?$/) { id + ($0.1 ?? "") } })
    }

    /// A recall's status follows the time of the latest block.
    fileprivate func pass(days: Int) async throws {
        try await run(at: ago(-days).noon)
        try await addDevice("shed", of: .neighbour, kilowatts: 5)
    }

    fileprivate func latestRecall() async throws -> Int {
        try #require(try await numbers("entry", in: "/v1/recalls").max())
    }

    /// The roof gives 40 kWh on each of four days. The buyer gets the first 60 kWh and redeems 10,
    /// and the auditor then proposes to recall the first two days.
    ///
    /// - Parameter option: another end of the recall's period; empty for none.
    /// - Returns: the recall's number.
    fileprivate func openRecall(
        until option: String? = nil, after prepare: () async throws -> Void = {}
    ) async throws -> Int {
        try await drec(
            "account register --kind auditor --name second --country KEN --new-key @A7.key",
            as: .initiative)
        let rows = (1...4).reversed().map { "roof,\(ago($0)),\(ago($0 - 1)),40000\n" }
        try write("device,start,end,wh\n" + rows.joined(), to: "readings.csv")
        try await drec("readings submit @readings.csv", as: .owner)
        try await drec("transfer DREC101-2027-1..60 --to A4 --yes", as: .owner)
        try await drec("redeem DREC101-2027-1..10 \(TestMember.use)", as: .buyer)
        try await prepare()
        try await runUntilIdle()
        for _ in 0..<2 {
            let period = option ?? "--until \(ago(2))"
            try await drec("recall open D1 \(period) --note Invented", as: .auditor)
        }
        let numbers = try await numbers("entry", in: "/v1/recalls")
        try #require(numbers.count == 1)
        return numbers[0]
    }

    fileprivate func recalls(_ field: String) async throws -> [String] {
        try await items("/v1/recalls").map { "\($0[field] ?? "")" }
    }
}

/// False energy is recalled from its holders, and its producer replaces it.
extension RoutineTests {
    @Test func `a buyer is told of a recall and takes replacements in the portal`() async throws {
        try await TestMember.run { member in
            let recall = try await member.openRecall()
            try await member.asSecondAuditor("recall confirm \(recall) --yes")
            try await member.runUntilIdle()
            #expect(try await member.recalls("kilowattHours") == ["80"])
            #expect(try await member.notices(.certificatesRecalled, of: .buyer) == [60])
            #expect(try await member.notices(.replacementsOwed, of: .owner).count == 1)
            #expect(try await member.user(.owner).text("/my").contains("You owe 60 kWh"))
            let path = "/my/recalls/\(recall)"
            let buyer = try member.user(.buyer)
            #expect(try await buyer.text("/my").contains("50 kWh are recalled"))
            #expect(try await buyer.text("/drecs/DREC101-2027-1..60").contains("Recalled"))
            #expect(try await buyer.text("/recalls/\(recall)").contains("open to appeal"))
            #expect(try await !buyer.text(path).contains("Invented"))
            #expect(try await member.user(.owner).text(path).contains("Invented"))

            try await member.pass(days: 31)
            // The roof is paused, so its other days are no replacements.
            #expect(try await !buyer.text(path).contains("Take replacements"))
            try await member.addDevice("barn", of: .owner, kilowatts: 20)
            try member.write(
                "device,start,end,wh\nbarn,\(member.ago(4)),\(member.ago(2)),60000\n",
                to: "barn.csv")
            try await member.drec("readings submit @barn.csv", as: .owner)
            #expect(try await buyer.text(path).contains("Take replacements"))
            var form = ["choice": "recall-replace", "number": String(repeating: "ab", count: 16)]
            #expect(try await buyer.post(path, form).text.contains("Yes, replace them"))
            form["sure"] = "yes"
            let reply = try await buyer.post(path, form)
            #expect(reply.status == 303, "\(reply.text)")
            #expect(try await member.recalls("owedKilowattHours") == ["0"])
            #expect(try await !buyer.text("/my").contains("50 kWh are recalled"))
            try await member.drec(
                "redeem DREC101-2027-161..220 \(TestMember.use)", as: .buyer)
            try await member.drec("transfer DREC101-2027-141..160 --to A4 --yes", as: .owner)
        }
    }

    @Test func `an open recall's D-RECs stay put, while the producer's others move`() async throws {
        try await TestMember.run { member in
            let recall = try await member.openRecall()
            try await member.pass(days: 8)
            #expect(try await member.notices(.certificatesDoubted, of: .buyer) == [60])
            let uses: [(String, TestAccount)] = [
                ("transfer DREC101-2027-61..80 --to A5", .owner),
                ("transfer 81kWh --to A5", .owner),
                ("redeem DREC101-2027-11 \(TestMember.use)", .buyer),
                ("redeem 1kWh \(TestMember.use)", .buyer),
            ]
            for (line, account) in uses {
                #expect(try await member.refusal(line, as: account).contains("doubted"), "\(line)")
            }
            try await member.drec("transfer 80kWh --to A5", as: .owner)
            #expect(try await member.doubted(of: .aggregator) == 0)
            try await member.drec("recall dismiss \(recall)", as: .auditor)
            try await member.drec("transfer 20kWh --to A5", as: .owner)
        }
    }

    @Test(arguments: ["late", "anew", "withdrawn"])
    func `a lapsed recall's D-RECs are doubted until it is decided`(decision: String) async throws {
        try await TestMember.run { member in
            let period = "--until \(member.ago(2))"
            let lapsed = try await member.openRecall()
            try await member.asSecondAuditor("recall confirm \(lapsed) --yes")
            try await member.drec("recall appeal \(lapsed) --note Honest", as: .owner)
            try await member.pass(days: 61)
            #expect(try await member.recalls("status") == ["lapsed"])
            try await member.drec(
                "account register --kind auditor --name friend --country KEN --new-key @A8.key",
                as: .initiative)
            let reopening = "recall open D1 \(period) --note Again"
            try await member.asSecondAuditor(reopening, id: "A8")
            try await member.asSecondAuditor("recall dismiss \(member.latestRecall())", id: "A8")
            #expect(try await member.doubted(of: .buyer) == 60)

            if decision != "late" {
                try await member.asSecondAuditor(reopening, id: decision == "anew" ? "A8" : "A7")
            }
            let number = try await decision == "late" ? "\(lapsed)" : "\(member.latestRecall())"
            let dismissal = "recall dismiss \(number)"
            if decision != "withdrawn" {
                try await member.drec(dismissal, as: .initiative)
            } else {
                try await member.asSecondAuditor(dismissal)
            }
            #expect(try await member.doubted(of: .buyer) == 0)
            try await member.drec("transfer 100kWh --to A5", as: .owner)
        }
    }

    @Test func `the initiative dismisses a recall on appeal`() async throws {
        try await TestMember.run { member in
            let recall = try await member.openRecall()
            try await member.asSecondAuditor("recall confirm \(recall) --yes")
            await #expect(throws: WorldError.self) {
                try await member.drec("transfer DREC101-2027-11..60 --to A5 --yes", as: .buyer)
            }
            try await member.drec("recall appeal \(recall) --note Inspected", as: .buyer)
            #expect(try await member.recalls("status") == ["appealed"])
            try await member.drec("recall dismiss \(recall) --note Agreed", as: .initiative)
            try await member.drec("transfer DREC101-2027-11..60 --to A5 --yes", as: .buyer)
            try await member.drec("transfer DREC101-2027-61..160 --to A5 --yes", as: .owner)
            #expect(try await member.balance(of: .aggregator) == 150)
        }
    }

    @Test func `a confirmation counts paid sales, and reports energy issued since`() async throws {
        try await TestMember.run { member in
            let recall = try await member.openRecall(until: "") {
                let page = try await member.number(
                    """
                    project publish --name Roof --devices D1 --price 9 --currency EUR --consent yes
                    """,
                    as: .owner)
                let sale = try await member.number(
                    "sale request --project \(page) --billing Acme --quantity 15", as: .buyer)
                try await member.drec(
                    "sale accept \(sale) --invoice-number N-1 --address Kisumu --bank KCB",
                    as: .owner)
                try await member.drec("sale paid \(sale)", as: .buyer)
            }
            try await member.run(at: member.ago(-8).noon)
            try member.write(
                "device,start,end,wh\nroof,\(member.ago(2)),\(member.ago(1)),33000\n",
                to: "later.csv")
            try await member.drec("readings submit @later.csv", as: .owner)
            let told = try await member.asSecondAuditor("recall confirm \(recall) --yes")
            #expect(try await member.recalls("owedKilowattHours") == ["75"])
            // The preview and the result each state both amounts.
            #expect(told.ranges(of: " 75 kWh").count == 2 && told.ranges(of: "33 kWh").count == 2)
        }
    }

    @Test func `a recall returns to the queue when an overlapping one ends`() async throws {
        try await TestMember.run { member in
            let first = try await member.openRecall()
            try await member.asSecondAuditor("recall open D1 --until \(member.ago(2)) --note Same")
            let second = try #require(try await member.numbers("entry", in: "/v1/recalls").max())
            try await member.asSecondAuditor("recall confirm \(first) --yes")
            try await member.drec("recall confirm \(second) --yes", as: .auditor)
            #expect(try await member.recalls("owedKilowattHours") == ["0", "60"])
            try await member.drec("recall dismiss \(first) --note Agreed", as: .initiative)
            #expect(try await member.drec("review queue", as: .auditor).contains("\(second)"))
            try await member.drec("recall confirm \(second) --yes", as: .auditor)
            #expect(try await member.recalls("owedKilowattHours") == ["60", "0"])
        }
    }
}
