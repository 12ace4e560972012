import Foundation
import Primitives
import Wire

extension ReadIntake {
    /// A device's UTC year as the state had it before the submission.
    struct Year {
        /// Wh by month.
        let totals: [CivilMonth: UInt64]
        /// Wh.
        let limit: UInt64
    }
}

/// Seasonal month ceilings leave room for weather, so the year needs a ceiling of its own (L4).
extension BlockExecution {
    mutating func checkYears(
        _ parts: [ReadIntake.MonthPart], of device: ReadIntake.Device,
        _ revision: ReadIntake.Revision, intake: inout ReadIntake
    ) throws {
        guard hasRules7,
            let yield = Ceiling.seasonal(
                try countryYield(revision.details.country, intake: &intake), context.parameters)
        else { return }
        var added: [Int: UInt64] = [:]
        for part in parts { added[part.month.month.year, default: 0] += part.shares.reduce(0, +) }
        for (number, energy) in added.sorted(by: { $0.key < $1.key }) where energy > 0 {
            let year = try device.years[number] ?? load(year: number, parts, of: device, yield)
            device.years[number] = year
            var totals = year.totals
            for month in device.months where month.month.year == number {
                totals[month.month] = month.total
            }
            let total = totals.values.reduce(energy, +)
            guard total <= year.limit else {
                throw Refusal(
                    .aboveYearLimit, "watt_hours",
                    "\(total.thousandth) kWh in \(number), at most \(year.limit.thousandth) kWh.",
                    limit: year.limit, excess: total - year.limit)
            }
        }
    }

    private func load(
        year: Int, _ parts: [ReadIntake.MonthPart], of device: ReadIntake.Device,
        _ yield: ProtoYield
    ) throws -> ReadIntake.Year {
        let ordinal = parts.first { $0.month.month.year == year }?.month.month.ordinal ?? 0
        let months = (0..<12).map { CivilMonth(ordinal: ordinal - ordinal % 12 + $0) }
        var totals: [CivilMonth: UInt64] = [:]
        for month in months where month.start <= context.time {
            totals[month] = try state.message(
                ProtoDeviceMonthValue.self, for: .deviceMonth(device.id, month)
            )?.dayWattHours.reduce(0, +)
        }
        let (start, end) = (months[0].start, months[11].end)
        let commissioned = Timestamp(device.first.details.commissioned)
        let limit = Ceiling.period(
            capacity: try largestCapacity(of: device, from: start, to: end),
            seconds: end.rawValue - start.rawValue,
            years: Ceiling.completedYears(from: commissioned, to: end),
            yieldMilli: yield.kwhPerKwp * 1_000, factorPpm: context.parameters.monthFactorPpm,
            parameters: context.parameters)
        return ReadIntake.Year(totals: totals, limit: limit)
    }

    /// A device that shrinks must still have room for what it generated before.
    private func largestCapacity(
        of device: ReadIntake.Device, from start: Timestamp, to end: Timestamp
    ) throws -> Watts {
        guard device.first !== device.last else { return Watts(device.first.details.capacityWatts) }
        var largest: UInt64 = 0
        var before = end.rawValue
        while before > start.rawValue,
            let revision = try state.device(device.id, at: Timestamp(before - 1))
        {
            largest = max(largest, revision.value.details.capacityWatts)
            before = revision.effective
        }
        return Watts(largest)
    }
}
