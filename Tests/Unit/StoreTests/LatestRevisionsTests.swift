import Foundation
import Ledger
import Primitives
import SampleNetworks
import Testing

@testable import Store

@Test("Reading ahead finds the same revisions as single look-ups, also after a write")
func revisionsAhead() throws {
    let directory = try Directory()
    let chain = try StoredChain(path: directory.file(), genesis: SampleNetwork().genesis)
    let counts: [UInt64: UInt64] = [20: 0, 21: 3, 90: 200, 150: 2]
    let keys = (1...300 as ClosedRange<UInt64>).flatMap { device in
        (0..<counts[device, default: 1]).map { StateKey(.device, device, 10 + $0) }
    }
    let order: [UInt64] = [Array(1...302), Array(stride(from: 3, to: 300, by: 3)), [9, 9, 8]]
        .flatMap { $0 }
    try chain.store.begin()
    try chain.store.proceed { access in
        try access.write(keys.map { ($0, Data($0.bytes)) })
        for device in order {
            if device == 250 { try access.write([(StateKey(.device, 251, 99), Data([1]))]) }
            for time in [.max, 11, 9] as [UInt64] {
                let key = StateKey(.device, device, time)
                let found = try access.last(atOrBefore: key, downTo: StateKey(.device, device))
                let single = try access.stored.last(
                    atOrBefore: key, downTo: StateKey(.device, device))
                #expect(found == single)
            }
        }
    }
    try chain.store.commit()
}
