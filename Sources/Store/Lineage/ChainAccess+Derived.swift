import Catalogue
import GRDB
import Ledger
package import Primitives
import Wire

extension ChainAccess {
    /// Whether D-RECs have energy that was derived from payments.
    ///
    /// - Parameter limit: of the reads that are looked at.
    /// - Returns: nil where none was found, and there are more reads, or earlier ones than this
    ///   node has.
    package func hasDerivedEnergy(in ranges: [DRECRange], limit: Int) throws -> Bool? {
        var derived = DerivedCheck(self)
        var (left, isWhole) = (limit, true)
        for range in ranges {
            let project = try message(ProtoProjectValue.self, for: .project(range.series.project))
            let table = project?.kind == .attested ? "standing" : "placement"
            let rows = try Row.fetchCursor(
                db,
                sql: """
                    SELECT offset, length, device, start FROM \(table)
                    WHERE project = ? AND vintage = ? AND offset < ? ORDER BY offset DESC
                    """,
                arguments: [
                    range.series.project.sql, Int64(range.series.vintage),
                    Int64(bitPattern: range.energy.upperBound),
                ])
            var begin = range.energy.upperBound
            while begin > range.energy.lowerBound, let row = try rows.next() {
                guard left > 0 else { return nil }
                left -= 1
                begin = unsigned(row[0])
                guard begin + unsigned(row[1]) > range.energy.lowerBound else { break }
                let (device, start) = (DeviceID(unsigned(row[2])), Timestamp(unsigned(row[3])))
                if try derived.has(device, at: start) { return true }
            }
            if begin > range.energy.lowerBound, try base() != nil { isWhole = false }
        }
        return isWhole ? false : nil
    }
}
