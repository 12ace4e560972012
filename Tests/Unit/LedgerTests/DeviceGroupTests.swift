import Foundation
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

@testable import Ledger

@Suite("Months and baselines in groups of devices (L62)")
struct DeviceGroupTests {
    private static let devices: [UInt64] = [1, 2, 63, 64, 65, 127, 128, 5_000]
    private static let months: [UInt64] = [24_240, 24_251, 24_252, 24_260]
    private static let keys = devices.flatMap { device in
        [StateKey(.baseline, device)] + months.map { StateKey(.deviceMonth, device, $0) }
    }

    private func block(rules: UInt64, over base: any StateReader) -> BlockExecution {
        let context = BlockContext(
            network: .zero, height: Height(1), time: Timestamp(1),
            parameters: .with { $0.rules = rules }, logSize: 0)
        return BlockExecution(context: context, over: base)
    }

    private func compare(_ state: any StateReader, with plain: SortedState) throws {
        for key in Self.keys {
            #expect(try state.value(for: key) == plain.value(for: key))
            guard key.kind == .deviceMonth else { continue }
            let totals = try state.monthTotals(of: DeviceID(key.word0), in: Int(key.word1 / 12))
            let total = totals[Int(key.word1 % 12)]
            #expect(total == UInt64(plain.values[key]?.last ?? 0))
            for low in [0, key.word1 - 1].map({ StateKey(key.kind, key.word0, $0) }) {
                #expect(
                    try state.last(atOrBefore: key, downTo: low)
                        == plain.last(atOrBefore: key, downTo: low))
                #expect(
                    try state.first(atOrAfter: low, upTo: key)
                        == plain.first(atOrAfter: low, upTo: key))
            }
        }
    }

    @Test("The rules see the same state as without groups", arguments: 1...6 as ClosedRange<UInt64>)
    func sameState(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        var plain = SortedState()
        var stored = SortedState()
        var tip: any StateReader = GroupedState(over: stored)
        for height in 0..<16 {
            var execution = block(rules: height < 4 ? 8 : 9, over: tip)
            let before = plain
            for key in Self.keys.shuffled(using: &random).prefix(9) {
                let length = try #require([0, 3, 40, 255, 256].randomElement(using: &random))
                let byte = UInt8.random(in: 1...127, using: &random)
                // A month whose only day has this many Wh, padded with the same byte.
                let month = Data([0x12, 1]) + Data(repeating: byte, count: 254)
                let value = length == 0 ? nil : month.prefix(length)
                execution.state.set(value, for: key)
                plain.write([(key, value)])
            }
            let changes = try execution.storedChanges(since: tip)
            #expect(changes.leaves.map(\.key) == Set(changes.leaves.map(\.key)).sorted())
            for month in changes.months {
                #expect(month.old == before.values[month.key])
                #expect(month.new == plain.values[month.key])
            }
            stored.write(changes.leaves)
            let values = try stored.values.flatMap {
                try StateLeaf(key: $0.key, value: $0.value).ungrouped()
            }
            #expect(values.map(\.key).sorted() == plain.values.keys.sorted())
            if height < 4 { #expect(stored.values == plain.values) }
            // Two blocks in three are built on before they are final.
            tip = height % 3 == 0 ? GroupedState(over: stored) : execution.state
            try compare(tip, with: plain)
        }
    }

    @Test("A group's bytes are slots, lengths and values")
    func format() throws {
        var execution = block(rules: 9, over: EmptyState())
        execution.state.set(Data([7, 8]), for: StateKey(.baseline, 64))
        execution.state.set(Data([9]), for: StateKey(.baseline, 127))
        let leaves = try execution.storedChanges(since: EmptyState()).leaves
        #expect(leaves.map(\.key.bytes) == [[63, 0, 0, 0, 0, 0, 0, 0, 1]])
        #expect(leaves.map(\.value) == [Data([0, 2, 7, 8, 63, 1, 9])])
    }

    @Test("Random bytes are refused, unless they are exactly a group's encoding")
    func damaged() {
        var random = SmallRandom(seed: 1)
        var accepted = 0
        for round in 0..<5_000 {
            let bytes = Data(
                (0...round % 9).compactMap { _ in
                    ([0, 1, 1, 2, 63, 64, 255] as [UInt8]).randomElement(using: &random)
                })
            guard let group = try? DeviceGroup(bytes, key: .counters) else { continue }
            #expect(DeviceGroup.encode(group.values) == bytes)
            accepted += 1
        }
        #expect((50..<2_500).contains(accepted))
    }
}
