import Foundation
import Intake
import PortalCore
import PortalImports
import Primitives
import Testing

/// Vendors and inboxes.
extension TestMember {
    static func runWithVendor(_ body: (TestMember, GrowattCloud) async throws -> Void) async throws
    {
        let cloud = GrowattCloud()
        let server = try LoopbackServer(respond: cloud.respond)
        defer { server.stop() }
        func prepare(_ folder: String) throws {
            try GrowattCloud.writeConnectors(in: folder, port: server.port)
        }
        try await run(prepare: prepare) { try await body($0, cloud) }
    }

    /// The uneven daily energy of 5 kW, from some days ago through today.
    func sunshine(_ days: Int, seed: Int = 0) -> [LocalDay: Int] {
        (ago(days)...today).reduce(into: [:]) { energy, day in
            energy[day] = 9_000 + (day.number * 3_571 + seed * 2_311) % 8_000
        }
    }

    /// A site with some days of energy, and a device of the same name.
    func addPlant(
        to cloud: GrowattCloud, days: Int, of owner: TestAccount = .owner, kilowatts: Double = 5
    ) async throws -> GrowattCloud.Plant {
        let number = cloud.sites.count
        let name = "Plant-\(number)"
        let site = cloud.addSite(
            name, device: try await addDevice(name, of: owner, kilowatts: kilowatts))
        site.energy = sunshine(days, seed: number)
        return site
    }

    /// Jumps to a later noon. The sites report energy for the days in between.
    func pass(days: Int, minutes: UInt64 = 0, reporting sites: GrowattCloud.Plant...) async throws {
        for site in sites {
            for day in 1...days { site.energy[ago(-day)] = 11_000 + day }
        }
        try await run(at: Timestamp(ago(-days).noon.rawValue + minutes * 60))
    }

    /// The days that ended at least 72 hours ago.
    func settled(_ energy: [LocalDay: Int], in zone: String) throws -> Readings {
        let local = try #require(Zone(zone))
        let limit = Timestamp(clock.now.rawValue - 3 * Timestamp.secondsPerDay)
        return try Readings(energy.filter { $0.key.end(in: local) <= limit }, in: zone)
    }

    func settled(_ site: GrowattCloud.Plant) throws -> Readings {
        try settled(site.energy, in: site.zone)
    }

    /// Expects the ledger to have exactly the settled days of the sites.
    func expectComplete(
        _ sites: GrowattCloud.Plant..., sourceLocation: SourceLocation = #_sourceLocation
    ) async throws {
        for site in sites {
            let recorded = try await readings(of: site.device)
            #expect(try recorded == settled(site), sourceLocation: sourceLocation)
        }
    }

    func connect(
        _ vendor: String = "growatt", named name: String = "Cloud", as account: TestAccount = .owner
    ) async throws -> TestSource {
        try await addSource(
            GrowattCloud.credentials.merging(["vendor": vendor, "name": name]) { $1 }, as: account)
    }

    /// - Parameter kind: `counters` or `payments`.
    func addInbox(_ kind: String, named name: String = "Inbox", as account: TestAccount = .owner)
        async throws -> TestSource
    {
        try await addSource(
            [
                "vendor": "inbox:\(kind)", "name": name, "days": "7", "unclaimed": "yes",
                "from": "\(ago(100))",
            ], as: account)
    }

    private func addSource(_ form: [String: String], as account: TestAccount) async throws
        -> TestSource
    {
        let reply = try await user(account).post("/my/sources", form)
        try #require(reply.status == 303, "\(reply.text)")
        let id = try #require(
            Int64(reply.location.dropFirst("/my/sources/".count).prefix(while: \.isNumber)))
        let source = TestSource(id: id, member: self, user: try user(account))
        if form["vendor"]?.hasPrefix("inbox") == true { try await source.takeSecret(from: reply) }
        return source
    }
}

extension Readings {
    /// Local days as the ledger lists them. It has none without energy.
    init(_ energy: [LocalDay: Int], in zone: String) throws {
        let zone = try #require(Zone(zone))
        self = energy.filter { $0.value > 0 }.reduce(into: [:]) { readings, day in
            readings["\(day.key.start(in: zone))/\(day.key.end(in: zone))"] = day.value
        }
    }

    /// A table that submits them for a device.
    func table(of device: String) -> String {
        "device,start,end,wh\n"
            + map { "\(device),\($0.replacing("/", with: ",")),\($1)\n" }.joined()
    }
}
