import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The reservations behind a purchase of future energy.
extension Sales {
    func reservation(for purchase: Purchase) async throws -> ReservationPreview {
        guard let period = purchase.period, let line = purchase.terms.lines.first else {
            throw InvalidRequest([.firstDay: Phrase("Please fill this in.")])
        }
        var request: ReservationRequest = .init(.matching(criteria(of: purchase)), period: period)
        if line.hasIRECs, let devices = line.devices {
            request = .init(.listed(devices), period: period)
        }
        request.kilowattHours = line.kilowattHours
        let preview: ReservationPreview = try await Trading(account, client).preview(request)
        if let expected = preview.expectedKilowattHours, expected < line.kilowattHours {
            throw Self.shortage(expected)
        }
        return preview
    }

    /// One purchase for each facility and year, since a MWh becomes an I-REC only within those. The
    /// whole MWh are shared by the expected energy.
    func byFacilityAndYear(_ purchase: Purchase, in period: Period) async throws -> [Purchase] {
        try ReservationRequest(.matching(criteria(of: purchase)), period: period).problems(at: now)
            .check()
        var parts: [(purchase: Purchase, megawattHours: UInt64)] = []
        for year in period.firstDay.year...period.lastDay.year {
            let january: UInt32 = UInt32(year) * 12
            let part: Period = .init(
                start: max(period.start, CivilMonth(ordinal: january).start),
                end: min(period.end, CivilMonth(ordinal: january + 12).start))
            parts += try await facilities(of: purchase, in: part)
        }
        let wanted: UInt64 = purchase.terms.kilowattHours / WattHours.drecsPerEAC
        parts = Array(
            parts.sorted { $0.megawattHours > $1.megawattHours }.prefix(SaleTerms.lineLimit))
        let expected: UInt64 = parts.reduce(0) { $0 + $1.megawattHours }
        guard expected >= wanted else { throw Self.shortage(expected * WattHours.drecsPerEAC) }
        let shares: [UInt64] = ProportionalShares.divide(
            wanted, among: parts.map { .init(replaced: 0, owed: $0.megawattHours) })
        return zip(parts, shares).filter { $1 > 0 }.map { part, share in
            var purchase: Purchase = part.purchase
            purchase.terms = purchase.terms.with(kilowattHours: [share * WattHours.drecsPerEAC])
            return purchase
        }
    }

    private func facilities(of purchase: Purchase, in period: Period) async throws -> [(
        purchase: Purchase, megawattHours: UInt64
    )] {
        let preview: ReservationPreview = try await Trading(account, client).preview(
            ReservationRequest(.matching(criteria(of: purchase)), period: period))
        let devices: [V1.Device] = Array(try await client.devices(preview.devices.devices).values)
        let watts: UInt64 = max(1, devices.reduce(0) { $0 + $1.capacityWatts })
        var tied: [PoolID: [V1.Device]] = [:]
        for device in devices {
            guard let tie = device.facilities?.last, tie.from <= max(period.start, now),
                let pool = tie.pool
            else { continue }
            tied[pool, default: []].append(device)
        }
        return tied.sorted { $0.key < $1.key }.map { _, own in
            var part: Purchase = .init(
                seller: purchase.seller, terms: purchase.terms, period: period)
            part.terms.lines[0].devices = DeviceRanges(own.map(\.id))
            let share: UInt128 =
                UInt128(preview.expectedKilowattHours ?? 0)
                * UInt128(own.reduce(0) { $0 + $1.capacityWatts })
            return (part, UInt64(share / UInt128(watts)) / WattHours.drecsPerEAC)
        }
    }

    private func criteria(of purchase: Purchase) -> DeviceCriteria {
        var criteria: DeviceCriteria = .init()
        criteria.owner = purchase.terms.lines[0].isBundle ? nil : purchase.seller
        criteria.page = purchase.terms.lines[0].page
        criteria.origins = purchase.terms.lines[0].origin
        // A reservation takes devices, and their energy gets its grade when it is issued.
        criteria.origins.minGrade = nil
        return criteria
    }

    private static func shortage(_ expected: UInt64) -> InvalidRequest {
        InvalidRequest([
            .kilowattHours: Phrase(
                """
                Only about {amount} kWh are still expected in this period. Energy that is \
                already issued can be bought now instead.
                """, ["amount": expected])
        ])
    }
}
