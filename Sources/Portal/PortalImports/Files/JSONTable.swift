import Foundation
import Intake
import Localization
import Primitives

/// An array of objects as the table that importers read.
enum JSONTable {
    /// Every row gets a cell for every name, so their number must be small.
    static let nameLimit = 100

    /// Replaces a file of JSON by its table.
    ///
    /// - Returns: the hash of the table.
    /// - Throws: ``Intake/ImportProblem`` if the file is not such an array.
    static func convert(_ path: String) throws -> [UInt8] {
        let file = URL(fileURLWithPath: path)
        guard let table = text(try Data(contentsOf: file)).map({ Array($0.utf8) }) else {
            throw ImportProblem(
                Phrase(
                    verbatim:
                        """
                        The body is not an array of objects with strings and numbers, under at \
                        most \(nameLimit) different names.
                        """))
        }
        guard table.count <= UploadFiles.byteLimit else {
            throw ImportProblem(Phrase(verbatim: "As a table the body is larger than 100 MB."))
        }
        try Data(table).write(to: file)
        return Digest.sha256(table).bytes
    }

    /// CSV with a column for each name, nil where the bytes are something else.
    static func text(_ bytes: Data) -> String? {
        var body = try? JSONSerialization.jsonObject(with: bytes)
        // Some generated clients cannot send a bare array to a route that also takes files.
        if let object = body as? [String: Any], [["rows"], ["data"]].contains(Array(object.keys)) {
            body = object.values.first
        }
        guard let rows = body as? [[String: Any]],
            !rows.isEmpty
        else { return nil }
        let columns = Set(rows.flatMap(\.keys)).sorted()
        guard columns.count <= nameLimit else { return nil }
        var text = DelimitedText.line(columns)
        for row in rows {
            var cells: [String] = []
            for column in columns {
                switch row[column] {
                case nil, is NSNull: cells.append("")
                case let cell as String: cells.append(cell)
                case let number as NSNumber:
                    // Foundation gives truth values as numbers of the type `c`.
                    let isFlag = number.objCType.pointee == UInt8(ascii: "c")
                    cells.append(isFlag ? "\(number.boolValue)" : "\(number)")
                default: return nil
                }
            }
            text += DelimitedText.line(cells)
        }
        return text
    }
}
