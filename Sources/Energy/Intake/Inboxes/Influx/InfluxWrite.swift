package import Primitives

/// The body of a write, reduced to the last sample of each series and hour.
package struct InfluxWrite: Sendable {
    /// Applies before and after decompression.
    package static let byteLimit: Int = 5_000_000
    /// Bytes of a series' name.
    package static let nameLimit: Int = 500
    package static let seriesLimit: Int = 50_000
    package static let secondsAhead: UInt64 = 600

    /// By the series' name, such as `solar,site=7 total`, and ``CounterSample/hour``.
    package private(set) var series: [String: [UInt64: CounterSample]] = [:]
    package private(set) var droppedLines: Int = 0
    private var firstInvalidLine: String?
    private var firstUntimelyLine: String?

    package init(_ bytes: [UInt8], precision: TimePrecision, now: Timestamp) {
        var scanner: LineScanner = LineScanner(bytes)
        while let result: Result<LineScanner.Point, LineScanner.Problem> = scanner.next() {
            switch result {
            case .failure(let problem):
                refuse("line \(scanner.line): unable to parse: \(problem.rawValue)")
            case .success(let point):
                let time: Timestamp = point.time.map(precision.time) ?? now
                if let problem: String = Self.problem(with: time, now: now) {
                    droppedLines += 1
                    if firstUntimelyLine == nil {
                        firstUntimelyLine = "line \(scanner.line): \(problem)"
                    }
                } else if let problem: String = add(point, at: time) {
                    refuse("line \(scanner.line): \(problem)")
                }
            }
        }
    }

    /// False if lines were dropped only for their times, which InfluxDB would have accepted.
    package var hasInvalidLines: Bool { firstInvalidLine != nil }

    /// Starts with InfluxDB's words, by which Telegraf knows not to send the body again.
    package var problem: String? {
        (firstInvalidLine ?? firstUntimelyLine).map {
            "partial write: \($0) dropped=\(droppedLines)"
        }
    }

    private mutating func refuse(_ reason: @autoclosure () -> String) {
        droppedLines += 1
        if firstInvalidLine == nil { firstInvalidLine = reason() }
    }

    private static func problem(with time: Timestamp, now: Timestamp) -> String? {
        let advice: String = "check the clock, the time zone and the precision"
        if time.rawValue > now.rawValue + secondsAhead {
            return "\(time) is in the future: \(advice)"
        }
        guard time < CounterSample.oldestKept(at: now) else { return nil }
        return "\(time) is over \(CounterSample.keptDays) days ago: \(advice)"
    }

    /// - Returns: the reason if the point is dropped.
    private mutating func add(_ point: LineScanner.Point, at time: Timestamp) -> String? {
        guard
            point.fields.allSatisfy({ point.key.utf8.count + $0.name.utf8.count < Self.nameLimit })
        else { return "a series' name is longer than \(Self.nameLimit) bytes" }
        for field in point.fields {
            // Loggers report an unreadable register as the largest number of its type.
            guard let value: SampleValue = SampleValue(field.number) else { continue }
            let name: String = point.key + " " + field.name
            guard series.count < Self.seriesLimit || series[name] != nil else {
                return "more than \(Self.seriesLimit) series in one request"
            }
            let sample: CounterSample = CounterSample(time: time, value: value)
            if series[name]?[sample.hour].map(sample.replaces) ?? true {
                series[name, default: [:]][sample.hour] = sample
            }
        }
        return nil
    }
}
