import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L42.
struct SuspensionTests {
    typealias Sample = SampleNetwork

    @Test("The sponsor and the initiative suspend a device, and the initiative prevails")
    func signers() throws {
        var ledger = try LedgerHarness.withParties()
        let (suspend, lift) = (Sample.suspend(device: 2), Sample.suspend(device: 2, .unspecified))
        try ledger.expect(.accountKindNotPermitted, suspend, by: .auditor)
        try ledger.expect(.accountKindNotPermitted, Sample.suspend(device: 1), by: .aggregator)
        try ledger.expect(.notAuthorised, suspend, by: .aggregator.only(.devices))
        try ledger.expect(.deviceUnknown, Sample.suspend(device: .max), by: .initiative)
        try ledger.expect(
            .reasonInvalid, Sample.suspend(device: 2, .UNRECOGNIZED(7)), by: .initiative)
        try ledger.expect(.alreadySo, lift, by: .initiative)
        try ledger.perform(suspend, by: .aggregator.only(.admin))
        try ledger.expect(.alreadySo, suspend, by: .aggregator)
        try ledger.expect(.accountKindNotPermitted, lift, by: .client)
        try ledger.expect(nil, lift, by: .aggregator)
        try ledger.expect(nil, lift, by: .initiative)
        try ledger.perform(suspend, by: .initiative)
        try ledger.expect(.accountKindNotPermitted, lift, by: .aggregator)
        try ledger.expect(
            .accountKindNotPermitted, Sample.suspend(device: 2, .other), by: .aggregator)
    }

    @Test("A suspended device gains no energy and does not change", arguments: [false, true])
    func effects(isFinal: Bool) throws {
        var ledger = try LedgerHarness.withParties()
        let issued = try ledger.submit([Sample.history(1, "2021-03-01", 5_500)])
        let deferred = try ledger.submit([Sample.history(1, "2021-03-02", 5_000)], deferred: true)
        let asked = try ledger.apply(Reserving.reserve(1...1), as: 5, by: "buyer")
        let (entry, rows) = (issued.index.rawValue, [Sample.history(1, "2021-03-03", 1)])
        let replaced = ProtoReplacedReads.with {
            ($0.entry, $0.recorded) = (entry, ProtoReadColumns(issued.recorded))
        }
        let details = Sample.details { $0.capacityWatts = 90_000 }
        let table: [(Action, [ReadRow])] = [
            (.submitReads(.init()), rows), (.submitReads(.with { $0.deferMint = true }), rows),
            (.submitReads(.init()), [Sample.aggregate(1, time("2022-01-01"), 0)]),
            (.submitReads(.with { $0.replaces = [replaced] }), rows),
            (Reviewed.mint(deferred), deferred.recorded), (Reserving.answer(asked, 1...1), []),
            (.updateDevice(.with { ($0.device, $0.details) = (1, details) }), []),
            (.commitProfile(.with { ($0.device, $0.root) = (1, hash("address")) }), []),
            (.handOverMeter(.with { ($0.device, $0.meterHash) = (1, hash("meter")) }), []),
            (.closeDevice(.with { $0.device = 1 }), []),
            (.closeDevice(.with { ($0.device, $0.buyer) = (1, 6) }), []),
        ]
        try ledger.perform(Sample.suspend(device: 1), by: .initiative)
        if isFinal { try ledger.finalise() }
        for (action, reads) in table {
            let refusal = try ledger.expect(.deviceSuspended, action, by: .developer, reads: reads)
            #expect(refusal.map { "\($0)".contains("false data") } == true)
        }
        try ledger.expect(
            nil, .withdrawReads(.with { $0.entry = entry }), by: .developer, reads: issued.recorded)
        try ledger.expect(nil, Reserving.answer(asked, 1...1, declined: true), by: .developer)
        try ledger.expect(nil, .commitProfile(.with { $0.device = 1 }), by: .developer)
        try ledger.expect(nil, Sample.trade([Sample.range(1, 5)], to: 5), by: .developer)
        try ledger.submit([Sample.history(2, "2021-03-03", 1)], as: 6, by: "aggregator")
        try ledger.perform(Sample.suspend(device: 1, .unspecified), by: .initiative)
        for (action, reads) in table {
            try ledger.expect(nil, action, by: .developer, reads: reads)
        }
    }

    @Test("Attested readings of a suspended device are only corrected to zero")
    func attested() throws {
        var ledger = try LedgerHarness.withParties()
        let april = try ledger.issued(School.month(4, 5_000))
        let may = try ledger.attested(School.month(5, 5_000))
        try ledger.perform(Sample.suspend(device: 3), by: .initiative)
        expectRefused(.deviceSuspended) { try ledger.issue(may) }
        expectRefused(.deviceSuspended) { try ledger.attested(School.month(3, 0)) }
        expectRefused(.deviceSuspended) { try ledger.correct(april, by: School.month(4, 1)) }
        let meter = ProtoReplaceMeter.with {
            ($0.device, $0.meterHash, $0.at) = (3, hash("meter"), ledger.now.rawValue)
        }
        try ledger.expect(
            .deviceSuspended, .replaceMeter(meter),
            by: Party(account: 3, keys: ["developer", "metering"]))
        let correction = try ledger.correct(april, by: School.month(4, 0))
        try ledger.issue(correction)
        #expect(try ledger.school.frozenWattHours == 5_000)
        try ledger.seal()
    }

    @Test("An account's suspension has a reason until it is lifted; none counts as other")
    func accounts() throws {
        var ledger = try LedgerHarness.withParties()
        func suspend(_ reason: ProtoSuspensionReason) -> Action {
            .suspendAccount(.with { ($0.account, $0.reason) = (6, reason) })
        }
        try ledger.expect(.accountKindNotPermitted, suspend(.other), by: .aggregator)
        try ledger.expect(.reasonInvalid, suspend(.UNRECOGNIZED(7)), by: .initiative)
        for reason in ProtoSuspensionReason.allCases {
            try ledger.perform(suspend(reason), by: .initiative)
            let stored = try ledger.state.suspension(of: .account(AccountID(6)))
            #expect(stored?.reason == (reason == .unspecified ? .other : reason))
            #expect(try !ledger.state.hasSuspendedDevices())
            try ledger.perform(.approveAccount(.with { $0.account = 6 }), by: .initiative)
            #expect(try ledger.state.suspension(of: .account(AccountID(6))) == nil)
        }
    }
}
