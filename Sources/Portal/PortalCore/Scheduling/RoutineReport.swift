import Logging
import Metrics
import Primitives

/// Writes the results of one routine to the log and the metrics. Items are left out, since they can
/// be mail addresses.
struct RoutineReport: Sendable {
    let schedule: Schedule
    let logger: Logger

    private var dimensions: [(String, String)] { [("routine", schedule.label)] }

    func succeeded(at now: Timestamp) {
        Gauge(label: "drec_portal_routine_success_timestamp_seconds", dimensions: dimensions)
            .record(now.rawValue)
    }

    func failed(_ error: any Error, _ backoff: Backoff) {
        Counter(label: "drec_portal_routine_failures", dimensions: dimensions).increment()
        // A single failure is usual while the node opens its ports.
        logger.log(
            level: backoff.failures == 1 ? .info : .warning, "\(schedule.name)",
            metadata: [
                "routine": "\(schedule.label)", "error": "\(error)",
                "failures": "\(backoff.failures)",
            ])
    }
}
