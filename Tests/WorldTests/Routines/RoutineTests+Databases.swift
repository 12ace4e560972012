import Client
import Foundation
import Intake
import Ledger
import PortalCore
import Primitives
import Testing

@testable import PortalImports

extension TestMember {
    fileprivate var databases: PartnerSourceFile { PartnerSourceFile(folder: context.folder) }

    /// Adds an hourly source whose program prints the file of the same name.
    fileprivate func addDatabase(_ name: String, of account: TestAccount, by other: Signer? = nil)
        async throws
    {
        let source = PartnerSource(
            name: name, account: account.id, command: ["cat", name], folder: folder,
            everySeconds: 3_600, lateSeconds: 0, choices: ReadChoices())
        _ = try await databases.add(
            source, since: Timestamp(0), by: other ?? signer(account), context)
    }
}

/// A key that ends its task when it is to sign a transaction.
private struct Kill: AccountKey, Error {
    let key: SigningKey

    var publicKey: PublicKey { key.publicKey }

    func signature(_ tag: HashTag, _ payload: [UInt8]) throws -> Signature {
        guard tag.prefix != HashTag.transaction.prefix else { throw self }
        return key.sign(tag, payload)
    }
}

/// Partners' databases.
extension RoutineTests {
    @Test func `a database's local hours wait for their zone, and its owner is told`() async throws
    {
        try await TestMember.run { member in
            func table(_ offset: String) -> String {
                let rows = [1, 2, 4, 6, 7, 8, 8, 7, 6, 4, 2, 1].enumerated().map {
                    "roof,\(member.ago(2)) \($0 + 6):00\(offset),\($1)\n"
                }
                return "device,time,yield (kWh)\n" + rows.joined()
            }
            try member.write(table(""), to: "meters")
            try await member.addDatabase("meters", of: .owner)
            try await member.runUntilIdle()
            for _ in 1...3 { try await member.retry() }
            #expect(try await member.balance(of: .owner) == 0)
            #expect(try await member.notices(.sourceFailed, of: .owner).count == 1)
            try member.write(table("+03:00"), to: "meters")
            try await member.retry()
            #expect(try await member.balance(of: .owner) == 56)
        }
    }

    @Test func `a database is queried at its interval, and its old rows count once`() async throws {
        try await TestMember.run { member in
            let table = TestMember.table(member.ago(2), kilowattHours: 30)
            try member.write(table, to: "meters")
            try await member.addDatabase("meters", of: .owner)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .owner) == 30)
            try member.write(table + "roof,\(member.ago(1)),\(member.today),7000\n", to: "meters")
            member.clock.advance(seconds: 1_800)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .owner) == 30)
            member.clock.advance(seconds: 1_800)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .owner) == 37)
            let state = try await member.store.state(ofSource: "meters")
            #expect(state.note == "1 recorded, 1 known, 0 refused")
        }
    }

    @Test func `a failing database delays no other, is reported once, and is retried`()
        async throws
    {
        try await TestMember.run { member in
            let table = TestMember.table(member.ago(1), kilowattHours: 30)
            try member.write(table, to: "working")
            try await member.addDatabase("failing", of: .owner)
            try await member.addDatabase("working", of: .neighbour)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .neighbour) == 30)
            member.clock.advance(seconds: 600)
            try await member.runUntilIdle()
            #expect(try await member.store.state(ofSource: "failing").hasFailed)
            #expect(try await member.notices(.sourceFailed, of: .owner).count == 1)
            try member.write(table, to: "failing")
            member.clock.advance(seconds: 600)
            try await member.runUntilIdle()
            #expect(try await member.balance(of: .owner) == 30)
        }
    }

    @Test func `a database's key is stored before it is granted, and a refused one leaves nothing`()
        async throws
    {
        try await TestMember.run { member in
            let stranger = member.context.signer(
                TestAccount.owner.id, try member.signer(.neighbour).storableKey())
            let refusal = await #expect(throws: ClientFailure.self) {
                try await member.addDatabase("refused", of: .owner, by: stranger)
            }
            #expect(refusal?.isRefusal == true)
            #expect(try member.databases.load().isEmpty)
            #expect(try await member.store.state(ofSource: "refused") == PartnerSource.State())

            try member.write(TestMember.table(member.ago(1), kilowattHours: 30), to: "killed")
            let own = try member.signer(.owner)
            let killed = Signer(
                client: own.client, account: own.account, keys: [Kill(key: try own.storableKey())],
                path: own.path)
            await #expect(throws: Kill.self) {
                try await member.addDatabase("killed", of: .owner, by: killed)
            }
            let source = try #require(try member.databases.load().first)
            let key = try #require(await member.context.keys.open(source)).publicKey
            #expect(try await member.context.client.validKey(key) == nil)
            // The key may still be on its way, so the source fails only after a while.
            try await member.runUntilIdle()
            #expect(try await member.notices(.sourceFailed, of: .owner).isEmpty)
            try await member.retry()
            #expect(try await member.notices(.sourceFailed, of: .owner).count == 1)
        }
    }
}
