import Client
import Foundation
import Intake
import Primitives

/// A complete list of a review, as a CSV file that the child process writes.
package struct ReviewExport: Codable, Sendable {
    /// The raw value names the download.
    package enum List: String, CaseIterable, Codable, Sendable {
        case refused, devices, changes
    }

    package let list: List
    package let path: String

    package init(list: List, path: String) {
        self.list = list
        self.path = path
    }

    func write(_ text: String) throws {
        try UploadFiles.create(path).write(contentsOf: Data(text.utf8))
    }

    func write(_ devices: [ReadingsFindings.Device]) throws {
        try write(
            ["device", "owner", "rows", "wh", "first", "last", "remark"],
            devices.map {
                [
                    $0.name, $0.owner?.description, String($0.rows), String($0.wattHours),
                    $0.period?.lowerBound.description, $0.period?.upperBound.description,
                    $0.doubt?.description,
                ]
            })
    }

    func write(_ changes: [ReadCorrection]) throws {
        try write(
            ["device", "start", "end", "whBefore", "whAfter"],
            changes.map {
                [
                    $0.device, $0.start.description, $0.end.description, String($0.before),
                    $0.after?.description,
                ]
            })
    }

    private func write(_ header: [String], _ rows: [[String?]]) throws {
        let cells = rows.map { row in row.map { SpreadsheetCell.guarded($0 ?? "") } }
        try write(String(decoding: DelimitedText.bytes(of: [header] + cells), as: UTF8.self))
    }
}
