import Client
import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Testing

@testable import PortalAutomation
@testable import PortalCore

private struct StalledLedger: HostLedger {
    func entries(from index: UInt64) -> [TransactionRecord] { [] }
    func holdings(of range: DRECRange) -> [AccountID: UInt64] { [:] }
    func accountsAffected(by subject: OversightSubject, isLifted: Bool) -> [AccountID: UInt64] {
        [:]
    }
    func accounts(relyingOn ranges: [DRECRange]) -> [AccountID: UInt64] { [:] }
    func members() -> Set<AccountID> { [TestAccount.owner.id, TestAccount.neighbour.id] }
    func search(_ query: MarketQuery) -> MarketResults { MarketResults() }
    func page(_ number: LogIndex) -> MarketListing? { nil }
    func isStalled() -> Bool { true }
}

extension TestMember {
    fileprivate func addWebhook(of account: TestAccount) async throws -> String {
        let url = "https://\(account.name).example/in"
        let secret = Seal.encrypt([1], context.keys.portalKey, at: AccountWebhook.place(url))
        let webhook = AccountWebhook(
            id: 0, account: account.id, url: url, encryptedSecret: secret,
            maker: try await user(account).key().publicKey)
        try #require(try await store.add(webhook, at: clock.now.rawValue))
        try await runUntilIdle()
        return url
    }

    /// Adds a notice, which its amount identifies.
    fileprivate func notify(_ account: TestAccount, _ amount: UInt64) async throws {
        try await store.write(notifying: [
            Notice(
                kind: .orderDone, account: account.id, source: "\(amount)", time: clock.now,
                amount: amount)
        ])
    }

    /// The amounts of the notices from ``notify(_:_:)`` that a webhook has received.
    fileprivate func received(at url: String) -> [Substring] {
        webhooks.messages(at: url).filter { $0.contains("orderDone") }
            .compactMap { $0.firstMatch(of: /"amount":"(\d+)"/)?.1 }
    }
}

/// The ledger's follower, reminders, the outage watch, dispatch and deliveries.
extension RoutineTests {
    @Test func `an entry becomes one notice, after a failure and across a restart`() async throws {
        try await TestMember.run { member in
            try await member.generate(30)
            try await member.failing("INSERT ON notice", when: "new.account = 4") {
                try await member.drec("transfer 7kWh --yes --to A4", as: .owner)
                try await member.runUntilIdle()
                #expect(try await member.notices(.certificatesReceived, of: .buyer) == [])
            }
            try await member.retry()
            #expect(try await member.notices(.certificatesReceived, of: .buyer) == [7])
            try await LedgerFollower(member.context, member.services.node).run(at: member.clock.now)
            #expect(try await member.notices(.certificatesReceived, of: .buyer) == [7])
            #expect(try await member.notices(.issued, of: .owner) == [30])
        }
    }

    @Test func `a reviewer is reminded once a day, also after a failure, until the work is done`()
        async throws
    {
        try await TestMember.run { member in
            try await member.failing("INSERT ON notice", when: "new.kind = 'reviewsWaiting'") {
                try await member.upload(TestMember.implausibleMonth)
                try await member.runUntilIdle()
                #expect(try await member.notices(.reviewsWaiting, of: .auditor) == [])
            }
            for _ in 1...2 {
                try await member.retry()
                #expect(try await member.notices(.reviewsWaiting, of: .auditor) == [1])
            }
            try await member.pass(days: 1)
            #expect(try await member.notices(.reviewsWaiting, of: .auditor) == [1, 1])
            try await member.release(member.numbers("entry", in: "/v1/reviews")[0])
            try await member.pass(days: 1)
            #expect(try await member.notices(.reviewsWaiting, of: .auditor) == [1, 1])
        }
    }

    @Test func `an outage whose report fails halfway reaches each member once`() async throws {
        try await TestMember.run { member in
            let watch = OutageWatch(member.store, StalledLedger())
            try await watch.run(at: member.clock.now)
            member.clock.advance(seconds: OutageWatch.delaySeconds)
            let second = "EXISTS (SELECT 1 FROM notice WHERE kind = new.kind AND account > 0)"
            try await member.failing("INSERT ON notice", when: second) {
                await #expect(throws: DatabaseError.self) {
                    try await watch.run(at: member.clock.now)
                }
            }
            try await watch.run(at: member.clock.now)
            for account in [TestAccount.owner, .neighbour] {
                #expect(try await member.notices(.networkStalled, of: account).count == 1)
            }
        }
    }

    @Test func `a notice is dispatched once, also after a failure`() async throws {
        try await TestMember.run { member in
            let url = try await member.addWebhook(of: .owner)
            try await member.failing("INSERT ON delivery") {
                try await member.notify(.owner, 1)
                try await member.runUntilIdle()
                #expect(member.received(at: url) == [])
            }
            for _ in 1...2 {
                try await member.retry()
                #expect(member.received(at: url) == ["1"])
            }
        }
    }

    @Test func `a failing webhook delays no other, and later gets its messages once and in order`()
        async throws
    {
        try await TestMember.run { member in
            let failing = try await member.addWebhook(of: .owner)
            let working = try await member.addWebhook(of: .neighbour)
            member.webhooks.fail(failing)
            for amount: UInt64 in 1...2 {
                for account in [TestAccount.owner, .neighbour] {
                    try await member.notify(account, amount)
                }
                try await member.runUntilIdle()
            }
            #expect(member.received(at: failing) == [])
            #expect(member.received(at: working) == ["1", "2"])
            member.webhooks.fail(nil)
            try await member.retry()
            #expect(member.received(at: failing) == ["1", "2"])
            #expect(member.received(at: working) == ["1", "2"])
        }
    }

    @Test func `mail that fails delays no other recipient's, and is sent once later`() async throws
    {
        try await TestMember.run { member in
            func installMailProgram(refusing address: String) throws {
                try member.write(
                    """
                    #!/bin/sh
                    to=$(sed -n 's/^To: //p')
                    [ "$to" != \(address) ] && echo "$to" >>"$0.log"
                    """, to: "sendmail")
                try FileManager.default.setAttributes(
                    [.posixPermissions: 0o700], ofItemAtPath: member.folder + "/sendmail")
            }
            func recipients() throws -> String {
                try String(contentsOfFile: member.folder + "/sendmail.log", encoding: .utf8)
            }
            try installMailProgram(refusing: "2@hill.example")
            try await member.store.write("UPDATE mailbox SET address = account || '@hill.example'")
            for account in [TestAccount.owner, .neighbour] { try await member.notify(account, 1) }
            try await member.runUntilIdle()
            #expect(try recipients() == "3@hill.example\n")
            // No age is a reason to drop mail.
            try await member.store.write("UPDATE delivery SET made = made - 30 * 86400")
            try await member.retry()
            try installMailProgram(refusing: "nobody")
            for _ in 1...2 {
                try await member.retry()
                #expect(try recipients() == "3@hill.example\n2@hill.example\n")
            }
        }
    }
}
