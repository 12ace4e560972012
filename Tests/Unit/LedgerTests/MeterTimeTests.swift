import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L32.
struct MeterTimeTests {
    private static func register(
        _ name: String, _ change: (inout ProtoDeviceRegistration) -> Void = { _ in }
    ) -> Action {
        var device = SampleNetwork.device(name) {
            ($0.meterHash, $0.country) = (hash("meter"), "USA")
        }
        change(&device)
        return SampleNetwork.devices([device])
    }

    private static func close(_ device: UInt64, _ date: String, buyer: UInt64 = 0) -> Action {
        .closeDevice(
            .with { ($0.device, $0.effective, $0.buyer) = (device, time(date).rawValue, buyer) })
    }

    private static func day(_ device: UInt64, _ date: String) -> [ReadRow] {
        [SampleNetwork.history(device, date, "\(Timestamp(time(date).rawValue + 86_400))", 1_000)]
    }

    @Test("A meter's new device counts from its release", arguments: [6, 7] as [UInt64])
    func release(rules: UInt64) throws {
        var ledger = try Inhabited.network(rules: rules)
        try ledger.apply(Self.register("first"), as: 3, by: "developer")
        try ledger.apply(Self.close(3, "2023-05-01"), as: 3, by: "developer")
        // A device in between that is closed earlier frees nothing.
        try ledger.apply(Self.register("second"), as: 3, by: "developer")
        try ledger.apply(Self.close(4, "2020-01-01"), as: 3, by: "developer")
        try ledger.apply(Self.register("third"), as: 3, by: "developer")
        let refused: RefusalCode? = rules < 7 ? nil : .claimedElsewhere
        #expect(try ledger.refusal(of: Self.day(5, "2023-04-30"))?.code == refused)
        #expect(
            try ledger.refusal(of: [SampleNetwork.aggregate(5, time("2023-04-01"), 5)])?.code
                == refused)
        #expect(try ledger.refusal(of: Self.day(5, "2023-05-01")) == nil)
        #expect(try ledger.refusal(of: Self.day(3, "2023-04-30")) == nil)
        try ledger.seal()
    }

    @Test("A replacement meter cannot be installed before another device released it")
    func replacement() throws {
        var ledger = try School.network()
        try ledger.apply(Self.register("first"), as: 3, by: "developer")
        try ledger.apply(Self.close(4, "2023-05-01"), as: 3, by: "developer")
        let codes = try ["2023-04-30", "2023-05-01"].map { date in
            let action = ProtoReplaceMeter.with {
                ($0.device, $0.at, $0.meterHash) = (
                    School.device, time(date).rawValue, hash("meter")
                )
            }
            return try ledger.refusal(.replaceMeter(action), as: 3, by: ["developer", "metering"])?
                .code
        }
        #expect(codes == [.claimedElsewhere, nil])
    }

    @Test("A device may count from a future date, and that needs rules 7")
    func deemed() throws {
        let action = Self.register("deemed") { $0.countsFrom = time("2031-01-01").rawValue }
        var (old, ledger) = (try Inhabited.network(rules: 6), try Inhabited.network(rules: 7))
        expectRefused(.rulesNotInForce) { try old.apply(action, as: 3, by: "developer") }
        try ledger.apply(action, as: 3, by: "developer")
        #expect(try ledger.refusal(of: Self.day(3, "2023-06-01"))?.code == .claimedElsewhere)
    }

    @Test("A suspended plant cannot return as a new device", arguments: [false, true])
    func suspended(isSold: Bool) throws {
        var ledger = try Inhabited.network(rules: 8)
        try ledger.apply(Self.register("first"), as: 3, by: "developer")
        try ledger.apply(
            Self.close(3, "2023-05-01", buyer: isSold ? Inhabited.aggregator : 0), as: 3,
            by: "developer")
        let again = Self.register("second") {
            if isSold { ($0.succeeds, $0.details.meterHash) = (3, Data()) }
        }
        try ledger.perform(SampleNetwork.suspend(device: 3), by: .initiative)
        try ledger.expect(.deviceSuspended, again, by: .aggregator)
        try ledger.perform(SampleNetwork.suspend(device: 3, .unspecified), by: .initiative)
        try ledger.expect(nil, again, by: .aggregator)
    }

    @Test("The buyer of a plant registers its one successor, which may reopen its facility")
    func sale() throws {
        var ledger = try School.network()
        let buyer = Inhabited.aggregator
        func takeOver(_ name: String) -> Action {
            Self.register(name) { ($0.succeeds, $0.details.meterHash) = (School.device, Data()) }
        }
        func reopen(_ device: UInt64) -> Action {
            .openProject(
                .with {
                    ($0.programme, $0.region, $0.facility, $0.successor) = (
                        3, "US-NJ", "nj 1", device
                    )
                })
        }
        expectRefused(.saleInvalid) {
            try ledger.apply(takeOver("early"), as: buyer, by: "aggregator")
        }
        for account in [3, Inhabited.buyer, 99] {
            expectRefused(.saleInvalid) {
                try ledger.apply(
                    Self.close(3, "2023-06-01", buyer: account), as: 3, by: "developer")
            }
        }
        try ledger.apply(Self.close(3, "2023-06-01", buyer: buyer), as: 3, by: "developer")
        expectRefused(.saleInvalid) { try ledger.apply(takeOver("own"), as: 3, by: "developer") }
        try ledger.apply(takeOver("roof"), as: buyer, by: "aggregator")
        expectRefused(.saleInvalid) {
            try ledger.apply(takeOver("again"), as: buyer, by: "aggregator")
        }
        #expect(try ledger.state.lastRevision(of: DeviceID(3))?.value.successor == 4)
        #expect(
            try ledger.refusal(of: Self.day(4, "2023-05-31"), as: buyer, by: "aggregator")?.code
                == .claimedElsewhere)
        expectRefused(.facilityInUse) { try ledger.apply(reopen(0), as: buyer, by: "aggregator") }
        try ledger.apply(reopen(4), as: buyer, by: "aggregator")
        expectRefused(.facilityInUse) { try ledger.apply(reopen(4), as: buyer, by: "aggregator") }
        // The seller keeps its past.
        try ledger.issued(School.month(5, 12_000_000))
        try ledger.seal()
    }
}
