import Foundation
import Intake
import Primitives
import Testing

/// Energy from vendors reaches the ledger as days pass, whatever their services do.
extension RoutineTests {
    @Test func `a connection that fails delays no other, and its retry repeats nothing`()
        async throws
    {
        try await TestMember.runWithVendor { member, cloud in
            let site = try await member.addPlant(to: cloud, days: 5)
            let other = try await member.addPlant(to: cloud, days: 5, of: .neighbour)
            let source = try await member.connect().link(site, days: 5)
            try await member.connect(as: .neighbour).link(other, days: 5)
            let before = try member.settled(site)
            try await member.failing("UPDATE ON site", when: "new.connection = \(source.id)") {
                try await member.pass(days: 2, reporting: site, other)
                #expect(try await member.readings(of: site.device) == before)
                try await member.expectComplete(other)
            }
            try await member.retry()
            try await member.expectComplete(site, other)
        }
    }

    @Test
    func `an offline logger's last day waits for its backlog or for 35 days`() async throws {
        try await TestMember.runWithVendor { member, cloud in
            let late = try await member.addPlant(to: cloud, days: 20)
            let dead = try await member.addPlant(to: cloud, days: 20)
            let complete = late.energy
            let early = complete.filter { $0.key < member.ago(12) }
            for site in [late, dead] { site.energy = early.merging([member.ago(12): 700]) { $1 } }
            try await member.connect().link(late, dead, days: 20)
            #expect(try await member.readings(of: late.device) == Readings(early, in: late.zone))
            for page in ["/my/notifications", "/my"] {
                let text = try await member.user(.owner).text(page)
                #expect(text.contains("2 sites of Cloud have been silent for a week"))
            }
            late.energy = complete
            try await member.pass(days: 23, reporting: late)
            try await member.expectComplete(late)
            #expect(try await member.readings(of: dead.device) == Readings(early, in: dead.zone))
            try await member.pass(days: 1, reporting: late)
            try await member.expectComplete(late, dead)
        }
    }

    @Test
    func `a unit that changes unannounced records nothing`() async throws {
        try await TestMember.runWithVendor { member, cloud in
            let site = try await member.addPlant(to: cloud, days: 8)
            let source = try await member.connect().link(site, days: 8)
            let before = try member.settled(site)
            let truth = site.energy
            site.energy = truth.mapValues { $0 / 1_000 }
            try await member.pass(days: 2)
            #expect(try await source.text().contains("in another unit"))
            #expect(try await member.readings(of: site.device) == before)
            site.energy = truth
            try await source.press("fetch")
            try await member.expectComplete(site)
        }
    }

    @Test
    func `an empty response in an old backlog is made up for`() async throws {
        try await TestMember.runWithVendor { member, cloud in
            let site = try await member.addPlant(to: cloud, days: 100)
            // After the list of sites, the preview and two weeks.
            cloud.fail(.emptyResponses(5...6))
            let source = try await member.connect().link(site, days: 100)
            #expect(try await member.readings(of: site.device).count == 97 - 14)
            try await source.press("fetch")
            try await member.expectComplete(site)
        }
    }

    @Test
    func `a correction arrives although new days could use the whole quota`() async throws {
        try await TestMember.runWithVendor { member, cloud in
            let site = try await member.addPlant(to: cloud, days: 5)
            let other = try await member.addPlant(to: cloud, days: 5)
            try await member.connect("quota-2").link(site, other, days: 5)
            let wrong = member.ago(5)
            let period = try #require(try Readings([wrong: 1], in: site.zone).keys.first)
            for day: UInt64 in 1...13 {
                try await member.pass(days: 1, minutes: 5 * day, reporting: site, other)
                guard day == 2 else { continue }
                #expect(try await member.readings(of: site.device)[period] == site.energy[wrong])
                site.energy[wrong] = 3_000
            }
            #expect(try await member.readings(of: site.device)[period] == 3_000)
        }
    }

    @Test
    func `a vendor's outage is retried ever more slowly, and reported once`() async throws {
        try await TestMember.runWithVendor { member, cloud in
            let site = try await member.addPlant(to: cloud, days: 8)
            let source = try await member.connect().link(site, days: 8)
            cloud.fail(.unavailable)
            try await member.pass(days: 1, reporting: site)
            var counts: [Int] = []
            for minutes: UInt64 in [5, 15, 30, 40] {
                let before = cloud.requests
                try await member.pass(days: 0, minutes: minutes)
                #expect(try await source.text().contains("HTTP 503"))
                counts.append(cloud.requests - before)
            }
            #expect(counts == [0, 1, 0, 1])
            let news = try await member.user(.owner).text("/my/notifications")
            #expect(news.ranges(of: "Readings from Cloud could not be fetched").count == 1)
            cloud.fail(.retryAfter)
            try await source.press("fetch")
            let before = cloud.requests
            try await source.press("fetch")
            #expect(cloud.requests == before)
            try await member.pass(days: 1, reporting: site)
            try await member.expectComplete(site)
        }
    }
}
