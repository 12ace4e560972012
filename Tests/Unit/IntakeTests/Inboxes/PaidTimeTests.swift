import Intake
import Primitives
import Testing

struct PaidTimeTests {
    private func day(_ number: UInt64) -> Timestamp { Timestamp(number * 86_400) }

    @Test func aPaymentEndsWithTheNextAndSimultaneousOnesAddUp() {
        let time = PaidTime(
            [(day(1), 7), (day(5), 2), (day(5), 3), (day(6), 0), (day(18), 7)], handled: RangeSet(),
            now: day(20))
        #expect(time.new == [day(1)..<day(5), day(5)..<day(10)] && time.due == day(25))
    }

    @Test func paymentsOfOneTimeAddUpOnlyForOneSender() {
        var history: PaymentHistory = .init()
        func send(_ id: UInt64, from sender: UInt64) -> [Int] {
            history.add([.init(id: id, paid: day(1), days: 10, sender: AccountID(sender))])
            return history.days.map(\.days)
        }
        #expect(send(1, from: 2) == [10])
        #expect(send(2, from: 3) == [10])
        #expect(send(3, from: 2) == [20])
        #expect(send(1, from: 4) == [20])
    }

    @Test func aReversalLeavesTheTimeThatAnEarlierPaymentCovers() {
        let time = PaidTime([(day(1), 7)], handled: RangeSet(day(1)..<day(10)), now: day(20))
        #expect(time.new.isEmpty && time.unpaid == RangeSet(day(8)..<day(10)))
        #expect(time.handled == RangeSet(day(1)..<day(8)))
    }
}
