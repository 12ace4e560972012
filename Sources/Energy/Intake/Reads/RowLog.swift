import Foundation
import Glibc
import Synchronization

/// Rows that are only appended, each linked to the next one of its device.
///
/// A large log lies in temporary files that are mapped and already unlinked, so the system can
/// write it out when memory is short. Only the pages that were used lately stay resident.
final class RowLog: Sendable {
    struct Row {
        let energy: NanoWattHours
        let time: WrittenTime
        /// The end of its window on the axis of `time`; `Int.min` if it states none.
        let end: Int
        /// 0 for a row without a value.
        let line: Int
        var next = 0
    }

    /// The first and the last of a device's rows.
    typealias Chain = (first: Int, last: Int)

    private struct Storage {
        var chunks: [(rows: UnsafeMutablePointer<Row>, isMapped: Bool)] = []
        var count = 0
        private var accesses: Int = 0

        mutating func address(_ place: Int) -> UnsafeMutablePointer<Row> {
            accesses += 1
            if accesses.isMultiple(of: RowLog.accessesPerRelease) { releasePages() }
            return chunks[place / RowLog.chunkRows].rows + place % RowLog.chunkRows
        }

        /// Pages of a shared mapping keep their contents, and return when they are used again.
        private func releasePages() {
            for chunk in chunks where chunk.isMapped {
                madvise(chunk.rows, RowLog.chunkBytes, MADV_DONTNEED)
            }
        }
    }

    private static let chunkRows = 1 << 16
    private static let accessesPerRelease: Int = 1 << 20
    private static let chunkBytes = chunkRows * MemoryLayout<Row>.stride

    private let storage = Mutex(Storage())

    deinit {
        storage.withLock { storage in
            for (rows, isMapped) in storage.chunks {
                if isMapped { munmap(rows, RowLog.chunkBytes) } else { rows.deallocate() }
            }
        }
    }

    /// - Parameter chain: the device's earlier rows.
    func append(_ row: Row, to chain: Chain?) -> Chain {
        storage.withLock { storage in
            let place = storage.count
            if place.isMultiple(of: RowLog.chunkRows) {
                // Without room in the temporary folder the file is still read, with more memory.
                let mapped = place == 0 ? nil : RowLog.mappedChunk()
                storage.chunks.append(
                    (mapped ?? .allocate(capacity: RowLog.chunkRows), mapped != nil))
            }
            storage.count += 1
            storage.address(place).initialize(to: row)
            if let chain { storage.address(chain.last).pointee.next = place }
            return (chain?.first ?? place, place)
        }
    }

    func survey(_ chain: Chain) -> SeriesSurvey {
        storage.withLock { storage in
            var (survey, place) = (SeriesSurvey(), chain.first)
            while true {
                let row = storage.address(place).pointee
                survey.add(row)
                guard place != chain.last else { return survey }
                place = row.next
            }
        }
    }

    private static func mappedChunk() -> UnsafeMutablePointer<Row>? {
        // `/tmp` is often in memory.
        let chosen = ProcessInfo.processInfo.environment["TMPDIR"].flatMap { $0.isEmpty ? nil : $0 }
        var name = Array("\(chosen ?? "/var/tmp")/drec-rows-XXXXXX".utf8CString)
        let file = mkstemp(&name)
        guard file >= 0 else { return nil }
        defer { close(file) }
        unlink(name)
        // A full disk would end the process when it writes to a page that has no room yet.
        guard posix_fallocate(file, 0, chunkBytes) == 0,
            let pages = mmap(nil, chunkBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0),
            pages != MAP_FAILED
        else { return nil }
        return pages.bindMemory(to: Row.self, capacity: chunkRows)
    }
}
