import Client
import Ledger
import LedgerSchema
import Primitives
import Testing

struct DeviceRangesTests {
    @Test func rangesAreSortedAndJoined() {
        #expect(DeviceRanges("D9, D3..5, D4..6, D7, D12, D4")?.runs == [3...7, 9...9, 12...12])
        #expect(DeviceRanges("D1,x") == nil)
        #expect(DeviceRanges(fleet: "D1..5000000")?.runs == [1...5_000_000])
        #expect(DeviceRanges(fleet: "D1..5000000,D7000000") == nil)
        #expect(DeviceRanges("D18446744073709551615,D18446744073709551615")?.count == 1)
    }

    @Test func operationsOnRangesAgreeWithThoseOnSets() {
        func ranges(_ bits: Int) -> DeviceRanges {
            DeviceRanges((0..<6).filter { bits >> $0 & 1 == 1 }.map { DeviceID(UInt64($0) + 1) })
        }
        for one in 0..<64 {
            for other in 0..<64 {
                #expect(ranges(one).removing(ranges(other)) == ranges(one & ~other))
                #expect(ranges(one).union(ranges(other)) == ranges(one | other))
                #expect(ranges(one).intersection(ranges(other)) == ranges(one & other))
            }
        }
    }
}
