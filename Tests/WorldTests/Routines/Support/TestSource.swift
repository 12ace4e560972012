import Foundation
import Intake
import PortalCore
import PortalImports
import Primitives
import Testing

/// A vendor's connection or an inbox, as its administrator sees it.
final class TestSource {
    /// The runs after which a source must have come to rest.
    private static let runLimit = 20

    let id: Int64
    /// An inbox's latest secret.
    private(set) var secret = ""
    private let member: TestMember
    private let user: TestUser

    var path: String { "/my/sources/\(id)" }
    var sender: TokenCaller { TokenCaller(secret: secret, port: member.running.portalPort) }

    init(id: Int64, member: TestMember, user: TestUser) {
        self.id = id
        self.member = member
        self.user = user
    }

    func text(_ page: String = "") async throws -> String { try await user.text(path + page) }

    /// Runs the source until nothing is due.
    func settle() async throws {
        for _ in 0..<Self.runLimit {
            // An inbox with work left pauses for a second.
            member.clock.advance(seconds: 2)
            try await member.runUntilIdle()
            guard let connection = try await member.store.connection(id),
                connection.state == .active, connection.nextRun <= member.clock.now.rawValue + 2
            else { return }
        }
        throw WorldError("the source does not come to rest")
    }

    /// Presses a button of its page, and returns the page's text once nothing is due.
    @discardableResult
    func press(_ action: String, _ values: [String: String] = [:]) async throws -> String {
        let reply = try await user.post(path, values.merging(["do": action, "sure": "yes"]) { $1 })
        try #require([200, 303].contains(reply.status), "\(reply.text)")
        try await settle()
        return try await text()
    }

    // MARK: Links

    /// - Parameters:
    ///   - devices: by the names of the sites.
    ///   - days: the age of the first day; nil for the default.
    func propose(_ devices: [String: String], zone: String, days: Int?) async throws -> Reply {
        try await settle()
        let first = days.map { "\(member.ago($0))" } ?? ""
        var fields: TestUser.Form = [("zone", zone), ("from", first), ("scale", "1 kWh")]
        for site in try await member.store.unlinkedSites(of: id) {
            guard let device = devices[site.name] else { continue }
            fields += [("site", "\(site.id)"), ("device-\(site.id)", device)]
        }
        return try await user.post(path + "/link", fields: fields)
    }

    func link(_ devices: [String: String], zone: String, days: Int?) async throws {
        let proposed = try await propose(devices, zone: zone, days: days)
        try #require(proposed.status == 303, "\(proposed.text)")
        try await settle()
        let links = try await user.get(path + "/review").field("links")
        let confirmed = try await user.post(
            path + "/review", ["do": "confirm", "links": links, "unclaimed": "yes"])
        try #require(confirmed.status == 303, "\(confirmed.text)")
        try await settle()
    }

    @discardableResult
    func link(_ sites: GrowattCloud.Plant..., days: Int?) async throws -> TestSource {
        let devices = sites.reduce(into: [:]) { $0[$1.name] = $1.device }
        try await link(devices, zone: sites[0].zone, days: days)
        return self
    }

    func unlink(_ site: GrowattCloud.Plant) async throws {
        let row = try await user.get("\(path)?q=\(site.name)").field("site")
        try await press("unlink", ["site": row])
    }

    // MARK: Inboxes

    /// - Parameter user: the administrator who got the reply, if it is another one.
    func takeSecret(from reply: Reply, by user: TestUser? = nil) async throws {
        try #require(reply.status == 303, "\(reply.text)")
        let page = try await (user ?? self.user).text(reply.location)
        secret = String(try #require(page.firstMatch(of: /drecin_\w+/)).output)
    }

    /// Sends the hourly values of a lifetime counter up to now. The sun shines from 7:00 to 17:00.
    ///
    /// - Parameters:
    ///   - hours: the number of values after which the logger goes silent.
    ///   - first: the counter's first value, in Wh.
    func write(
        _ name: String, _ energy: [LocalDay: Int], in zone: String, hours: Int = .max,
        from first: Int = 5_000_000
    )
        async throws
    {
        let zone = try #require(Zone(zone))
        var lines: [String] = []
        var total = first
        for (day, wattHours) in energy.sorted(by: { $0.key < $1.key }) {
            for hour in 0..<24 {
                let time = day.start(in: zone).rawValue + UInt64(hour) * 3_600
                guard time <= member.clock.now.rawValue else { break }
                let count = total + wattHours * min(10, max(0, hour - 7)) / 10
                lines.append("\(name) total=\(Double(count) * 0.001) \(time)")
            }
            total += wattHours
        }
        let reply = try await sender.post(
            "/write?precision=s", lines.prefix(hours).joined(separator: "\n"))
        try #require(reply.status == 204, "\(reply.body)")
    }

    /// Links new counters, which start at zero like a sleeping inverter's.
    func linkCounters(_ devices: [String: String], zone: String) async throws {
        for name in devices.keys {
            try #require(try await sender.post("/write", "\(name) total=0").status == 204)
        }
        let series = devices.reduce(into: [:]) { $0["\($1.key) total"] = $1.value }
        try await link(series, zone: zone, days: 40)
    }

    /// Sends payments, and runs the inbox.
    ///
    /// - Returns: the number of refused rows.
    @discardableResult
    func pay(_ rows: [String: String]...) async throws -> Int? {
        let reply = try await sender.post("/v1/in/payments_ts", json: ["data": rows])
        try #require(reply.status == 201, "\(reply.body)")
        try await settle()
        return try reply.json()["refused"] as? Int
    }
}
