import Foundation
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

@Suite("Finding devices to reserve")
struct SelectionTests {
    private static let now = time("2023-06-15T12:00:00Z")

    @Test("An answer holds what one reservation can ask for, and says where to go on")
    func bounded() throws {
        let directory = try Directory()
        var network = SampleNetwork()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        try chain.make(network.settling())
        // D3 to D10002 are in Kenya; those with odd numbers are schools.
        for first in stride(from: 0, to: 10_000, by: 1_000) {
            let devices = (first..<first + 1_000).map { number in
                SampleNetwork.device("many \(number)") {
                    $0.country = "KEN"
                    $0.offTaker = number % 2 == 0 ? .school : .commercial
                }
            }
            let signed = network.signed(
                SampleNetwork.devices(devices), as: SampleNetwork.developer, by: "developer")
            try chain.make([signed])
        }
        func found(_ criteria: DeviceCriteria) throws -> DeviceSelection {
            try chain.store.readNow { try $0.selection(criteria, at: Self.now) }
        }
        var criteria = DeviceCriteria()
        criteria.country = CountryCode("KEN")
        let country = try found(criteria)
        #expect(country.devices.count == 10_000 && !country.isCut)
        let all = try found(DeviceCriteria())
        #expect(all.isFull && all.next == 10_000 && all.capacity == 1_000_000_000)
        criteria.offTaker = .school
        var counts: [Int] = []
        repeat {
            let part = try found(criteria)
            counts.append(part.devices.count)
            criteria.after = part.next
        } while criteria.after != nil && counts.count < 9
        #expect(counts == [2_000, 2_000, 1_000])
        criteria.buyer = AccountID(SampleNetwork.developer)
        let others = try found(criteria)
        #expect(others.devices.isEmpty)
        try chain.store.close()
    }

    @Test(
        "A device is free for a past time when the ledger gives it", arguments: [5, 6] as [UInt64])
    func past(rules: UInt64) throws {
        let directory = try Directory()
        var network = SampleNetwork { $0.rules = rules }
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        let settling = network.settling()
        try chain.make(settling)
        let terms = ProtoReserve.with {
            $0.devices = DeviceRanges([DeviceID(1)]).messages
            ($0.start, $0.end) = (time("2023-06-01").rawValue, time("2023-07-01").rawValue)
            $0.frequency = .monthly
        }
        let answer = ProtoAnswerReservation.with {
            ($0.reservation, $0.devices) = (UInt64(settling.count), terms.devices)
        }
        let block = try chain.make([
            network.signed(.reserve(terms), as: SampleNetwork.buyer, by: "buyer"),
            network.signed(
                .answerReservation(answer), as: SampleNetwork.developer, by: "developer"),
        ])
        #expect(block?.transactions.count == 2)
        var criteria = DeviceCriteria()
        (criteria.freeFrom, criteria.freeUntil) = (time("2023-06-10"), time("2025-01-01"))
        let promised = try ["2023-06-20", "2023-10-01", "2024-10-01"].map { day in
            try chain.store.readNow { try $0.selection(criteria, at: time(day)).promised }
        }
        let expected: [UInt64] = [1, rules < 6 ? 0 : 1, 0]
        #expect(promised == expected)
        try chain.store.close()
    }
}
