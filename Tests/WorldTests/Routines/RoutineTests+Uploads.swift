import Client
import Foundation
import GRDB
import Intake
import PortalAutomation
import PortalCore
import PortalImports
import Primitives
import Testing

extension TestMember {
    /// Uploads a table as an administrator.
    ///
    /// - Parameters:
    ///   - delegate: uploads it instead of the account's own administrator.
    ///   - starts: false leaves the job in its preview.
    @discardableResult
    func upload(
        _ table: String, named name: String = "table.csv", _ kind: Job.Kind = .reads,
        for account: TestAccount = .owner, by delegate: TestAccount? = nil,
        choices: ReadChoices = ReadChoices(), starts: Bool = true
    ) async throws -> Int64 {
        let key = try await user(delegate ?? account).key()
        let path = services.jobs.files.temporary()
        try table.write(toFile: path, atomically: false, encoding: .utf8)
        let id = try await services.jobs.add(
            path, named: name, kind, for: account.id, key.publicKey, choices)
        if starts { try await services.jobs.start(id, key, choices, replaces: false) }
        return id
    }

    /// Three months of 900 kWh, and then ten days of 1,800 kWh, which are held for a review.
    static let implausibleMonth = """
        device,start,end,wh
        roof,2027-03-01,2027-04-01,900000
        roof,2027-04-01,2027-05-01,900000
        roof,2027-05-01,2027-06-01,900000
        roof,2027-06-01,2027-06-11,1800000
        """

    func release(_ review: Int) async throws {
        try await drec("readings review #\(review) --release", as: .auditor)
    }
}

/// Uploads, and their readings that a reviewer releases.
extension RoutineTests {
    @Test func `small and large uploads are recorded in each account's order, and only once`()
        async throws
    {
        try await TestMember.run { member in
            let first = TestMember.table(member.ago(1), kilowattHours: 30)
            // Over 256 kB.
            let large = first + String(repeating: "\n", count: 270_000)
            let preview = try await member.upload(
                TestMember.table(member.ago(2), kilowattHours: 5), starts: false)
            var ids: [Int64] = []
            for table in [large, TestMember.table(member.ago(1), kilowattHours: 20), first] {
                ids.append(try await member.upload(table))
            }
            try await member.runUntilIdle()
            var counts: [Job.Counts?] = []
            for id in ids { counts.append(try await member.store.job(id)?.counts) }
            #expect(counts == [.init(recorded: 1), .init(refused: 1), .init(known: 1)])
            #expect(try await member.store.job(preview)?.state == .preview)
            #expect(try await member.balance(of: .owner) == 30)
        }
    }

    @Test func `an upload that fails delays no other account's, and its retry repeats nothing`()
        async throws
    {
        try await TestMember.run { member in
            let table = TestMember.table(member.ago(1), kilowattHours: 30)
            var id: Int64 = 0
            try await member.failing("UPDATE ON job", when: "new.account = 2 AND new.state = 2") {
                id = try await member.upload(table)
                let other = try await member.upload(table, for: .neighbour)
                try await member.runUntilIdle()
                #expect(try await member.store.job(id)?.state == .waiting)
                #expect(try await member.store.job(other)?.state == .done)
            }
            try await member.retry()
            #expect(try await member.store.job(id)?.state == .done)
            #expect(try await member.balance(of: .owner) == 30)
            #expect(try await member.notices(.importDone, of: .owner).count == 1)
        }
    }

    @Test func `an unreadable upload stops, and the account's next one is recorded`() async throws {
        try await TestMember.run { member in
            let unreadable = try await member.upload("<html>Not found</html>")
            try await member.upload(TestMember.table(member.ago(1), kilowattHours: 30))
            try await member.runUntilIdle()
            #expect(try await member.store.job(unreadable)?.state == .stopped)
            #expect(try await member.notices(.importStopped, of: .owner).count == 1)
            #expect(try await member.balance(of: .owner) == 30)
        }
    }

    @Test func `held readings are issued once after their release, whatever happens to others`()
        async throws
    {
        try await TestMember.run { member in
            for owner in [TestAccount.owner, .neighbour] {
                try await member.upload(TestMember.implausibleMonth, for: owner)
                try await member.runUntilIdle()
            }
            let reviews = try await member.numbers("entry", in: "/v1/reviews").sorted()
            try #require(reviews.count == 2)
            #expect(try await member.balance(of: .owner) == 2_700)
            func waiting() async throws -> Int {
                try await member.store.read("SELECT entry FROM held_reads") { _ in true }.count
            }
            try await member.failing("DELETE ON held_reads", when: "old.entry = \(reviews[0])") {
                for review in reviews { try await member.release(review) }
                try await member.runUntilIdle()
                #expect(try await waiting() == 1)
                #expect(try await member.balance(of: .neighbour) == 4_500)
            }
            try await member.retry()
            #expect(try await waiting() == 0)
            #expect(try await member.balance(of: .owner) == 4_500)
        }
    }
}
