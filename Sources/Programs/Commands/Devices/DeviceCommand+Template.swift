import ArgumentParser
import Client
import Foundation
import Intake
import Primitives

extension DeviceCommand {
    struct Template: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "template",
            abstract: "Write a table of devices to fill in.",
            discussion: """
                As a workbook or as CSV, depending on the file name. The second row is an example: \
                overwrite it.

                Example: drec device template devices.xlsx
                """)
        @Argument(help: "The file, which must not exist yet.") var file: String

        func run() async throws {
            let rows = [DeviceLayout.columns, DeviceLayout.example]
            try NewFile.requireFree(file)
            switch URL(fileURLWithPath: file).pathExtension.lowercased() {
            case "xlsx": try WorkbookFile.write(rows, sheet: "Devices", to: file)
            case "csv": try NewFile.write(DelimitedText.bytes(of: rows), to: file)
            default: throw ValidationError("the file name must end with .xlsx or .csv")
            }
            Output.line("\(file): fill it in, then drec device import \(file.shellWord)")
        }
    }
}
