import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L85.
struct ConditionTests {
    typealias Sample = SampleNetwork
    private typealias Subject = (kind: ProtoConditionSubject, number: UInt64)

    private let probe = Party.aggregator.step(RefusalExamples.profile())

    private func code(_ ledger: LedgerHarness, _ subject: Subject, since entry: UInt64) throws
        -> RefusalCode?
    {
        var copy = ledger
        do {
            try copy.apply(
                [probe], conditions: [Sample.unchanged(subject.kind, subject.number, since: entry)])
            return nil
        } catch let refusal as Refusal {
            return refusal.code
        }
    }

    @Test func `each change outdates exactly its own subjects`() throws {
        var ledger = try LedgerHarness.withParties(rules: 11)
        try ledger.submit([Sample.history(1, "2021-03-01", 5_000)])
        let stock = Sample.range(1, 2)
        let request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        let terms = try ledger.perform(
            Sample.commit(.request, to: [3], thread: request), by: .buyer)
        let page = try ledger.perform(Sample.commit(.page), by: .developer)
        let asked = try ledger.apply(Reserving.reserve(1...2), as: 5, by: "buyer")
        var subjects: [String: Subject] = [
            "request": (.thread, request), "terms": (.thread, terms), "page": (.thread, page),
            "developer": (.documents, 3), "buyer": (.documents, 5),
            "reservation": (.reservation, asked.index.rawValue), "device": (.device, 1),
        ]
        func expect(_ action: Action, by party: Party, outdates names: Set<String>) throws {
            let entry = try ledger.perform(action, by: party)
            for (name, subject) in subjects {
                let expected: RefusalCode? = names.contains(name) ? .conditionOutdated : nil
                #expect(try code(ledger, subject, since: entry) == expected, "\(name): \(action)")
                #expect(try code(ledger, subject, since: entry + 1) == nil)
            }
        }
        let sale = ledger.logSize
        subjects["sale"] = (.thread, sale)
        let thread: Set = ["request", "terms", "sale"]
        let payBy = ledger.now.rawValue + 7 * secondsPerDay
        try expect(
            Sample.openSale(terms, [stock], to: 5, payBy: payBy), by: .developer, outdates: thread)
        try expect(Sample.settle(sale, .paid), by: .buyer, outdates: thread)
        try expect(
            Sample.commit(.message, to: [5], thread: request), by: .developer,
            outdates: thread.union(["developer"]))
        try expect(
            Sample.withdraw(.request, request), by: .buyer, outdates: thread.union(["buyer"]))
        try expect(
            Sample.commit(.page, replacing: page), by: .developer, outdates: ["page", "developer"])
        try expect(Sample.withdraw(.page, page), by: .initiative, outdates: ["page", "developer"])
        try expect(Sample.commit(.request, to: [3]), by: .buyer, outdates: ["buyer"])
        try expect(
            Reserving.change(asked) { $0.release = [Reserving.range(1...1)] }, by: .buyer,
            outdates: ["reservation"])
        try expect(RefusalExamples.profile(), by: .developer, outdates: [])
        try expect(.commitProfile(.with { $0.device = 1 }), by: .developer, outdates: ["device"])
        try ledger.seal()
    }

    @Test func `conditions come before any action, and own steps do not count`() throws {
        var ledger = try LedgerHarness.withParties(rules: 11)
        let page = Party.developer.step(Sample.commit(.page))
        let conditions = [5, 3].map { Sample.unchanged(.documents, $0, since: ledger.logSize) }
        try ledger.apply([page, page], conditions: conditions)
        expectRefused(.conditionOutdated, "steps[0].conditions[1]") {
            try ledger.apply(
                [Party.developer.step(Sample.commit(.message)), page], conditions: conditions)
        }
        var second = page
        second.body.conditions = conditions
        expectRefused(.groupInvalid, "steps[1].conditions") { try ledger.apply([page, second]) }
        expectRefused(.countInvalid, "conditions") {
            try ledger.apply([page], conditions: Array(repeating: conditions[0], count: 1_025))
        }
    }

    @Test func `what a node that lags would refuse is never called outdated`() throws {
        let ledger = try LedgerHarness.withParties(rules: 11)
        let size = ledger.logSize
        #expect(try code(ledger, (.documents, 3), since: 0) == nil)
        #expect(try code(ledger, (.documents, 3), since: size + 1) == .groupInvalid)
        #expect(try code(ledger, (.documents, 3), since: .max) == .groupInvalid)
        #expect(try code(ledger, (.unspecified, 0), since: size) == .groupInvalid)
        #expect(try code(ledger, (.documents, .max), since: size) == .accountUnknown)
        #expect(try code(ledger, (.thread, .max), since: size) == .documentUnknown)
        #expect(try code(ledger, (.reservation, 1), since: size) == .reservationUnknown)
    }

    @Test func `whatever was read before the last entry of rules 10 is outdated`() throws {
        var ledger = try LedgerHarness.withParties(rules: 10)
        try ledger.perform(ledger.parameters { $0.rules = 11 }, by: .initiative)
        let page = try ledger.perform(Sample.commit(.page), by: .developer)
        try ledger.advance(ledger.execution.context.parameters.minimumDelaySeconds + 60)
        for _ in 0..<3 {
            #expect(try code(ledger, (.thread, page), since: page) == .conditionOutdated)
            #expect(try code(ledger, (.thread, page), since: page + 1) == nil)
            try ledger.apply([probe])
            try ledger.seal()
        }
    }
}
