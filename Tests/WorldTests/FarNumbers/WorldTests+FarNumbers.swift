import Foundation
import Testing

extension WorldTests {
    /// A trap ends the process of the tests, and its backtrace names the line.
    @Test(
        "No far number in an option or an argument ends a command or its node")
    func farOptions() async throws {
        let exitCodes = try await InProcessDriver.drive { driver in
            let stage = Stage(driver)
            defer { withExtendedLifetime(stage) {} }
            let folder = try stage.template(rules: 11)
            return try driver.withNode(in: folder) { port in
                var options = try FarOptions(
                    World(driver: driver, folder: folder, port: port, seed: 0))
                try options.run()
                return options.exitCodes
            }
        }
        // Many runs get past the parser, to a result or to a refusal.
        #expect(exitCodes[0, default: 0] > 50)
        #expect(exitCodes[1, default: 0] > 200)
    }
}
