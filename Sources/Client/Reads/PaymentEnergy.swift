import Intake
import Ledger
import Primitives
import Wire

/// Derives energy from payments, by what the network expects of their devices (L19).
struct PaymentEnergy {
    private var parameters = ProtoParameters()
    private var yields: [String: ProtoYield] = [:]

    init(_ client: NodeClient) async throws {
        let known = try await client.all("/v1/parameters")
            .first { $0.text("status") == "inForce" }?["parameters"]
        parameters.scalerPpm = known?.number("scalerPPM") ?? 0
        parameters.dayFactorPpm = known?.number("dayFactorPPM") ?? 0
        parameters.degradationPpb = known?.number("degradationPPB") ?? 0
        parameters.defaultYieldKwhPerKwp =
            known?.number("defaultYieldKilowattHoursPerKilowattPeak") ?? 0
        for item in try await client.all("/v1/yields") where item.text("status") == "inForce" {
            var yield = ProtoYield()
            yield.kwhPerKwp = item.number("kilowattHoursPerKilowattPeak") ?? 0
            yield.monthFactorsPpm = (item["monthFactorsPPM"]?.array ?? []).compactMap(\.unsigned)
            yields[item.text("country")] = yield
        }
    }

    func derive(_ file: inout PaymentFile, _ recorded: inout RecordedReads) async throws {
        let now = SystemClock.now
        for payment in file.payments {
            guard let device = try await recorded.device(payment.device),
                let details = ProtoDeviceDetails(device.json)
            else {
                // The importer refuses it as it does any row of an unknown device.
                file.derive(.zero, from: payment)
                continue
            }
            if details.source != .paymentEvent {
                file.refuse(
                    payment, "\(device.id) measures what it generates: send its readings instead")
            } else if payment.end > now {
                file.derive(nil, from: payment)
            } else {
                file.derive(
                    try await energy(payment, device.id, details, recorded.client), from: payment)
            }
        }
    }

    /// The ledger spreads a window's energy over its days and gives the remainder to the last
    /// one. For a lantern and a long time that is more than a day's ceiling, so less is claimed.
    private func energy(
        _ payment: PaymentFile.Payment, _ device: DeviceID, _ details: ProtoDeviceDetails,
        _ client: NodeClient
    ) async throws -> WattHours {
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
            yieldMilli: Ceiling.yieldMilli(
                yield, month: CivilMonth(Timestamp(lastDay)).month, parameters: parameters),
            factorPpm: parameters.dayFactorPpm, parameters: parameters)
        // The next payment may have the rest of that day.
        let room = ceiling - ceiling * (lastDay + day - end) / day / 2
        let fitting = (most - min(most, 366)...most).last { energy in
            let (days, rest) = (lastDay - start).quotientAndRemainder(dividingBy: day)
            return energy - days * (energy * day / (end - start)) - energy * rest / (end - start)
                <= room
        }
        guard let fitting, fitting < most else { return WattHours(most) }
        // What the ledger has taken in full is no other read when it is sent again.
        let known = try await RecordedNear.reads(
            of: device, between: payment.start, and: payment.end, client)
        let isWhole = known.contains {
            $0.row.start == payment.start && $0.row.energy == WattHours(most)
        }
        return WattHours(isWhole ? most : fitting)
    }
}
