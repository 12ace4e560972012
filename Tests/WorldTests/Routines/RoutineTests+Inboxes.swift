import Foundation
import Intake
import Testing

/// Counters that loggers send.
extension RoutineTests {
    @Test func `two counters wait for a backlog, and later days settle by themselves`() async throws
    {
        try await TestMember.run { member in
            let zone = "Europe/Berlin"
            let device = try await member.addDevice("Twin", kilowatts: 10)
            let inbox = try await member.addInbox("counters")
            try await inbox.linkCounters(["east": device, "west": device], zone: zone)
            let east = member.sunshine(12, seed: 1)
            let west = member.sunshine(12, seed: 2)
            let total = east.merging(west, uniquingKeysWith: +)
            try await inbox.write("east", east, in: zone)
            try await inbox.write("west", west, in: zone, hours: 36)
            #expect(try await inbox.press("fetch").contains("Silent"))
            #expect(try await Array(member.readings(of: device).values) == [total[member.ago(12)]])
            try await inbox.write("west", west, in: zone)
            for _ in 1...2 {
                try await member.pass(days: 1)
                #expect(try await !inbox.text().contains("Silent"))
                #expect(try await member.readings(of: device) == member.settled(total, in: zone))
            }
        }
    }
}
