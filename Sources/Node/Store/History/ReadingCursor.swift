import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// A device's current readings in the order of their starts.
///
/// It holds no open statement, so its user may make other queries between two readings.
final class ReadingCursor: Cursor {
    enum Order {
        case oldestFirst, latestFirst
    }

    /// The place among the runs of one layout.
    private struct Position {
        let layout: ReadingRun.Layout
        /// The slots that are not loaded yet.
        var slots: Range<UInt64>
        var run: ReadingRun?
        var rows: Range<Int> = 0..<0
    }

    private let direct: DirectStatements
    private let device: UInt64
    private let starts: Range<UInt64>
    private let isAscending: Bool
    private var positions: [Position] = []

    init(
        _ device: DeviceID, starting starts: Range<UInt64>, _ order: Order,
        _ direct: DirectStatements
    ) {
        self.direct = direct
        self.device = device.rawValue
        self.starts = starts
        isAscending = order == .oldestFirst
        guard !starts.isEmpty else { return }
        positions = ReadingRun.Layout.allCases.map {
            Position(
                layout: $0,
                slots: $0.slot(of: starts.lowerBound)..<$0.slot(of: starts.upperBound - 1) + 1)
        }
    }

    func next() throws -> ReadRecord? {
        var best: (index: Int, reading: ReadRecord)?
        var index: Int = 0
        while index < positions.count {
            guard let reading = try peek(&positions[index]) else {
                positions.remove(at: index)
                continue
            }
            if best.map({ (reading.window.start < $0.reading.window.start) == isAscending })
                != false
            {
                best = (index, reading)
            }
            index += 1
        }
        guard let best else { return nil }
        let rows: Range<Int> = positions[best.index].rows
        positions[best.index].rows =
            isAscending
            ? rows.lowerBound + 1..<rows.upperBound : rows.lowerBound..<rows.upperBound - 1
        return best.reading
    }

    private func peek(_ position: inout Position) throws -> ReadRecord? {
        while position.rows.isEmpty {
            let slots: Range<UInt64> = position.slots
            guard !slots.isEmpty else { return nil }
            let statement: DirectStatement = try direct(
                isAscending ? .firstReadingRun : .lastReadingRun)
            statement.bind(1, position.layout.rawValue)
            statement.bind(2, position.layout.source(of: device))
            statement.bind(3, slots.lowerBound)
            statement.bind(4, slots.upperBound)
            statement.bind(5, DeviceMask.bit(of: device))
            guard
                let found = try statement.first({
                    (slot: $0.number(0), run: try ReadingRun($0.bytes(1)))
                })
            else { return nil }
            position.slots =
                isAscending ? found.slot + 1..<slots.upperBound : slots.lowerBound..<found.slot
            position.run = found.run
            position.rows = found.run.indices(of: device, starting: starts)
        }
        return position.run?[isAscending ? position.rows.lowerBound : position.rows.upperBound - 1]
    }
}

extension ChainAccess {
    /// Every query about recorded readings goes through this.
    func readings(
        of device: DeviceID, starting starts: Range<UInt64> = 0..<UInt64.max,
        _ order: ReadingCursor.Order
    ) -> ReadingCursor {
        ReadingCursor(device, starting: starts, order, direct)
    }

    /// The readings that start at or before a time, latest first.
    func readings(of device: DeviceID, startedBy time: UInt64) -> ReadingCursor {
        readings(of: device, starting: 0..<min(time, maximumRow) + 1, .latestFirst)
    }
}
