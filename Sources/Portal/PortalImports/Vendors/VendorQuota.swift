import Client
package import Connectors
import Foundation
import GRDB
import Intake
package import PortalCore
import Primitives

/// Keeps a connection's requests within its vendor's limits, also across restarts. Vendors do not
/// say when their day starts, so a daily limit applies to any 24 hours.
package struct VendorQuota: Sendable {
    struct Exhausted: Error {
        let until: UInt64
    }

    private static let dayMilliseconds: Int = 86_400_000

    let connection: Int64
    let login: Data
    let secondsBetween: Double
    let callsPerDay: Int?
    let store: PortalStore

    /// Waits until a request is allowed.
    ///
    /// - Throws: ``Exhausted``.
    func wait() async throws {
        let now: Int = Int(store.clock.milliseconds)
        if let callsPerDay, let oldest = try await call(callsPerDay),
            oldest + Self.dayMilliseconds > now
        {
            throw Exhausted(until: UInt64(oldest + Self.dayMilliseconds) / 1_000 + 1)
        }
        guard secondsBetween > 0, let last = try await call(1) else { return }
        try await Task.sleep(for: .seconds(secondsBetween) - .milliseconds(max(0, now - last)))
    }

    /// Counts a request before it is sent, so that a kill cannot hide it.
    func spend() async throws {
        guard callsPerDay != nil || secondsBetween > 0 else { return }
        try await wait()
        let now: Int = Int(store.clock.milliseconds)
        let kept: Int = callsPerDay == nil ? 0 : Self.dayMilliseconds
        try await store.write(
            "DELETE FROM vendor_call WHERE login = \(login) AND time < \(now - kept)",
            "INSERT INTO vendor_call VALUES (\(login), \(now))")
    }

    func callsInLastDay() async throws -> Int {
        let since: Int = Int(store.clock.milliseconds) - Self.dayMilliseconds
        return try await store.count("vendor_call WHERE login = \(login) AND time > \(since)")
    }

    /// The time of the nth latest request.
    private func call(_ rank: Int) async throws -> Int? {
        try await store.number(
            """
            SELECT time FROM vendor_call WHERE login = \(login)
            ORDER BY time DESC LIMIT 1 OFFSET \(rank - 1)
            """)
    }
}

extension VendorQuota {
    package init(_ connection: Connection, _ connector: Connector, sites: Int, _ store: PortalStore)
    {
        self.init(
            connection: connection.id, login: connection.login,
            secondsBetween: connector.secondsBetween,
            callsPerDay: connector.callsPerDay(sites: sites), store: store)
    }
}
