import Foundation
import Intake
import Primitives
import Testing

@testable import PortalCore

/// Creates a network with its accounts once for a suite. Each test runs on a copy.
struct SharedNetwork: SuiteTrait, TestScoping {
    struct Template: Sendable {
        let folder: String
        let logins: [TestAccount: TestUser.Login]
    }

    @TaskLocal static var template: Template?

    /// Tests start at noon UTC on 25 November 2027.
    static let firstDay = LocalDay(number: 21_147)

    private static let programmes = URL(filePath: #filePath)
        .appending(path: "../../../../../Genesis/programmes.csv").standardized.path

    func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        let folder = NSTemporaryDirectory() + "drec-routines-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let clock = MovableClock(at: Self.firstDay.date.start)
        try await createNetwork(in: folder, clock)
        let logins = try await TestMember.run(in: folder, clock: clock, logins: [:], populate)
        try await Self.$template.withValue(Template(folder: folder, logins: logins)) {
            try await function()
        }
    }

    private func createNetwork(in folder: String, _ clock: MovableClock) async throws {
        try await clock.run([
            "network", "new", folder + "/net", "--trial", "--programmes", Self.programmes,
        ])
        // New networks pause between blocks.
        try String(contentsOfFile: folder + "/net/genesis.json", encoding: .utf8)
            .replacing(/IntervalMilliseconds":\d+/, with: "IntervalMilliseconds\":1")
            .write(toFile: folder + "/genesis.json", atomically: false, encoding: .utf8)
        try await clock.run([
            "node", "init", folder + "/node", "--genesis", folder + "/genesis.json",
            "--vote-key", folder + "/net/keys/node-0/vote.key", "--public-port", "0",
            "--member-port", "0",
        ])
        let files = FileManager.default
        try files.removeItem(atPath: folder + "/net/node-0")
        try files.copyItem(atPath: folder + "/net/keys/initiative.key", toPath: folder + "/A1.key")
    }

    private func populate(_ member: TestMember) async throws -> [TestAccount: TestUser.Login] {
        var logins: [TestAccount: TestUser.Login] = [:]
        for account in TestAccount.allCases where account != .initiative {
            try await member.drec(
                "account register --kind \(account.kind) --name \(account.name) --country KEN "
                    + "--new-key @\(account.id).key", as: .initiative)
            logins[account] = try await member.invite(account.name, by: member.signer(account))
        }
        for owner in [TestAccount.owner, .neighbour] {
            try await member.addDevice("roof", of: owner, kilowatts: 20)
        }
        // The ledger's follower starts here, since earlier entries are not news.
        try await member.runUntilIdle()
        return logins
    }
}

/// The accounts of the shared network, by their numbers. All but the initiative have an
/// administrator in the portal, and both developers have a device `roof`.
enum TestAccount: UInt64, CaseIterable {
    case initiative = 1
    case owner, neighbour, buyer, aggregator, auditor

    var id: AccountID { AccountID(rawValue) }
    var name: String { "\(self)" }
    fileprivate var kind: String { self == .owner || self == .neighbour ? "developer" : name }
}

extension MovableClock {
    /// Runs a command at this clock's time, and fails unless it succeeds.
    @discardableResult
    func run(_ words: [String]) async throws -> String {
        let outcome = try await attempt(words)
        guard outcome.isAccepted else { throw WorldError("\(words): \(outcome.text)") }
        return outcome.text
    }

    func attempt(_ words: [String]) async throws -> Outcome {
        try await InProcessDriver.drive { driver in
            driver.setClock(to: Date(timeIntervalSince1970: Double(self.now.rawValue)))
            return try driver.run(words)
        }
    }
}
