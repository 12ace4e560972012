import Foundation
import Ledger
import Primitives
import SwiftProtobuf
package import Wire

extension SampleNetwork {
    package static let inspectionSecret = [UInt8](repeating: 7, count: 32)

    /// All energy until 2030.
    package static func plan(draws: UInt32) -> ProtoInspectionPlan {
        var plan = ProtoInspectionPlan()
        plan.end = 1_893_456_000
        plan.draws = draws
        return plan
    }

    package static func draw(_ plan: ProtoInspectionPlan, note: UInt64, until deadline: UInt64)
        -> Action
    {
        var action = ProtoInspect()
        action.step = .draw
        action.commitment = Data(plan.commitment(secret: inspectionSecret).bytes)
        action.document = note
        action.deadline = deadline
        return .inspect(action)
    }

    package static func finding(
        _ outcome: ProtoVisitOutcome, of devices: [UInt64], in inspection: UInt64,
        supported: UInt64 = 0
    ) -> Action {
        var action = ProtoInspect()
        action.step = .findings
        action.inspection = inspection
        action.findings = devices.map { device in
            var finding = ProtoInspectionFinding()
            finding.device = device
            finding.outcome = outcome
            finding.supportedWattHours = supported
            return finding
        }
        return .inspect(action)
    }

    /// States that all draws hit one device, which has all the energy.
    package static func reveal(
        _ plan: ProtoInspectionPlan, of inspection: UInt64, device: UInt64 = 1, wattHours: UInt64,
        secret: [UInt8] = inspectionSecret
    ) -> Action {
        var drawn = ProtoSampledDevice()
        drawn.device = device
        drawn.draws = plan.draws
        drawn.wattHours = wattHours
        var action = ProtoInspect()
        action.step = .reveal
        action.inspection = inspection
        action.plan = plan
        action.secret = Data(secret)
        action.sample.frameWattHours = wattHours
        action.sample.devices = [drawn]
        return .inspect(action)
    }
}
