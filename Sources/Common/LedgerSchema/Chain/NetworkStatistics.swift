package import Primitives
package import Wire

/// The network's numbers by kind, country and month, as they are kept with each block.
package struct NetworkStatistics: Sendable {
    /// How many accounts there are of a kind.
    package var accountsByKind: [(kind: ProtoAccountKind, count: UInt64)] = []
    /// By the last revision of each device, also of those that are closed.
    package var devicesByKind: [(kind: ProtoDeviceKind, count: UInt64)] = []
    package var devicesByCountry: [(country: CountryCode, count: UInt64)] = []
    /// Ascending; months in which nothing happened are left out.
    package var months: [Month] = []
    /// Ascending; days of which no energy is known are left out.
    package var days: [Day] = []
    /// Wh that were issued before the history that the node holds: it does not know when.
    package var issuedBefore = WattHours.zero
    /// Ascending by code; of projects that have energy.
    package var countries: [Country] = []

    package init() {}

    /// What all devices generated on a day (UTC), as their reads say it.
    package struct Day: Equatable, Sendable {
        package let day: CivilDay
        package let energy: WattHours

        package init(_ day: CivilDay, _ energy: WattHours) {
            self.day = day
            self.energy = energy
        }
    }

    /// What was issued, redeemed and retired in a month (UTC) of block time.
    package struct Month: Equatable, Sendable {
        package let month: CivilMonth
        package var issued = WattHours.zero
        /// kWh.
        package var redeemed: UInt64 = 0
        package var retired: UInt64 = 0
        /// The part of `retired` that was retired as a correction.
        package var withdrawn: UInt64 = 0

        package init(_ month: CivilMonth) { self.month = month }
    }

    /// What was issued in a country, and what has become of it, in kWh.
    package struct Country: Equatable, Sendable {
        package let country: CountryCode
        package var issued = WattHours.zero
        package var byStatus = ProtoSeriesValue()
        package var faults = FaultTotals()

        package init(_ country: CountryCode) { self.country = country }

        package var energy: EnergyTotals {
            EnergyTotals(issuedWattHours: issued.rawValue, byStatus: byStatus, faults: faults)
        }
    }
}

extension NetworkStatistics.Month: Described {
    package static let fields = Fields<NetworkStatistics.Month>("StatisticsMonth") {
        Field("month", "Month", .month) { $0.month }
        Field("issuedWattHours", "Issued", .wattHours) { $0.issued.rawValue }
        Field("redeemedKilowattHours", "Redeemed", .kilowattHours) { $0.redeemed }
        Field("retiredKilowattHours", "Written off", .kilowattHours) { $0.retired }
        Field("withdrawnKilowattHours", "Withdrawn", .kilowattHours) { $0.withdrawn }
    }
}

extension NetworkStatistics.Country: Described {
    package static let fields = Fields<NetworkStatistics.Country>("StatisticsCountry") {
        Field("country", "Country", .country) { $0.country.description }
        Field("issuedWattHours", "Issued", .wattHours) { $0.issued.rawValue }
        SeriesRecord.statuses.of { (country: Self) in country.byStatus }
        EnergyTotals.fields.of { (country: Self) in country.energy }
    }
}
