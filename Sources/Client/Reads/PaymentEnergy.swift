import Catalogue
import Intake
import Ledger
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
        let now = SystemClock.now
        for (id, payments) in Dictionary(grouping: file.payments, by: \.device) {
            guard let device = try await recorded.device(id),
                let first = payments.first, let last = payments.last
            else {
                // The importer refuses them as it does any row of an unknown device.
                for payment in payments { file.derive(.zero, from: payment) }
                continue
            }
            var revisions = [device]
            if device.effective > first.start {
                revisions = try await recorded.client.all(.revisions(of: device.id))
            }
            let reads = try await RecordedNear.reads(
                of: device.id, between: first.start, and: last.end, recorded.client)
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
                    file.derive(payment.end > now ? nil : energy(payment, details), from: payment)
                }
            }
        }
    }

    /// The ledger spreads a window's energy over its days and gives the remainder to the last
    /// one. For a lantern and a long time that is more than a day's ceiling, so less is claimed.
    private func energy(
        _ payment: PaymentFile.Payment, _ details: ProtoDeviceDetails
    ) -> WattHours {
        let (start, end, day) = (
            payment.start.rawValue, payment.end.rawValue, Timestamp.secondsPerDay
        )
        let yield = yields[details.country]
        let most = Expectation.derived(
            details, from: payment.start, to: payment.end, yield, parameters)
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
