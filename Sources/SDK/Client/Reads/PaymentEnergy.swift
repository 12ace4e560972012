import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Derives energy from payments, by what the network expects of their devices (L19).
struct PaymentEnergy {
    private var parameters = ProtoParameters()
    private var yields: [String: ProtoYield] = [:]

    init(_ client: NodeClient) async throws {
        let changes = try await client.all(.parameters)
        if let known = changes.first(where: { $0.status == .inForce }) {
            parameters = known.parameters
        }
        for item in try await client.all(.yields()) where item.status == .inForce {
            var yield = ProtoYield()
            yield.kwhPerKwp = item.kilowattHoursPerKilowattPeak
            yield.monthFactorsPpm = item.monthFactorsPPM
            yields[item.country.description] = yield
        }
    }

    func derive(_ file: inout PaymentFile, _ recorded: inout RecordedReads) async throws {
        let now = recorded.client.clock.now
        let byDevice = Dictionary(grouping: file.payments, by: \.device)
        let paid = try await paidDevices(byDevice, &recorded)
        for (id, payments) in byDevice {
            guard let (device, reads) = paid[id], let first = payments.first else {
                // The importer refuses them as it does any row of an unknown device.
                for payment in payments { file.derive(.zero, from: payment) }
                continue
            }
            var revisions = [device]
            if device.effective > first.start {
                revisions = try await recorded.client.all(.revisions(of: device.id))
            }
            let known = Dictionary(reads.map { ($0.row.start, $0.row) }) { one, _ in one }
            for payment in payments {
                // The ledger judges a window by the revision at its start (L2).
                let revision = revisions.first { $0.effective <= payment.start } ?? device
                guard let details = revision.details else {
                    file.derive(.zero, from: payment)
                    continue
                }
                if details.source != .paymentEvent {
                    file.refuse(
                        payment,
                        Phrase(
                            "{device} measures what it generates: send its readings instead",
                            ["device": device.id.description]))
                } else if let row = known[payment.start], row.end == payment.end {
                    // It was derived by the yield and the parameters of its day.
                    file.derive(row.energy, from: payment)
                } else {
                    file.derive(
                        payment.end > now ? nil : energy(payment.start..<payment.end, details),
                        from: payment)
                }
            }
        }
    }

    /// The registered devices, each with its readings in the time that was paid for.
    private func paidDevices(
        _ payments: [ExternalID: [PaymentFile.Payment]], _ recorded: inout RecordedReads
    ) async throws -> [ExternalID: (V1.Device, [RecordedReads.Read])] {
        var periods: [ExternalID: DevicePeriod] = [:]
        try await recorded.resolve(payments.keys)
        for (id, payments) in payments {
            guard let device = try await recorded.device(id)?.id, let first = payments.first,
                let last = payments.last
            else { continue }
            periods[id] = DevicePeriod(device, from: first.start, to: max(first.start, last.end))
        }
        let devices = try await recorded.client.devices(periods.values.map(\.device))
        let reads = try await recorded.reads(touching: Array(periods.values))
        return periods.compactMapValues { period in
            devices[period.device].map { ($0, reads[period.device] ?? []) }
        }
    }

    /// The ledger spreads a window's energy over its days and gives the remainder to the last
    /// one. For a lantern and a long time that is more than a day's ceiling, so less is claimed.
    fileprivate func energy(
        _ period: Range<Timestamp>, _ details: ProtoDeviceDetails
    ) -> WattHours {
        let (start, end, day) = (
            period.lowerBound.rawValue, period.upperBound.rawValue, Timestamp.secondsPerDay
        )
        let yield = yields[details.country]
        let most = Expectation.derived(
            details, from: period.lowerBound, to: period.upperBound, yield, parameters)
        let lastDay = (end - 1) / day * day
        guard start < lastDay else { return WattHours(most) }
        let ceiling = Ceiling.period(
            capacity: Watts(details.capacityWatts), seconds: day,
            years: Ceiling.completedYears(
                from: Timestamp(details.commissioned), to: Timestamp(lastDay + day)),
            yieldMilli: Ceiling.dayYieldMilli(
                yield, month: CivilMonth(Timestamp(lastDay)).month, parameters: parameters),
            factorPpm: parameters.dayFactorPpm, parameters: parameters)
        // The next payment may have the rest of that day.
        let room = ceiling - ceiling * (lastDay + day - end) / day / 2
        let fitting = (most - min(most, 366)...most).last { energy in
            let (days, rest) = (lastDay - start).quotientAndRemainder(dividingBy: day)
            return energy - days * (energy * day / (end - start)) - energy * rest / (end - start)
                <= room
        }
        return WattHours(fitting ?? most)
    }
}

extension NodeClient {
    /// The parts of paid periods that a device may claim and has no reading for, with their energy.
    package func derivedWindows(in periods: [DeviceWindow]) async throws -> [DeviceWindow] {
        guard !periods.isEmpty else { return [] }
        let rule: PaymentEnergy = try await PaymentEnergy(self)
        let devices: [DeviceID: V1.Device] = try await devices(Array(Set(periods.map(\.device.id))))
        var (windows, revisions): ([DeviceWindow], [DeviceID: [V1.Device]]) = ([], [:])
        for (period, reads) in zip(periods, try await readings(overlapping: periods)) {
            guard let device = devices[period.device.id] else { continue }
            var open: RangeSet<Timestamp> = RangeSet(period.start..<period.end)
            for first in [device.commissioned, device.countsFrom] {
                open.remove(contentsOf: Timestamp(0)..<(first ?? Timestamp(0)))
            }
            for read in reads { open.remove(contentsOf: read.row.start..<read.row.end) }
            for part in open.ranges {
                if device.effective > part.lowerBound, revisions[device.id] == nil {
                    revisions[device.id] = try await all(.revisions(of: device.id))
                }
                let revision: V1.Device =
                    revisions[device.id]?.first { $0.effective <= part.lowerBound } ?? device
                guard let details = revision.details, details.source == .paymentEvent else {
                    continue
                }
                windows.append(
                    DeviceWindow(
                        period.device, start: part.lowerBound, end: part.upperBound,
                        wattHours: rule.energy(part, details).rawValue))
            }
        }
        return windows
    }
}
