import Client
import Intake
import PortalCore
import PortalImports
import Primitives
import Wire

extension PlatformImport {
    /// The readings that are sorted by owner at a time, so that transactions are full.
    private static let readingsInMemory: Int = 200_000

    private struct Window: Hashable {
        let device: Int
        let period: Range<Timestamp>
        let energy: NanoWattHours
    }

    private typealias Pending = (line: Int, device: Int, reading: PlatformReading)

    func moveReadings(_ reports: inout [Report]) async throws {
        // Each with its line. Exports that overlap repeat rows, which count once.
        var windows: [Window: Int] = [:]
        try await export.forEachReading { row, index in
            let energy: NanoWattHours = try row.energy("value")
            switch try export.devices[index].verdict(on: row) {
            case .certified: break
            case .forfeited: reports[index].forfeited += energy.rawValue
            case _ where reports[index].problem != nil: reports[index].refused += energy.rawValue
            case .refused(let reason):
                reports[index].refused += energy.rawValue
                notify(
                    .refusedReading(
                        line: row.line, device: export.devices[index].name, reason: reason))
            case .window(let period):
                windows[Window(device: index, period: period, energy: energy)] = row.line
            }
            guard windows.count == Self.readingsInMemory else { return }
            try await record(windows, &reports)
            windows = [:]
        }
        try await record(windows, &reports)
    }

    private func record(_ windows: [Window: Int], _ reports: inout [Report]) async throws {
        guard !isPreview else {
            for window in windows.keys { reports[window.device].imported += window.energy.rawValue }
            return
        }
        let pending: [Pending] = windows.compactMap { window, line in
            reports[window.device].named.map {
                (
                    line, window.device,
                    PlatformReading(
                        device: $0, kind: .history, start: window.period.lowerBound,
                        end: window.period.upperBound, energy: window.energy)
                )
            }
        }
        let ordered: [Pending] = pending.sorted {
            ($0.device, $0.reading.end, $0.line) < ($1.device, $1.reading.end, $1.line)
        }
        for (owner, own) in Dictionary(grouping: ordered, by: \.reading.device.owner).sorted(by: {
            $0.key < $1.key
        }) {
            let signer: Signer = signer(for: owner)
            var recorder: PlatformRecorder = try await PlatformRecorder(
                authenticator.context, signer, carries: signer.carryPath, channel: .csv)
            recorder.issuesWhenReleased = false
            for batch in own.batched(upTo: PlatformRecorder.batchSize) {
                let outcomes: [PlatformReading.Outcome]
                do {
                    outcomes = try await recorder.record(batch.map(\.reading), by: signer)
                } catch ClientFailure.refused(let reason) {
                    // An owner that is suspended, or has ended its delegation, stops no other.
                    outcomes = batch.map { _ in .refused(ImportProblem(reason)) }
                }
                for (one, outcome) in zip(batch, outcomes) {
                    count(one, outcome, in: &reports[one.device])
                }
            }
            try recorder.close()
        }
    }

    private func count(_ one: Pending, _ outcome: PlatformReading.Outcome, in report: inout Report)
    {
        let energy: UInt128 = one.reading.energy.rawValue
        switch outcome {
        case .recorded(let held, _), .known(let held):
            report.imported += energy
            if held != nil { report.held += energy }
        case .refused(let problem):
            report.refused += energy
            notify(
                .refusedReading(
                    line: one.line, device: export.devices[one.device].name,
                    reason: problem.description))
        }
    }
}
