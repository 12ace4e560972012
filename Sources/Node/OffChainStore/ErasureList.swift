import Foundation
import Synchronization

/// Everything that was erased at a node, so that no older copy of its files brings it back.
///
/// An entry is a kind and some ids, separated by spaces. It never holds the erased data. The list
/// is in the node's directory, and has copies beside the backups, which outlast the node's disk.
package final class ErasureList: Sendable {
    /// A file that lacks some entries.
    package struct Failure: Sendable {
        package let path: String
        package let error: any Error
    }

    private struct State {
        var entries: [String] = []
        var known: Set<String> = []
        /// For each file, the number of entries that it was given and its size after that.
        var written: [String: (count: Int, size: Int)] = [:]
    }

    private let path: String
    private let copies: @Sendable () -> [String]
    private let state: Mutex<State> = .init(State())

    /// - Parameter copies: returns the paths of the copies, which a backup may change at any time.
    package init(path: String, copies: @escaping @Sendable () -> [String] = { [] }) {
        self.path = path
        self.copies = copies
        let own: ErasureFile = .init(reading: path)
        let isWhole: Bool = own.size != nil && !own.isDamaged && !own.isCutOff
        add(own.entries + (isWhole ? [] : copies().flatMap { ErasureFile(reading: $0).entries }))
    }

    package var entries: [String] { state.withLock { $0.entries } }

    /// Stores entries durably in every file that can be written now. A later call retries the
    /// others, since an erasure must not fail because the disk of the backups does.
    @discardableResult
    package func add(_ entries: [String]) -> [Failure] {
        let paths: [String] = [path] + copies()
        return state.withLock { state in
            for entry in entries where state.known.insert(entry).inserted {
                state.entries.append(entry)
            }
            var failures: [Failure] = []
            for path in paths where !state.entries.isEmpty {
                do { try Self.update(path, &state) } catch {
                    failures.append(Failure(path: path, error: error))
                }
            }
            return failures
        }
    }

    /// Reads a file only if somebody else has changed it, so that an erasure costs one line.
    private static func update(_ path: String, _ state: inout State) throws {
        let found: Int? = (try? FileManager.default.attributesOfItem(atPath: path))?[.size] as? Int
        let size: Int
        if let last = state.written[path], last.size == found {
            size = last.size + (try ErasureFile.append(state.entries[last.count...], to: path))
        } else {
            size = try ErasureFile(reading: path).complete(with: state.entries)
        }
        state.written[path] = (state.entries.count, size)
    }

    /// The ids of each entry of a kind.
    static func ids(of kind: String, in entries: [String]) -> [[Substring]] {
        entries.map { $0.split(separator: " ") }.filter { $0.first == kind[...] }
            .map { Array($0.dropFirst()) }
    }
}
