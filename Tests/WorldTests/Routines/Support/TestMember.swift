import Client
import Foundation
import GRDB
import Intake
import Ledger
import PortalAutomation
import Primitives
import Testing
import Wire

@testable import PortalCore

/// A member with the accounts of ``TestAccount``, whose routines run when a test asks for it.
final class TestMember {
    let clock: MovableClock
    let folder: String
    let webhooks: WebhookReceiver
    let running: InProcessMember
    private let logins: [TestAccount: TestUser.Login]
    private var users: [TestAccount: TestUser] = [:]

    var services: PortalServices { running.services }
    var context: PortalContext { services.context }
    var store: PortalStore { context.store }
    var today: LocalDay { LocalDay(clock.now, in: .utc) }

    private init(
        _ running: InProcessMember, _ folder: String, _ clock: MovableClock,
        _ logins: [TestAccount: TestUser.Login], _ webhooks: WebhookReceiver
    ) {
        self.running = running
        self.folder = folder
        self.clock = clock
        self.logins = logins
        self.webhooks = webhooks
    }

    /// Runs `body` on a copy of the shared network.
    ///
    /// - Parameter prepare: changes the copy's folder before the member starts.
    static func run(
        prepare: (String) throws -> Void = { _ in }, _ body: (TestMember) async throws -> Void
    ) async throws {
        let template = try #require(SharedNetwork.template)
        let folder = "\(template.folder)-\(UUID().uuidString)"
        try FileManager.default.copyItem(atPath: template.folder, toPath: folder)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try prepare(folder)
        let clock = MovableClock(at: SharedNetwork.firstDay.noon)
        try await run(in: folder, clock: clock, logins: template.logins, body)
    }

    static func run<Value>(
        in folder: String, clock: MovableClock, logins: [TestAccount: TestUser.Login],
        _ body: (TestMember) async throws -> Value
    ) async throws -> Value {
        let webhooks = WebhookReceiver()
        let mailer = Mailer(
            program: folder + "/sendmail", address: InProcessMember.address, sender: nil)
        return try await InProcessMember.run(
            in: folder, clock: clock.wall, mailer: mailer, webhooks: webhooks
        ) { try await body(TestMember($0, folder, clock, logins, webhooks)) }
    }

    // MARK: Time

    func runUntilIdle() async throws { try await services.scheduler.runUntilIdle() }

    /// Jumps forward to a time, and runs all work that is due then.
    func run(at time: Timestamp) async throws {
        try #require(time > clock.now)
        clock.advance(seconds: time.rawValue - clock.now.rawValue)
        try await runUntilIdle()
    }

    /// Runs all work whose pause after a failure has ended. No pause is longer than an hour.
    func retry() async throws {
        clock.advance(seconds: 3_601)
        try await runUntilIdle()
    }

    func ago(_ days: Int) -> LocalDay { today.advanced(by: -days) }

    /// Has some writes to the portal's file fail while `body` runs, like a disk that is full.
    ///
    /// - Parameters:
    ///   - event: such as `UPDATE ON job`.
    ///   - condition: on the rows `old` and `new`.
    func failing(_ event: String, when condition: String = "TRUE", _ body: () async throws -> Void)
        async throws
    {
        let action = "SELECT RAISE(ABORT, 'disk full')"
        try await store.write(
            SQL(sql: "CREATE TRIGGER fault BEFORE \(event) WHEN \(condition) BEGIN \(action); END"))
        try await body()
        try await store.write("DROP TRIGGER fault")
    }

    // MARK: Users

    /// The browser of an account's administrator.
    func user(_ account: TestAccount) throws -> TestUser {
        if let user = users[account] { return user }
        let user = TestUser(try #require(logins[account]), running)
        users[account] = user
        return user
    }

    /// Signs with the account's key file.
    func signer(_ account: TestAccount) throws -> Signer {
        context.signer(account.id, try KeyFile.load("\(folder)/\(account.id).key"))
    }

    /// Adds an administrator.
    func invite(_ name: String, by signer: Signer) async throws -> TestUser.Login {
        let authenticator = services.authenticator
        let roles = try await context.client.get(.key(signer.keys[0].publicKey)).roles
        let invitation = try await authenticator.invite(name, roles, by: signer, channel: .cli)
        let cookie = try await authenticator.join(
            invitation.secret, as: Credentials(login: name, name: name, password: name))
        let opened = try #require(try await authenticator.open(cookie))
        return TestUser.Login(person: opened.session.person, box: opened.box)
    }

    /// An API client of the account, for devices, readings and trading.
    func token(_ account: TestAccount, days: UInt64? = nil) async throws -> TokenCaller {
        let granted = try await services.authenticator.makeToken(
            "Monitoring", [.devices, .metering, .trading],
            seconds: days.map { $0 * Timestamp.secondsPerDay }, by: signer(account))
        return TokenCaller(secret: try #require(granted).secret, port: running.portalPort)
    }

    /// The amounts of an account's notices of a kind, the oldest first.
    func notices(_ kind: NoticeKind, of account: TestAccount) async throws -> [Int] {
        try await store.read(
            """
            SELECT amount FROM notice WHERE account = \(account.id) AND kind = \(kind.rawValue)
            ORDER BY id
            """
        ) { $0["amount"] as Int }
    }
}

extension LocalDay {
    /// All zones of the tests have the same date then.
    var noon: Timestamp { Timestamp(date.start.rawValue + 12 * 3_600) }
}
