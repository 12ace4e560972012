import Client
import Intake
import PortalCore
import Primitives

/// Paid periods only fill time without a reading. They never replace one.
extension WindowRecorder {
    /// Identifies a finding within its connection.
    private struct FindingKey: Hashable {
        let device: DeviceID
        let start: Timestamp

        init(_ window: DeviceWindow) {
            device = window.device.id
            start = window.start
        }
    }

    /// - Returns: an outcome for each part that had no reading.
    func record(paid periods: [DeviceWindow]) async throws -> [DeviceWindow: Outcome] {
        var outcomes: [DeviceWindow: Outcome] = [:]
        let refused: [DeviceWindow: ImportProblem] = try await context.client.recordOpenParts(
            of: periods
        ) { windows in
            var problems: [DeviceWindow: ImportProblem] = [:]
            for (owner, batch) in Self.batches(of: windows.filter { $0.wattHours > 0 }) {
                problems.merge(try await submit(batch, of: owner, replaces: false)) { $1 }
            }
            for window in windows where problems[window] == nil { outcomes[window] = .recorded }
            return problems
        }
        for (window, problem) in refused { outcomes[window] = .refused(problem) }
        return outcomes
    }

    /// Parts of a refused period may have been recorded since, so its rest takes its place.
    func retry(paid periods: [DeviceWindow]) async throws -> [DeviceWindow: Outcome] {
        var outcomes: [DeviceWindow: Outcome] = try await record(paid: periods)
        let replaced: Set<FindingKey> = .init(outcomes.keys.map(FindingKey.init))
        for period in periods where !replaced.contains(FindingKey(period)) {
            outcomes[period] = .covered
        }
        return outcomes
    }
}
