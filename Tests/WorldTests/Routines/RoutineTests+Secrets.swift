import Foundation
import Intake
import PortalCore
import PortalImports
import Primitives
import Testing

/// A source that can be fed from outside by the user who last set its secret.
enum SourceKind: String, CaseIterable {
    case counters, payments, vendor

    fileprivate var replacement: [String: String] {
        self == .vendor
            ? GrowattCloud.credentials.merging(["do": "credentials"]) { $1 }
            : ["do": "secret", "sure": "yes"]
    }
}

extension TestMember {
    /// A second administrator of the owner.
    fileprivate func addColleague() async throws -> TestUser {
        let login = try await invite("Eve", by: signer(.owner))
        try await runUntilIdle()
        return TestUser(login, running)
    }

    @discardableResult
    fileprivate func endAccess(of key: PublicKey, isConfirmed: Bool = true) async throws -> Reply {
        try await user(.owner).post(
            "/my/people", ["remove": key.hex, "sure": isConfirmed ? "yes" : ""])
    }
}

/// A replaced secret belongs to the administrator who replaced it.
extension RoutineTests {
    @Test(arguments: SourceKind.allCases)
    func `a replaced secret is announced, and ends with its replacer's access`(_ kind: SourceKind)
        async throws
    {
        try await TestMember.runWithVendor { member, cloud in
            let user = try member.user(.owner)
            let source =
                kind == .vendor
                ? try await member.connect() : try await member.addInbox(kind.rawValue)
            let name = "\(kind == .vendor ? "Cloud" : "Inbox") (source of readings)"
            func replace(by user: TestUser) async throws {
                let reply = try await user.post(source.path, kind.replacement)
                if kind != .vendor { try await source.takeSecret(from: reply, by: user) }
                try await source.settle()
            }
            func isAccepted(_ sender: TokenCaller) async throws -> Bool {
                let reply =
                    kind == .counters
                    ? try await sender.post("/write", "roof total=1")
                    : try await sender.post("/v1/in/payments", json: ["data": [String]()])
                #expect([201, 204, 401].contains(reply.status), "\(reply.body)")
                return reply.status != 401
            }
            func isFed() async throws -> Bool {
                guard kind == .vendor else { return try await isAccepted(source.sender) }
                let before = cloud.requests
                try await source.press("fetch")
                return cloud.requests > before
            }
            func mentions(on page: String) async throws -> Int {
                try await user.text(page).ranges(of: name).count
            }
            let eve = try await member.addColleague()
            let key = try await eve.key().publicKey
            #expect(try await !member.endAccess(of: key, isConfirmed: false).text.contains(name))
            let first = source.sender
            let notices = try await mentions(on: "/my/notifications")
            let activity = try await mentions(on: "/my/activity")

            try await replace(by: eve)
            #expect(try await isFed())
            if kind != .vendor { #expect(try await !isAccepted(first)) }
            #expect(try await mentions(on: "/my/notifications") > notices)
            #expect(try await mentions(on: "/my/activity") > activity)
            #expect(try await member.endAccess(of: key, isConfirmed: false).text.contains(name))

            try await member.endAccess(of: key)
            #expect(try await !isFed())
            let hers = source.sender
            try await replace(by: user)
            #expect(try await isFed())
            if kind != .vendor { #expect(try await !isAccepted(hers)) }
        }
    }

    @Test(arguments: [false, true])
    func `a source's held days are issued after their review, although its key has changed`(
        afterEndedAccess: Bool
    ) async throws {
        try await TestMember.runWithVendor { member, cloud in
            let site = try await member.addPlant(to: cloud, days: 130)
            for days in 0..<24 { site.energy[member.ago(days)] = 37_000 }
            let source = try await member.connect().link(site, days: 130)
            let reviews = try await member.numbers("entry", in: "/v1/reviews")
            try #require(reviews.count == 1)
            let eve = try await member.addColleague()
            try await eve.post(source.path, SourceKind.vendor.replacement)
            if afterEndedAccess {
                try await member.endAccess(of: eve.key().publicKey)
                try await member.user(.owner).post(source.path, SourceKind.vendor.replacement)
            }
            try await source.settle()
            try await member.release(reviews[0])
            try await member.runUntilIdle()
            #expect(try await member.items("/v1/reviews")[0]["mintedByEntry"] is Int)
            try await member.expectComplete(site)
        }
    }
}
