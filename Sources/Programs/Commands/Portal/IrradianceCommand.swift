import ArgumentParser
import Client
import Intake
import PortalCore
import Primitives

struct IrradianceCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "irradiance", abstract: "Load sunlight data for the portal's screen.",
        discussion: """
            Runs on the machine of the node whose portal it is. A file's days replace the same \
            days of earlier files, and the screen runs again within ten minutes.

            Example: drec portal irradiance POWER_Point_Daily.csv --config node-0/node.json
            """)
    @Argument(
        help: "Files of NASA POWER or PVGIS, or with latitude, longitude, date and wh_per_m2.")
    var files: [String]
    @Option(help: "The node's configuration file, JSON.") var config: String
    @Flag(help: "Print JSON.") var json: Bool = false

    func run() async throws {
        let configuration: NodeConfiguration = try NodeConfiguration.asStarted(config)
        guard configuration.portal != nil else {
            throw ClientFailure.failed("\(config) has no portal")
        }
        let all: [IrradianceFile] = try files.map { try TableFile.reading($0, IrradianceFile.init) }
        let store: PortalStore = try PortalFiles.open(configuration).store
        for (path, file) in zip(files, all) {
            try await store.add(file)
            let days: Int = file.days.values.reduce(0) { $0 + $1.count }
            if json {
                Output.json([
                    "file": .string(path), "places": .integer(Int64(file.days.count)),
                    "days": .integer(Int64(days)),
                ])
            } else {
                Output.line(
                    "\(path): \(days.counted("day")) at \(file.days.count.counted("place"))")
            }
        }
    }
}
