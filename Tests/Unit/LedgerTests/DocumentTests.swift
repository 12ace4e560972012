import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L39.
struct DocumentTests {
    typealias Sample = SampleNetwork

    @Test("Each kind is written in its role only")
    func roles() throws {
        var ledger = try LedgerHarness.withParties()
        let request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        let table: [(Action, KeyRoles)] = [
            (Sample.commit(.page), .devices),
            (Sample.commit(.evidence, to: [7]), [.devices, .attesting]),
            (Sample.commit(.request, to: [6]), .trading),
            (Sample.commit(.message, to: [5], thread: request), .trading),
            (Sample.commit(.case, to: [1]), .admin),
        ]
        for (action, allowed) in table {
            for role: KeyRoles in [.admin, .devices, .metering, .trading, .attesting] {
                try ledger.expect(
                    allowed.contains(role) ? nil : .notAuthorised, action, by: .developer.only(role)
                )
            }
        }
    }

    @Test("A delegate needs one role in both its key and its delegation")
    func delegates() throws {
        var ledger = try LedgerHarness.withParties()
        let delegate = Party.aggregator.acting(for: .client)
        let evidence = Sample.commit(.evidence, to: [7])
        try ledger.expect(nil, Sample.commit(.page), by: delegate)
        try ledger.expect(nil, evidence, by: delegate.only(.devices))
        try ledger.expect(.notAuthorised, evidence, by: delegate.only(.attesting))
        try ledger.expect(.notAuthorised, Sample.commit(.request, to: [3]), by: delegate)
        try ledger.expect(.notAuthorised, Sample.commit(.case, to: [1]), by: delegate)
        try ledger.suspend(4)
        try ledger.expect(.notAuthorised, evidence, by: delegate)
    }

    @Test("A page has no readers, and other documents have one to four")
    func readers() throws {
        let ledger = try LedgerHarness.withParties()
        let table: [(ProtoDocumentKind, [UInt64], RefusalCode?)] = [
            (.page, [], nil), (.case, [1], nil), (.case, [1, 2, 4, 5], nil),
            (.page, [1], .documentInvalid), (.case, [], .documentInvalid),
            (.case, [1, 2, 4, 5, 6], .documentInvalid), (.case, [1, 1], .documentInvalid),
            (.case, [2, 1], .documentInvalid), (.case, [3], .documentInvalid),
            (.case, [0], .accountUnknown), (.case, [.max], .accountUnknown),
            (.unspecified, [1], .documentInvalid), (.UNRECOGNIZED(9), [1], .documentInvalid),
        ]
        for (kind, readers, code) in table {
            try ledger.expect(code, Sample.commit(kind, to: readers), by: .developer)
        }
        let short = ProtoCommitDocument.with { ($0.kind, $0.commitment) = (.page, Data([1])) }
        try ledger.expect(.commitmentInvalid, .commitDocument(short), by: .developer)
    }

    @Test("Replies come from a thread's participants, also after its request is withdrawn")
    func threads() throws {
        var ledger = try LedgerHarness.withParties()
        let first = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        let reply = try ledger.perform(
            Sample.commit(.message, to: [5], thread: first), by: .developer)
        let page = try ledger.perform(Sample.commit(.page), by: .developer)
        try ledger.perform(Sample.withdraw(.request, first), by: .buyer)
        let table: [(Party, ProtoDocumentKind, [UInt64], UInt64?, RefusalCode?)] = [
            (.buyer, .message, [3], first, nil), (.buyer, .request, [3], first, nil),
            (.client, .message, [5], first, .documentInvalid),
            (.initiative, .message, [5], first, .documentInvalid),
            (.buyer, .message, [3, 6], first, .documentInvalid),
            (.developer, .request, [5], first, .documentInvalid),
            (.buyer, .case, [3], first, .documentInvalid),
            (.buyer, .message, [3], reply, .documentInvalid),
            (.buyer, .message, [3], nil, .documentInvalid),
            (.developer, .page, [], page, .documentInvalid),
            (.buyer, .message, [3], .max - 1, .documentUnknown),
        ]
        for (party, kind, readers, thread, code) in table {
            try ledger.expect(code, Sample.commit(kind, to: readers, thread: thread), by: party)
        }
    }

    @Test(
        "Only pages and evidence are replaced, and withdrawal erases no business record",
        arguments: [ProtoDocumentKind.page, .evidence, .request, .message, .case])
    func versions(kind: ProtoDocumentKind) throws {
        var ledger = try LedgerHarness.withParties()
        let request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        let readers: [UInt64] = kind == .page ? [] : [5]
        let thread = kind == .message ? request : nil
        let number = try ledger.perform(
            Sample.commit(kind, to: readers, thread: thread), by: .developer)
        let next = Sample.commit(kind, to: readers, thread: thread, replacing: number)
        let withdrawal = Sample.withdraw(kind, number)
        try ledger.expect(
            [.page, .evidence].contains(kind) ? nil : .documentFixed, next, by: .developer)
        try ledger.expect(.documentUnknown, next, by: .initiative)
        try ledger.expect(.documentUnknown, withdrawal, by: .buyer)
        try ledger.expect(.notAuthorised, withdrawal, by: .developer.only(.metering))
        try ledger.expect(kind == .page ? nil : .documentUnknown, withdrawal, by: .initiative)
        try ledger.perform(withdrawal, by: .developer)
        try ledger.expect(.documentUnknown, withdrawal, by: .developer)
        try ledger.expect(.documentUnknown, next, by: .developer)
        let value = try #require(try ledger.state.document(LogIndex(number)))
        #expect(value.isErased(at: time("2033-06-15")) == ![.request, .message].contains(kind))
        #expect(value.isErased(at: time("2033-06-16")))
    }

    @Test("A new version keeps its number and its kind")
    func replaced() throws {
        var ledger = try LedgerHarness.withParties()
        let page = try ledger.perform(Sample.commit(.page), by: .developer)
        try ledger.expect(
            .documentInvalid, Sample.commit(.evidence, to: [7], replacing: page), by: .developer)
        try ledger.expect(.documentInvalid, Sample.withdraw(.case, page), by: .developer)
        try ledger.expect(
            .notAuthorised, Sample.withdraw(.page, page), by: .initiative.only(.devices))
        try ledger.advance(5)
        let entry = try ledger.perform(
            Sample.commit(.page, replacing: page, content: "new"), by: .developer)
        let value = try #require(try ledger.state.document(LogIndex(page)))
        #expect(
            (value.commitment, value.entry, value.time) == (hash("new"), entry, ledger.now.rawValue)
        )
        #expect(try ledger.state.document(LogIndex(entry)) == nil)
    }

    @Test("A suspended account only sends cases and withdraws")
    func suspended() throws {
        var ledger = try LedgerHarness.withParties()
        let page = try ledger.perform(Sample.commit(.page), by: .developer)
        try ledger.suspend(3)
        try ledger.expect(nil, Sample.commit(.case, to: [1]), by: .developer)
        try ledger.expect(nil, Sample.commit(.case, to: [3]), by: .initiative)
        try ledger.expect(nil, Sample.withdraw(.page, page), by: .developer)
        try ledger.expect(.accountNotActive, Sample.commit(.page, replacing: page), by: .developer)
        try ledger.expect(.accountNotActive, Sample.commit(.request, to: [6]), by: .developer)
        try ledger.expect(.accountNotActive, Sample.commit(.evidence, to: [7]), by: .developer)
    }
}
