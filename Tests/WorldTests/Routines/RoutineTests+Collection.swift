import Testing

@testable import PortalCore

/// Invoices that are still open after their delivery.
extension RoutineTests {
    @Test(arguments: [false, true])
    func `an invoice is collected after its delivery, until the seller records the money`(
        isPaid: Bool
    ) async throws {
        try await TestMember.run { member in
            let sale = try await TestSale(member)
            try await sale.accept("--payment-days 7")
            #expect(try await sale.step("deliver").contains("EUR 5.00 stays open"))
            #expect(try await sale.isBuyersTask())
            if isPaid {
                try await sale.step("paid", as: .buyer)
                #expect(try await !sale.isBuyersTask())
                #expect(try await sale.text(for: .owner).contains("reports that it has paid"))
                #expect(try await member.entries().map { $0.dropFirst(11) } == ["invoice 5.00"])
                try await sale.step("receipt")
            }
            try await member.pass(days: 9)
            for party in [TestAccount.owner, .buyer] {
                #expect(
                    try await member.notices(.paymentOverdue, of: party) == (isPaid ? [] : [50]))
            }
            #expect(try await member.entries().count == (isPaid ? 2 : 1))
        }
    }
}
