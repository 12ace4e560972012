import Foundation
package import Localization
import Primitives
package import Wire

/// How much of an inspection's energy is overstated, by its findings.
package struct InspectionBound: Equatable, Sendable {
    /// The chance that the true share exceeds the bound.
    private static let risk: Double = 0.05
    private static let million: Double = 1_000_000

    /// Parts per million.
    package let estimate: UInt64
    /// Parts per million, rounded up.
    package let atMost: UInt64

    package init(estimate: UInt64, atMost: UInt64) {
        self.estimate = estimate
        self.atMost = atMost
    }

    /// A device without a finding counts as wholly false, so that skipping a visit never helps.
    ///
    /// - Parameter otherDraws: the inspector's draws that share the risk with this one.
    package init(
        _ sample: ProtoInspectionSample, _ findings: [ProtoInspectionFinding],
        of plan: ProtoInspectionPlan = .init(), otherDraws: UInt64 = 0
    ) {
        let found: [UInt64: ProtoInspectionFinding] = Dictionary(
            findings.map { ($0.device, $0) }, uniquingKeysWith: { $1 })
        let draws: Double = sample.devices.reduce(0) { $0 + Double($1.draws) }
        let falseDraws: Double = sample.devices.reduce(0) { sum, device in
            sum + Double(device.draws) * Self.falseShare(of: device, found[device.device], plan)
        }
        let mean: Double = draws > 0 ? falseDraws / draws : 1
        estimate = UInt64((mean * Self.million).rounded())
        let bound: Double = Self.upperBound(
            mean: mean, draws: draws, risk: Self.risk / (Double(otherDraws) + 1))
        atMost = UInt64((bound * Self.million).rounded(.up))
    }

    private static func falseShare(
        of device: ProtoSampledDevice, _ found: ProtoInspectionFinding?, _ plan: ProtoInspectionPlan
    )
        -> Double
    {
        guard let found, [.confirmed, .smaller].contains(found.outcome) else { return 1 }
        guard found.outcome == .smaller else { return 0 }
        // All of the shortfall may lie in the frame. Under rules 9 the device's part is unknown.
        let inFrame: UInt64 = plan.ranges.isEmpty ? device.wattHours : device.frameWattHours
        let shortfall: UInt64 = device.wattHours - min(device.wattHours, found.supportedWattHours)
        return min(1, Double(shortfall) / Double(max(inFrame, 1)))
    }

    /// Hoeffding's bound, which is proven for any shares between 0 and 1.
    private static func upperBound(mean: Double, draws: Double, risk: Double) -> Double {
        guard mean < 1 else { return 1 }
        var low: Double = mean
        var high: Double = 1
        for _ in 0..<50 {
            let share: Double = (low + high) / 2
            let divergence: Double =
                (mean > 0 ? mean * log(mean / share) : 0)
                + (1 - mean) * log((1 - mean) / (1 - share))
            if draws * divergence <= log(1 / risk) { low = share } else { high = share }
        }
        return high
    }

    /// To a tenth, rounded up.
    package var atMostPercent: PhraseValue { .number(((atMost + 999) / 1_000).decimal(places: 1)) }

    package var estimatePercent: PhraseValue {
        .number(((estimate + 500) / 1_000).decimal(places: 1))
    }

    package func sentence(frameWattHours: UInt64) -> Phrase {
        let share: Double = Double(atMost) / Self.million
        return Phrase(
            """
            An estimated {estimate} % of this energy is overstated, and at most {bound} % \
            ({amount} kWh), at 95 % confidence, if the inspectors missed nothing.
            """,
            [
                "estimate": estimatePercent, "bound": atMostPercent,
                "amount": UInt64((share * Double(frameWattHours) / 1_000).rounded(.up)),
            ])
    }
}
