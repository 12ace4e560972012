import Testing

/// A confirmation counts only for the consequences that its page has shown.
extension RoutineTests {
    private static let formNumber = String(repeating: "ab", count: 16)

    @Test func `a delivery is confirmed again after a colleague's receipt`() async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept()
            let user = try member.user(.owner)
            var form = ["do": "sale-deliver", "sale": "\(sale.number)", "number": Self.formNumber]
            form["seen"] = try await user.post(sale.path, form).field("seen")
            form["sure"] = "yes"
            try await sale.step("receipt", "--amount 1")

            let again = try await user.post(sale.path, form)
            #expect(again.text.contains("EUR 4.00 stays open"))
            #expect(try await member.balance(of: .buyer) == 0)
            form["seen"] = try again.field("seen")
            #expect(try await user.post(sale.path, form).status == 303)
            #expect(try await member.balance(of: .buyer) == 50)
        }
    }

    @Test func `a transfer is confirmed again if only another year is left`() async throws {
        try await TestMember.run { member in
            try await member.submit(TestMember.table(member.ago(340), kilowattHours: 20))
            try await member.generate(20)
            let user = try member.user(.owner)
            func confirm(_ page: Reply) async throws -> Reply {
                let hidden = page.body.matches(of: /type="hidden" name="(\w+)" value="([^"]*)"/)
                let form = hidden.map { ("\($0.1)", "\($0.2)") }
                return try await user.post("/my/certificates/sign", fields: form)
            }
            let query = "deed=transfer&amount=10&to=A4&number=\(Self.formNumber)"
            let review = try await user.get("/my/certificates/review?" + query)
            try await member.drec("transfer DREC101-2026-1..20 --to A3 --yes", as: .owner)

            let again = try await confirm(review)
            #expect(try await member.balance(of: .buyer) == 0)
            #expect(again.text.contains("DREC101-2027-1..10"))
            #expect(try await confirm(again).status == 303)
            #expect(try await member.balance(of: .buyer) == 10)
        }
    }
}
