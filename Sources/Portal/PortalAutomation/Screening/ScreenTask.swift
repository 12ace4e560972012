package import Client
import Foundation
import FraudScreen
import Localization
package import PortalCore
import Primitives
import Workflows

/// One run of the screen, as a child process carries it out.
package struct ScreenTask: ChildTask {
    private static let devicesPerTransaction: Int = 1_000

    package var processorSeconds: UInt64 { 2 * 3_600 }

    package func perform(in folder: String, _ client: NodeClient) async throws -> NoOutput {
        let store: PortalStore = try PortalContext(folder: folder, client: client).store
        var fleet: ScreenedFleet = ScreenedFleet()
        try await fleet.load(from: client)
        let devices: [ScreenedDevice] = fleet.finish()
        let points: [IrradiancePoint] = IrradiancePoint.all(try await store.irradiance())
        let results: [Int: [QuarterResult]] = Dictionary(
            grouping: Screening(devices, irradiance: points).results(), by: \.device)
        let screened: [Int] = results.keys.sorted()
        for batch in screened.batched(upTo: Self.devicesPerTransaction) {
            try await store.save(
                batch.compactMap { index in
                    ScreenReport(results[index] ?? [], among: devices, names: fleet.names).map {
                        (fleet.ids[index], AccountID(UInt64(devices[index].facts.owner)), $0)
                    }
                })
        }
        try await store.forgetScreenReports(except: screened.map { fleet.ids[$0] })
        return NoOutput()
    }
}

extension ScreenReport {
    private static let kilometresPerDegree: Double = 111.2

    /// - Parameter quarters: the results of one device, oldest first.
    fileprivate init?(_ quarters: [QuarterResult], among devices: [ScreenedDevice], names: [String])
    {
        // The latest quarter that a reviewer has a reason to look at, or else that says the most.
        let shown: QuarterResult? =
            quarters.last { !$0.findings.isEmpty } ?? quarters.last { $0.question != nil }
            ?? quarters.last { devices[$0.device].hasEnoughDays(in: $0.quarter) } ?? quarters.last
        guard let shown else { return nil }
        let device: ScreenedDevice = devices[shown.device]
        let days: Range<Int> = shown.quarter.days
        self.init(start: Timestamp(UInt64(days.lowerBound) * Timestamp.secondsPerDay))
        followsWeather = shown.verdict == .followsWeather
        findings = quarters.flatMap { Self.findings(of: $0, device, names) }
        guard !findings.isEmpty || !shown.neighbours.isEmpty else { return }
        let others: [ScreenedDevice] = shown.neighbours.map { devices[$0] }
        own = days.map { Self.wattHours(median: [device.daily[$0]]) }
        around = days.map { day in Self.wattHours(median: others.map { $0.daily[day] }) }
        let here: Position = device.facts.position
        neighbours = others.map(\.facts.position).map { there in
            let east: Double =
                remainder(there.longitude - here.longitude, 360) * cos(here.latitude * .pi / 180)
            return Neighbour(
                east: Int((east * Self.kilometresPerDegree).rounded()),
                north: Int(((there.latitude - here.latitude) * Self.kilometresPerDegree).rounded()))
        }
    }

    private static func findings(
        of result: QuarterResult, _ device: ScreenedDevice, _ names: [String]
    )
        -> [Finding]
    {
        let quarter: String = result.quarter.description
        let question: Finding? = result.question.map {
            Finding(
                quarter: quarter, detector: Finding.question, sentence: $0.sentence { names[$0] })
        }
        let found: [Finding] = result.findings.map {
            Finding(
                quarter: quarter, detector: $0.detector.rawValue,
                sentence: $0.sentence(kilowatts: device.facts.kilowatts) { names[$0] })
        }
        return found + [question].compactMap(\.self)
    }

    /// 0 if no day counts.
    private static func wattHours(median kilowattHours: [Double]) -> UInt16 {
        let known: [Double] = kilowattHours.filter { !$0.isNaN }.sorted()
        guard !known.isEmpty else { return 0 }
        let median: Double = (known[known.count / 2] + known[(known.count - 1) / 2]) / 2
        return UInt16(min(median * 1_000, Double(UInt16.max)))
    }
}
