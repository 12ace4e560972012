import Foundation
import GRDB
import Intake
import Ledger
import PortalAutomation
import PortalCore
import PortalImports
import Primitives
import Testing

@testable import Client

/// Erasures, expiry and leftover profiles.
extension RoutineTests {
    @Test func `an erasure by a key file reaches the portal after a failure, and only once`()
        async throws
    {
        try await TestMember.run { member in
            let user = try member.user(.owner)
            try await member.upload(TestMember.deviceTable("Wanjiru"), .devices)
            let preview = try await member.upload(TestMember.deviceTable("Wanjiru"), starts: false)
            let other = try await member.upload("private", for: .neighbour, starts: false)
            try await member.runUntilIdle()
            try await member.failing("UPDATE ON device_name") {
                try await member.drec("device profile erase D3", as: .owner)
                try await member.runUntilIdle()
                #expect(try await user.text("/my/devices").contains("Wanjiru"))
            }
            try await member.retry()
            #expect(try await !user.text("/my/devices").contains("Wanjiru"))
            #expect(try await member.store.job(preview) == nil)
            #expect(!member.services.jobs.files.jobs().contains(preview))
            #expect(try await member.store.job(other) != nil)

            let later = try await member.upload("later", starts: false)
            // A restart forgets which erasures were handled, except for the portal's file.
            let restarted = PortalServices(
                member.context, node: member.services.node, channels: member.services.channels,
                factors: nil, mode: .test
            ) { _ in nil }
            await restarted.prepare()
            try await restarted.authenticator.hasher.stop()
            try await member.retry()
            #expect(try await member.store.job(later) != nil)
        }
    }

    @Test func `uploads expire after a week and notices after 90 days, also after a failure`()
        async throws
    {
        try await TestMember.run { member in
            let files = member.services.jobs.files
            let preview = try await member.upload("never started", starts: false)
            let refused = try await member.upload(
                TestMember.table(member.ago(1), kilowattHours: 5, of: "unknown"))
            try await member.runUntilIdle()
            try await member.pass(days: 6)
            #expect(files.jobs() == [preview, refused])
            let recent = try await member.upload("recent", starts: false)
            try await member.failing("DELETE ON job") {
                try await member.pass(days: 2)
                #expect(files.jobs().contains(preview))
            }
            try await member.retry()
            #expect(files.jobs() == [recent])
            #expect(try await member.store.job(preview) == nil)
            #expect(try await member.store.job(refused)?.counts.refused == 1)
            try await member.pass(days: 81)
            #expect(try await member.notices(.importRefusedRows, of: .owner) == [1])
            try await member.pass(days: 2)
            #expect(try await member.notices(.importRefusedRows, of: .owner) == [])
        }
    }

    @Test func `a leftover profile is delivered, and a refused one is kept until it is too late`()
        async throws
    {
        try await TestMember.run { member in
            let files = member.services.jobs.files
            let network = try await member.context.client.network()
            let field = Profile.Field(name: "a", value: "b", salt: Array(repeating: 1, count: 16))
            _ = try KeptProfiles(
                [#require(Profile(fields: [field]))], beside: member.signer(.owner).path,
                network: network, at: member.clock.now)
            try await member.interruptRegistration(of: "Wanjiru", by: .neighbour)
            func hasProfile() async throws -> Bool {
                let line = "device profile disclose D3 externalId --out @name.json"
                return try await member.clock.attempt(
                    member.words(line, as: .neighbour, port: member.running.port)
                ).isAccepted
            }
            #expect(try await !hasProfile())
            #expect(
                files.accountsWithProfiles() == [TestAccount.owner.id, TestAccount.neighbour.id])
            try await member.runUntilIdle()
            #expect(try await hasProfile())
            #expect(files.accountsWithProfiles() == [TestAccount.owner.id])
            member.clock.advance(seconds: LedgerLimits.validitySeconds + 1)
            try await member.runUntilIdle()
            #expect(files.accountsWithProfiles().isEmpty)
        }
    }
}

extension TestMember {
    /// Registers a device over a line that lets no profile through, and leaves the profile's file
    /// where the portal's own import would have.
    fileprivate func interruptRegistration(of name: String, by owner: TestAccount) async throws {
        let node = running.port
        let line = try LoopbackServer { request in
            let failure = Connection.Message(head: "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0")
            guard !request.head.contains(MemberResource.profiles),
                let connection = try? Connection(port: node), (try? connection.send(request)) != nil
            else { return failure }
            return (try? connection.receive()) ?? failure
        }
        defer { line.stop() }
        try write(Self.deviceTable(name), to: "devices.csv")
        _ = try await clock.attempt(words("device import @devices.csv", as: owner, port: line.port))
        let files = FileManager.default
        let kept = try #require(
            try files.contentsOfDirectory(atPath: folder).first { $0.contains(".profiles-") })
        try files.moveItem(
            atPath: "\(folder)/\(kept)",
            toPath: "\(context.folder)/\(kept.replacing(".key", with: ""))")
    }
}
