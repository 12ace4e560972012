package import Foundation
package import Wire

/// A set of a submission's rows, stored as one bit for each row.
package struct RowMarks: Equatable, Sendable {
    private var bytes: [UInt8]

    /// - Parameter data: bit i of byte i/8 for row i.
    package init(_ data: Data = Data()) { bytes = [UInt8](data) }

    /// Rows beyond the limit of a transaction are ignored.
    package init(runs: [ProtoRowRun]) {
        self.init()
        let limit = LedgerLimits.readsPerTransaction
        for run in runs {
            let first = min(Int(run.first), limit)
            for row in first..<min(first + Int(run.count), limit) { insert(row) }
        }
    }

    package func contains(_ row: Int) -> Bool {
        row / 8 < bytes.count && bytes[row / 8] >> UInt8(row % 8) & 1 == 1
    }

    package mutating func insert(_ row: Int) {
        if row / 8 >= bytes.count { bytes += repeatElement(0, count: row / 8 + 1 - bytes.count) }
        bytes[row / 8] |= 1 << UInt8(row % 8)
    }

    package mutating func remove(_ row: Int) {
        guard contains(row) else { return }
        bytes[row / 8] &= ~(1 << UInt8(row % 8))
        while bytes.last == 0 { bytes.removeLast() }
    }

    package var isEmpty: Bool { bytes.isEmpty }

    /// The form that a leaf stores.
    package var data: Data { Data(bytes) }

    /// The rows as ascending runs that do not touch.
    package var runs: [ProtoRowRun] {
        var runs: [ProtoRowRun] = []
        for row in 0..<bytes.count * 8 where contains(row) {
            if let last = runs.last, Int(last.first + last.count) == row {
                runs[runs.count - 1].count += 1
            } else {
                var run = ProtoRowRun()
                (run.first, run.count) = (UInt32(row), 1)
                runs.append(run)
            }
        }
        return runs
    }
}
