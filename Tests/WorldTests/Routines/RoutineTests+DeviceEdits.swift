import Client
import Ledger
import PortalCore
import Primitives
import Testing
import Wire

/// Colleagues who edit one device at the same time.
extension RoutineTests {
    @Test func `an import keeps the edit that a colleague made after it read the device`()
        async throws
    {
        try await TestMember.run { member in
            let device = try await member.importDevice("shed")
            let larger = TestMember.deviceTable("shed").replacing(",5,", with: ",6,")
            try member.write(larger, to: "larger.csv")
            let line = FaultyLine(to: member.running.port, holds: true, nil, hidesOperations: false)
            let command = "device import @larger.csv --update"
            try await withThrowingTaskGroup { [clock = member.clock] group in
                let words = member.words(command, as: .owner, port: 0)
                group.addTask {
                    try await line.run { port in
                        try await clock.run(words.map { $0.replacing(/:0$/, with: ":\(port)") })
                    }
                }
                _ = try await line.whileHeld {
                    try await member.drec("device update \(device) --off-taker School", as: .owner)
                }
                try await group.waitForAll()
            }
            let id = try #require(DeviceID(argument: device))
            let details = try await member.context.client.first(.revisions(of: id))?.details
            #expect(details?.capacityWatts == 6_000)
            #expect(details?.offTaker == .school)
        }
    }
}
