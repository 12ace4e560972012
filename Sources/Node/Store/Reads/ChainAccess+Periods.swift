import GRDB
import Ledger
package import LedgerSchema
import Primitives

extension ChainAccess {
    /// For each period the readings that overlap or touch it, latest first.
    ///
    /// - Parameter limit: the result ends before the period whose readings would exceed this total.
    package func reads(touching periods: [DevicePeriod], limit: Int) throws -> [[ReadRecord]] {
        var (result, remaining): ([[ReadRecord]], Int) = ([], limit)
        for period in periods {
            let rows: ReadingCursor = readings(of: period.device, startedBy: period.end.rawValue)
            var found: [ReadRecord] = []
            // Readings never overlap, so all after the first miss end earlier still.
            while let read = try rows.next(), read.window.end >= period.start {
                guard found.count < remaining else { return result }
                found.append(read)
            }
            remaining -= found.count
            result.append(found)
        }
        return result
    }
}
