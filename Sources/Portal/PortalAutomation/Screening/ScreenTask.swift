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
        let devices: StoredFleet = try fleet.finish()
        let points: [IrradiancePoint] = IrradiancePoint.all(try await store.irradiance())
        var screening: Screening = try .init(devices, irradiance: points)
        var screened: [DeviceID] = []
        var batch: [(device: DeviceID, owner: AccountID, report: ScreenReport)] = []
        while let quarters = try screening.nextDevice() {
            guard let index = quarters.first?.device,
                let report = try ScreenReport(quarters, among: devices, names: fleet.names)
            else { continue }
            screened.append(fleet.ids[index])
            batch.append((fleet.ids[index], AccountID(UInt64(devices.facts[index].owner)), report))
            guard batch.count == Self.devicesPerTransaction else { continue }
            try await store.save(batch)
            batch.removeAll()
        }
        try await store.save(batch)
        try await store.forgetScreenReports(except: screened)
        return NoOutput()
    }
}

extension ScreenReport {
    private static let kilometresPerDegree: Double = 111.2

    /// - Parameter quarters: the results of one device, oldest first.
    fileprivate init?(_ quarters: [QuarterResult], among devices: StoredFleet, names: [String])
        throws
    {
        // The latest quarter that a reviewer has a reason to look at, or else that says the most.
        let shown: QuarterResult? =
            quarters.last { !$0.findings.isEmpty } ?? quarters.last { $0.question != nil }
            ?? quarters.last(where: \.hasEnoughDays) ?? quarters.last
        guard let shown else { return nil }
        let facts: ScreenedDevice.Facts = devices.facts[shown.device]
        let days: Range<Int> = shown.quarter.days
        self.init(start: Timestamp(UInt64(days.lowerBound) * Timestamp.secondsPerDay))
        followsWeather = shown.verdict == .followsWeather
        findings = quarters.flatMap { Self.findings(of: $0, facts, names) }
        guard !findings.isEmpty || !shown.neighbours.isEmpty else { return }
        let daily: DailySeries = try devices.daily(of: shown.device, over: days)
        let others: [DailySeries] = try shown.neighbours.map {
            try devices.daily(of: $0, over: days)
        }
        own = days.map { Self.wattHours(median: [daily[$0]]) }
        around = days.map { day in Self.wattHours(median: others.map { $0[day] }) }
        let here: Position = facts.position
        neighbours = shown.neighbours.map { devices.facts[$0].position }.map { there in
            let east: Double =
                remainder(there.longitude - here.longitude, 360) * cos(here.latitude * .pi / 180)
            return Neighbour(
                east: Int((east * Self.kilometresPerDegree).rounded()),
                north: Int(((there.latitude - here.latitude) * Self.kilometresPerDegree).rounded()))
        }
    }

    private static func findings(
        of result: QuarterResult, _ facts: ScreenedDevice.Facts, _ names: [String]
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
                sentence: $0.sentence(kilowatts: facts.kilowatts) { names[$0] })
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
