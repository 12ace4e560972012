import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

@Suite("Devices that change at times far from now")
struct DeviceTimeTests {
    @Test("After a revision at the last second that there is, a change is refused")
    func lastSecond() throws {
        var ledger = try Inhabited.network()
        let update = ProtoUpdateDevice.with {
            ($0.device, $0.effective) = (1, Timestamp.maximum.rawValue)
            $0.details = SampleNetwork.details { $0.capacityWatts = 12_340 }
        }
        try ledger.apply(.updateDevice(update), as: 3, by: "developer")
        expectRefused(.effectiveDateInvalid, "effective") {
            try ledger.apply(.closeDevice(.with { $0.device = 1 }), as: 3, by: "developer")
        }
    }

    @Test("A project's time does not reach back into that of the one before the last")
    func overlap() throws {
        var ledger = try School.network()
        for name in ["NJ-2", "NJ-3"] { try ledger.apply(School.open(name), as: 3, by: "developer") }
        let refusals = try [(105, "2023-05-01"), (106, "2022-12-01"), (106, "2023-05-01")].map {
            let action = School.assign([School.device], to: UInt64($0), from: $1)
            return try ledger.refusal(action, as: 3, by: ["developer"])?.code
        }
        #expect(refusals == [nil, .effectiveDateInvalid, nil])
    }

    @Test("A device does not leave holes behind by leaving in an earlier year")
    func holes() throws {
        var ledger = try School.network()
        let other = SampleNetwork.device("gym") { ($0.country, $0.capacityWatts) = ("USA", 19_000) }
        try ledger.apply(SampleNetwork.devices([other]), as: 3, by: "developer")
        try ledger.apply(School.assign([4], from: "2023-01-01"), as: 3, by: "developer")
        let rows = School.month(3, 5_000_000)
        let evidence = try ledger.attested(rows)
        try ledger.issue(evidence, rows)
        try ledger.revoke(evidence, as: School.auditor, by: "auditor")
        let leaving = School.assign([4], to: 0, from: "2020-01-01")
        #expect(try ledger.refusal(leaving, as: 3, by: ["developer"])?.code == .holesOpen)
    }
}
