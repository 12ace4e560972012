import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L41. The client, who owns D2, has shared its papers with A4, A7, A8 and A9.
struct DocumentReviewTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness
    private let papers: UInt64
    private let evidence: UInt64

    init() throws {
        ledger = try .withParties()
        papers = try ledger.perform(Sample.commit(.case, to: [4, 7, 8, 9]), by: .client)
        evidence = try ledger.perform(Sample.commit(.evidence, to: [4, 7, 8, 9]), by: .client)
    }

    private var ofAccount: Action { Sample.review(papers, account: 6) }
    private var ofDevice: Action { Sample.review(evidence, devices: 2...2) }

    private func reviewers() throws -> [UInt64?] {
        try [OversightSubject.account(AccountID(6)), .device(DeviceID(2))].map {
            try ledger.state.validReview(of: $0)?.reviewer
        }
    }

    @Test("An independent reader reviews with its own key; a sponsor reviews only the account")
    mutating func signers() throws {
        try ledger.delegate(.all, of: .auditor, to: .buyer)
        try ledger.delegate(.metering, of: .client, to: .metering)
        let table: [(Party, account: RefusalCode?, device: RefusalCode?)] = [
            (.auditor.only(.attesting), nil, nil),
            (.aggregator.only(.admin), nil, .notAuthorised),
            (.aggregator.only(.attesting), .notAuthorised, .reviewerNotIndependent),
            (.auditor.only(.admin), .notAuthorised, .notAuthorised),
            (.buyer.acting(for: .auditor), .notAuthorised, .notAuthorised),
            (.metering, .reviewerNotIndependent, .reviewerNotIndependent),
            (.registrar, .reviewerNotIndependent, .reviewerNotIndependent),
            (.client, .reviewerNotIndependent, .reviewerNotIndependent),
            (.initiative, .documentUnknown, .documentUnknown),
        ]
        for (party, account, device) in table {
            try ledger.expect(account, ofAccount, by: party)
            try ledger.expect(device, ofDevice, by: party)
        }
        let own = try ledger.perform(Sample.commit(.case, to: [7]), by: .initiative)
        try ledger.expect(.reviewerNotIndependent, Sample.review(own, account: 1), by: .initiative)
        let admission = try ledger.perform(Sample.commit(.case, to: [6]), by: .aggregator)
        try ledger.expect(nil, Sample.review(admission, account: 6), by: .aggregator)
        // Only the account's own case lets another reviewer replace that approval.
        _ = try ledger.perform(Sample.review(admission, account: 6), by: .aggregator)
        let unasked = try ledger.perform(Sample.commit(.case, to: [6]), by: .auditor)
        try ledger.expect(.documentInvalid, Sample.review(unasked, account: 6), by: .auditor)
        try ledger.expect(nil, ofAccount, by: .auditor)
    }

    @Test("The document must fit the subject, and must not be withdrawn")
    mutating func subjects() throws {
        let table: [(Action, RefusalCode)] = [
            (Sample.review(papers), .documentInvalid),
            (Sample.review(papers, account: 6, devices: 2...2), .documentInvalid),
            (Sample.review(papers, devices: 2...2), .documentInvalid),
            (Sample.review(evidence, account: 6), .documentInvalid),
            (Sample.review(papers, account: 3), .documentUnknown),
            (Sample.review(.max, account: 6), .documentUnknown),
            (Sample.review(papers, account: 6, content: "other"), .documentStale),
            (Sample.review(evidence, devices: 2...1_001), .deviceForeign),
            (Sample.review(evidence, devices: 2...1_002), .countInvalid),
            (Sample.review(evidence, devices: 9...9), .deviceUnknown),
        ]
        for (action, code) in table { try ledger.expect(code, action, by: .auditor) }
        try ledger.perform(Sample.withdraw(.case, papers), by: .client)
        try ledger.expect(.documentUnknown, ofAccount, by: .auditor)
    }

    @Test("A revised device loses its review, and needs newer papers")
    mutating func revised() throws {
        for action in [ofAccount, ofDevice] { try ledger.perform(action, by: .auditor) }
        #expect(try reviewers() == [7, 7])
        let details = Sample.details { $0.country = "IND" }
        try ledger.perform(
            .updateDevice(.with { ($0.device, $0.details) = (2, details) }), by: .client)
        #expect(try reviewers() == [7, nil])
        try ledger.expect(.documentStale, ofDevice, by: .auditor)
        try ledger.perform(
            Sample.commit(.evidence, to: [8], replacing: evidence, content: "new"), by: .client)
        let newer = Sample.review(evidence, devices: 2...2, content: "new")
        try ledger.expect(.documentStale, ofDevice, by: .metering)
        try ledger.expect(.documentUnknown, newer, by: .auditor)
        try ledger.perform(newer, by: .metering)
        #expect(try reviewers() == [7, 8])
    }

    @Test("Reviews lapse when their reviewer is suspended or banned", arguments: [false, true])
    mutating func sanctioned(isBanned: Bool) throws {
        for action in [ofAccount, ofDevice] { try ledger.perform(action, by: .auditor) }
        if isBanned { try ledger.list(7, banned: true) } else { try ledger.suspend(7) }
        #expect(try reviewers() == [nil, nil])
        try ledger.expect(
            isBanned ? .reviewerNotIndependent : .accountNotActive, ofDevice, by: .auditor)
    }

    @Test("The reviewer or the initiative revokes, also after the papers are withdrawn")
    mutating func revoked() throws {
        for action in [ofAccount, ofDevice] { try ledger.perform(action, by: .auditor) }
        try ledger.perform(Sample.withdraw(.evidence, evidence), by: .client)
        let revocation = Sample.review(evidence, devices: 2...2, content: nil)
        for party in [Party.client, .aggregator, .metering] {
            try ledger.expect(.accountKindNotPermitted, revocation, by: party)
        }
        try ledger.expect(.notAuthorised, revocation, by: .auditor.only(.trading))
        try ledger.expect(.notAuthorised, revocation, by: .initiative.only(.attesting))
        try ledger.expect(nil, revocation, by: .initiative.only(.admin))
        try ledger.perform(revocation, by: .auditor.only(.attesting))
        #expect(try reviewers() == [7, nil])
        try ledger.expect(.alreadySo, revocation, by: .auditor)
    }
}
