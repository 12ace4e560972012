import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L36 and L37.
struct SanctionTests {
    enum Sanction: CaseIterable {
        case suspended, banned, delegate, delegating, expired
    }

    private static let may = School.month(5, 12_000_000)

    private func impose(_ sanction: Sanction, on ledger: inout LedgerHarness) throws {
        func delegation(to account: UInt64) -> Action {
            .changeDelegation(
                .with { ($0.delegate, $0.roles) = (account, KeyRoles.attesting.rawValue) })
        }
        switch sanction {
        case .suspended: try ledger.suspend(School.auditor)
        case .banned: try ledger.list(School.auditor, banned: true)
        case .delegate: try ledger.apply(delegation(to: School.auditor), as: 3, by: "developer")
        case .delegating: try ledger.apply(delegation(to: 3), as: School.auditor, by: "auditor")
        case .expired:
            try ledger.apply(
                .setAttestor(.with { ($0.account, $0.until) = (7, 1) }), as: 1, by: "initiative")
        }
    }

    @Test(
        "An attestor counts only if it may still judge at the issue", arguments: Sanction.allCases,
        [6, 7] as [UInt64])
    func issue(sanction: Sanction, rules: UInt64) throws {
        var ledger = try School.network(rules: rules)
        let evidence = try ledger.attested(Self.may)
        try impose(sanction, on: &ledger)
        if rules == 7 || sanction == .banned {
            expectRefused(.quorumMissing) { try ledger.issue(evidence) }
            try ledger.attest(evidence, as: School.secondAuditor, by: "second auditor")
        }
        try ledger.issue(evidence)
    }

    @Test(
        "Only an expired listing still keeps issued energy from freezing",
        arguments: Sanction.allCases)
    func revocation(sanction: Sanction) throws {
        var ledger = try School.network()
        let evidence = try ledger.issued(Self.may)
        try ledger.attest(evidence, as: School.secondAuditor, by: "second auditor")
        try impose(sanction, on: &ledger)
        try ledger.revoke(
            evidence, School.secondAuditor, as: School.secondAuditor, by: "second auditor")
        #expect(try ledger.school.frozenWattHours == (sanction == .expired ? 0 : 12_000_000))
    }

    @Test("Reviewers pass the same test, but need no listing", arguments: Sanction.allCases)
    func review(sanction: Sanction) throws {
        var ledger = try Reviewed.network()
        let held = try ledger.submit([Reviewed.day("2022-09-07", 900_000)], deferred: true)
        #expect(held.receipt.events.last?.evidenceReviewed.status == .held)
        try impose(sanction, on: &ledger)
        let release = Reviewed.review(held, .release)
        if sanction == .delegating {
            #expect(try ledger.refusal(release, as: 7, by: ["developer"]) != nil)
        }
        #expect(
            try (ledger.refusal(release, as: 7, by: ["auditor"]) == nil) == (sanction == .expired))
    }

    @Test(
        "A suspended account sells and gets nothing, and the initiative revokes for it",
        arguments: [6, 7] as [UInt64])
    func suspension(rules: UInt64) throws {
        var ledger = try School.network(rules: rules)
        let evidence = try ledger.issued(Self.may)
        let april = try ledger.attested(School.month(4, 1_000_000))
        let offer = try ledger.apply(
            School.offer(School.eacs(1, 1), price: 1), as: 3, by: "developer")
        try ledger.suspend(3)
        let refused: RefusalCode? = rules < 7 ? nil : .accountNotActive
        #expect(try ledger.refusal(School.buy(offer, 1), as: 5, by: ["buyer"])?.code == refused)
        let issue = Action.issue(.with { $0.verification = april.index.rawValue })
        #expect(
            try ledger.refusal(issue, as: 5, by: ["buyer"], reads: april.recorded)?.code == refused)
        expectRefused(.notAttestor) { try ledger.revoke(evidence, as: 1, by: "initiative") }
        try ledger.suspend(School.auditor)
        guard rules == 7 else {
            return expectRefused(.notAttestor) {
                try ledger.revoke(evidence, as: 1, by: "initiative")
            }
        }
        try ledger.revoke(evidence, as: 1, by: "initiative")
        #expect(try ledger.school.frozenWattHours == 12_000_000)
    }

    @Test("Attested projects take no estimates from payments")
    func estimates() throws {
        var ledger = try School.network()
        let paid = SampleNetwork.device("paid") { ($0.country, $0.source) = ("USA", .paymentEvent) }
        try ledger.apply(SampleNetwork.devices([paid]), as: 3, by: "developer")
        expectRefused(.notEligible) {
            try ledger.apply(School.assign([4], from: "2023-01-01"), as: 3, by: "developer")
        }
        let change = ProtoUpdateDevice.with {
            ($0.device, $0.details) = (School.device, paid.details)
        }
        expectRefused(.notEligible) {
            try ledger.apply(.updateDevice(change), as: 3, by: "developer")
        }
        expectRefused(.notEligible) {
            try ledger.apply(
                .submitEvidence(.init()), as: 3, by: "developer", reads: Self.may,
                channel: .paymentEvent)
        }
    }

    @Test(
        "An attestor needs its bond until a year after its listing, and loses it by a ban"
    )
    func bond() throws {
        var policy = ProtoRoutePolicy.initial
        policy.attestorBond = 100 * School.unit
        expectRefused(.rulesNotInForce) { _ = try School.network(policy, rules: 6) }
        var ledger = try School.network(policy)
        func send(_ units: UInt64, to account: UInt64) -> Action {
            .transferUnits(.with { ($0.to, $0.micro) = (account, units * School.unit) })
        }
        let evidence = try ledger.apply(
            .submitEvidence(.init()), as: 3, by: "developer", reads: Self.may)
        expectRefused(.unitsMissing) { try ledger.attest(evidence, as: 7, by: "auditor") }
        for account: UInt64 in [7, 8] {
            try ledger.apply(send(150, to: account), as: 1, by: "initiative")
        }
        try ledger.attest(evidence, as: 7, by: "auditor")
        expectRefused(.unitsMissing) { try ledger.apply(send(51, to: 3), as: 7, by: "auditor") }
        try ledger.list(7, banned: true)
        #expect(try ledger.balance(7) == 50 * School.unit)
        try ledger.seal(at: Timestamp(ledger.now.rawValue + 600 * 86_400))
        expectRefused(.unitsMissing) { try ledger.apply(send(150, to: 3), as: 8, by: "metering") }
        try ledger.seal(at: Timestamp(ledger.now.rawValue + 100 * 86_400))
        try ledger.apply(send(150, to: 3), as: 8, by: "metering")
        try ledger.seal()
    }

    @Test(
        "Released months raise the expectation of a repaired plant", arguments: [6, 7] as [UInt64])
    func learning(rules: UInt64) throws {
        var ledger = try School.network(rules: rules)
        var held = 0
        for index in 0..<15 as Range<UInt32> {
            let month = CivilMonth(ordinal: 12 * 2021 + index)
            let row = SampleNetwork.history(
                1, "\(month.start)", "\(month.end)", index < 3 ? 5_000_000 : 13_500_000)
            guard try ledger.refusal(of: [row])?.code == .aboveExpected else { continue }
            held += 1
            let evidence = try ledger.submit([row], deferred: true)
            try ledger.apply(Reviewed.review(evidence, .release), as: 7, by: "auditor")
            try ledger.apply(Reviewed.mint(evidence), as: 3, by: "developer", reads: [row])
        }
        try ledger.seal()
        #expect(rules < 7 ? held == 12 : (1...5).contains(held), "\(held)")
    }
}
