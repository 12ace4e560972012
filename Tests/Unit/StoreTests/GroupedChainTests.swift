import Foundation
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

@Suite("A stored chain whose devices move into groups")
struct GroupedChainTests {
    private let directory: Directory
    private var network = SampleNetwork { $0.rules = 8 }
    private var chain: StoredChain

    /// 130 devices with February and March under rules 8. Under rules 9, all but D1 add to March
    /// and start April.
    init() throws {
        directory = try Directory()
        chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        try chain.make(network.settling())
        let devices = SampleNetwork.devices(named: (3...130).map { "roof \($0)" })
        try chain.make([network.signed(devices, as: SampleNetwork.developer, by: "developer")])
        try chain.make([network.reads(Self.rows(1...130, ["2021-02-01", "2021-03-01"]))])
        var change = ProtoSetParameters()
        change.parameters = network.genesis.parameters
        change.parameters.rules = 9
        try chain.make([network.signed(.setParameters(change), as: 1, by: "initiative")])
        try chain.make(
            [network.reads(Self.rows(2...130, ["2021-03-02", "2021-04-01"]))],
            now: SampleNetwork.beginning + 600_000)
    }

    private static func rows(_ devices: ClosedRange<UInt64>, _ days: [String]) -> [ReadRow] {
        devices.flatMap { device in days.map { SampleNetwork.history(device, $0, device) } }
    }

    private func months(of device: UInt64, in chain: StoredChain) throws -> [UInt64] {
        try chain.store.readNow {
            try $0.months(of: DeviceID(device), limit: 9, at: time("2023-07-01"))
        }.map { $0.days.reduce(0, +) }
    }

    @Test("Only the months that were written again have moved")
    func moved() throws {
        let counts = try chain.store.readNow { access in
            try [StateKind.deviceMonth, .monthGroup].map {
                try access.leaves(from: StateKey($0), upTo: StateKey($0, .max), limit: 999).count
            }
        }
        #expect(counts == [131, 6])
    }

    @Test("The chain and its snapshot are whole, have all months, and refuse a repeated day")
    mutating func whole() throws {
        try snapshot(of: chain, in: directory)
        for var copy in [chain, try restored(network.genesis, in: directory)] {
            #expect(try damage(of: copy.store) == nil)
            #expect(try months(of: 1, in: copy) == [1, 1])
            #expect(try months(of: 64, in: copy) == [64, 128, 64])
            let record = try copy.store.readNow {
                try $0.deviceRecord(DeviceID(130), at: time("2023-07-01"))
            }
            #expect(record?.energy == WattHours(520))
            let days = ["2021-02-01", "2021-03-01", "2021-04-01", "2021-04-02"]
            let block = try copy.make(days.map { network.reads(Self.rows(64...64, [$0])) })
            #expect(
                block?.transactions.flatMap(\.transaction.reads)
                    == Self.rows(64...64, ["2021-04-02"]))
        }
    }

    @Test(
        "A damaged or missing group is found",
        arguments: ["UPDATE state_group SET value = x'000101'", "DELETE FROM state_group"])
    func damaged(sql: String) throws {
        try tamper(directory.file(), sql)
        #expect(try damage(of: chain.store)?.contains("the state") == true)
    }
}
