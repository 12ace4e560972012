import Primitives
import Wire

extension ReadIntake {
    /// A device's UTC year as the state had it before the submission.
    struct Year {
        let number: Int
        let totals: MonthTotals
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
        guard let first = parts.first?.month.month.year, let last = parts.last?.month.month.year
        else { return }
        for number in first...last {
            var total: UInt64 = 0
            for part in parts where part.month.month.year == number {
                total += part.shares.reduce(0, +)
            }
            guard total > 0 else { continue }
            let year: ReadIntake.Year = try year(number, of: device, yield)
            var totals: MonthTotals = year.totals
            for month in device.months where month.month.year == number {
                totals[month.month.month - 1] = month.total
            }
            for index in totals.indices { total += totals[index] }
            guard total <= year.limit else {
                throw Refusal(
                    .aboveYearLimit, "watt_hours",
                    "\(total.thousandth) kWh in \(number), at most \(year.limit.thousandth) kWh.",
                    limit: year.limit, excess: total - year.limit)
            }
        }
    }

    private mutating func year(_ number: Int, of device: ReadIntake.Device, _ yield: ProtoYield)
        throws -> ReadIntake.Year
    {
        if let known = device.years.first(where: { $0.number == number }) { return known }
        let january: UInt32 = UInt32(12 * number)
        let totals: MonthTotals = try state.monthTotals(of: device.id, in: number)
        let start: Timestamp = CivilMonth(ordinal: january).start
        let end: Timestamp = CivilMonth(ordinal: january + 11).end
        let commissioned = Timestamp(device.first.details.commissioned)
        let capacity: Watts = try largestCapacity(of: device, from: start, to: end)
        let limit = ceilings.period(
            capacity: capacity,
            seconds: end.rawValue - start.rawValue,
            years: Ceiling.completedYears(from: commissioned, to: end),
            yieldMilli: yield.kwhPerKwp * 1_000, factorPpm: context.parameters.monthFactorPpm,
            parameters: context.parameters)
        let year: ReadIntake.Year = ReadIntake.Year(number: number, totals: totals, limit: limit)
        device.years.append(year)
        return year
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
