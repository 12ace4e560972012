import Connectors
import Intake
import Mutations
import Primitives
import Testing

@testable import PortalImports

@Suite("Settling a vendor's days")
struct SettlingTests {
    /// A plant whose logger uploads each hour, except during outages of up to 30 days.
    private struct Plant {
        let zone: Zone
        var uploaded: [LocalDay: UInt64] = [:]
        var generated: [LocalDay: UInt64] = [:]
        var offlineHours = 0

        mutating func run(hourAt time: Timestamp, mayFail: Bool, _ random: inout SmallRandom) {
            generated[LocalDay(time, in: zone), default: 0] += .random(
                in: 300...900, using: &random)
            if mayFail, offlineHours == 0, Int.random(in: 0..<400, using: &random) == 0 {
                offlineHours = .random(in: 1...720, using: &random)
            }
            if offlineHours > 0 { offlineHours -= 1 } else { uploaded = generated }
        }
    }

    @Test(
        "Only complete days settle, all of them do, and a day costs few requests",
        arguments: ["growatt", "huawei", "victron"], 0..<6)
    func outages(vendor: String, seed: Int) throws {
        var random = SmallRandom(seed: UInt64(seed))
        let connector = try #require(ConnectorCatalogue(folder: nil)[vendor])
        var site = Site(id: 1, connection: 1, code: "1", stage: .linked, due: 0)
        site.zoneName = ["America/Santiago", "Pacific/Auckland", "Asia/Kathmandu"][seed % 3]
        let first = LocalDay(number: 20_300)
        (site.firstDay, site.cursor) = (first.number, first.number)
        var (plant, stored, requests) = (Plant(zone: site.zone), [LocalDay: UInt64](), 0)
        for hour in 0..<UInt64(200 * 24 + 12) {
            let now = Timestamp(first.start(in: site.zone).rawValue + hour * 3_600)
            plant.run(hourAt: now, mayFail: hour < 160 * 24, &random)
            // The site is linked after 60 days.
            while hour >= 60 * 24, try #require(site.due) <= now.rawValue {
                requests += 1
                try #require(requests <= 2 * 140)
                let days = site.window(
                    for: .newDays, connector, today: LocalDay(now, in: site.zone))
                let new = site.take(
                    plant.uploaded.filter { days.contains($0.key) }, on: days, for: .newDays,
                    stored: stored, at: now)
                stored.merge(new) { $1 }
            }
        }
        #expect(site.cursor == first.number + 197)
        #expect(!site.isSilent)
        #expect(
            stored.filter { $0.key.number < site.cursor }
                == plant.generated.filter { $0.key.number < site.cursor })
    }

    @Test("Retries double from ten minutes up to six hours")
    func retries() {
        #expect(
            [1, 2, 6, 7, 1_000].map { Connection.retrySeconds(after: $0) / 60 }
                == [10, 20, 320, 360, 360])
    }
}
