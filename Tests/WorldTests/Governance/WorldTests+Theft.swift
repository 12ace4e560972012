import Foundation
import Mutations
import Testing

extension WorldTests {
    @Test("No stolen key governs, and the others carry on when it is lost")
    func thefts() async throws {
        let seeds = try Self.seeds(usually: 7)
        let failures = try await InProcessDriver.drive { driver in
            let stage = try CouncilStage(driver)
            return try seeds.compactMap(stage.failure)
        }
        for failure in failures { Issue.record("\(failure)") }
    }
}

/// Founds a production network of four members once, and plays each story on a copy of it.
private final class CouncilStage {
    private let driver: InProcessDriver
    private let root = NSTemporaryDirectory() + "drec-council-\(UUID().uuidString)"
    private let files = FileManager.default

    init(_ driver: InProcessDriver) throws {
        self.driver = driver
        let folder = root + "/template"
        try files.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try "country,kwh_per_kwp,source\nKEN,1600,atlas\n"
            .write(toFile: folder + "/yields.csv", atomically: false, encoding: .utf8)
        driver.setClock(to: Story.winter - 10 * .day)
        let made = try driver.run([
            "network", "new", folder + "/net", "--authorities", "4", "--yields",
            folder + "/yields.csv",
        ])
        guard made.isAccepted else { throw WorldError(made.text) }
        try String(contentsOfFile: folder + "/net/genesis.json", encoding: .utf8)
            .replacing(/IntervalMilliseconds":\d+/, with: "IntervalMilliseconds\":1")
            .write(toFile: folder + "/genesis.json", atomically: false, encoding: .utf8)
        for (number, name) in ["initiative", "member-1", "member-2", "member-3"].enumerated() {
            try files.removeItem(atPath: "\(folder)/net/node-\(number)")
            try files.copyItem(
                atPath: "\(folder)/net/keys/\(name).key", toPath: "\(folder)/A\(number + 1).key")
        }
        try driver.withConsortium(in: folder) { port in
            try Council(World(driver: driver, folder: folder, port: port, seed: 0))
                .populate()
        }
    }

    deinit { try? files.removeItem(atPath: root) }

    /// The first broken invariant with the story's commands; nil if there is none.
    func failure(seed: UInt64) throws -> String? {
        let folder = root + "/story"
        try? files.removeItem(atPath: folder)
        try files.copyItem(atPath: root + "/template", toPath: folder)
        driver.setClock(to: Story.winter)
        let report = try driver.withConsortium(in: folder) { port in
            let world = try World(driver: driver, folder: folder, port: port, seed: seed)
            do {
                try TheftStory(world).play(steps: 20)
            } catch {
                world.require(false, .recovery, "honest work failed", "\(error)")
            }
            return world.report
        }
        return report.findings.first.map {
            (["Seed \(seed), \($0)"] + report.transcript).joined(separator: "\n")
        }
    }
}
