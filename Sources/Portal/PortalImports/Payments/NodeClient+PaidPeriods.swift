import Client
import Intake

extension NodeClient {
    private static let derivationLimit: Int = 5

    /// Records the parts of paid periods that have no reading.
    ///
    /// Inboxes, uploads and kept payments can record the same time concurrently. The ledger refuses
    /// a window that overlaps a new reading, so a refused window is derived again.
    ///
    /// - Parameter submit: sends windows, and returns the refused ones.
    /// - Returns: the refused windows that still have no reading.
    func recordOpenParts(
        of periods: [DeviceWindow],
        by submit: ([DeviceWindow]) async throws -> [DeviceWindow: ImportProblem]
    ) async throws -> [DeviceWindow: ImportProblem] {
        var refused: [DeviceWindow: ImportProblem] = [:]
        var pending: [DeviceWindow] = try await derivedWindows(in: periods)
        for _ in 1..<Self.derivationLimit {
            let problems: [DeviceWindow: ImportProblem] = try await submit(pending)
            let open: [DeviceWindow] = try await derivedWindows(
                in: pending.filter { problems[$0] != nil })
            for window in open { refused[window] = problems[window] }
            pending = open.filter { problems[$0] == nil }
            if pending.isEmpty { return refused }
        }
        return refused.merging(try await submit(pending)) { $1 }
    }
}
