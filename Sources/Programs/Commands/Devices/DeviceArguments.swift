import ArgumentParser
import Client
import Foundation
import Intake
import Primitives
import Wire

/// A device given by options: read as a row of a file is, so that one place knows the forms.
enum DeviceArguments {
    /// The options that stand for the columns.
    private static let options = [
        "externalId": "--external-id", "latitude": "--latitude", "longitude": "--longitude",
        "countryCode": "--country", "deviceTypeCode": "--technology", "capacity": "--capacity-kw",
        "commissioningDate": "--commissioned", "offTaker": "--off-taker",
        "deviceDescription": "--device-type", "dataSource": "--source",
        "countsFrom": "--counts-from",
        "deemedThrough": "--deemed-through", "deemedCertificates": "--deemed-certificates",
        "timeZone": "--time-zone", "panelCapacity": "--panels-kwp",
    ]

    /// The hash of the serial number that `--meter` gives.
    static func meterHash(_ serial: String) throws -> Data {
        guard let hash = DeviceNaming.hash(ofMeter: serial) else {
            throw ValidationError("--meter: \(serial) is not a serial number")
        }
        return Data(hash.bytes)
    }

    /// A device type as a table names it. Tables know the other types by their options' values too.
    static func cell(deviceType text: String) -> String {
        (try? OptionValue.deviceType(text)) == .gridWithExport ? "Grid-Connected with Export" : text
    }

    static func row(_ cells: [(column: String, value: String)]) throws -> DeviceRow {
        try naming { try DeviceCells.row(cells) }
    }

    /// - Throws: a usage error that names the option, where a column is wrong.
    static func naming<Result>(_ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch let problem as RowProblem {
            let option = problem.column.flatMap { options[$0] } ?? "the device"
            throw ValidationError("\(option): \(problem.message)")
        }
    }
}
