import Foundation
import Gateway
import Ledger
import LedgerSchema
import ListedGateway
import Primitives
import Wire

extension MemoryGateway {
    var listedAccounts: [AccountRecord] { accounts }
    var listedDevices: [DeviceRecord] { devices }
    var listedProjects: [PoolRecord] { projects }
    var listedLots: [LotRecord] { lotRecords }
    var listedRedemptions: [RedemptionRecord] { redemptionRecords }
    var listedRetirements: [RetirementRecord] { retirements }

    func statistics() async throws -> NetworkStatistics {
        var statistics = NetworkStatistics()
        statistics.accountsByKind = [(.initiative, 1), (.developer, 1), (.buyer, 2)]
        statistics.devicesByKind = [(.miniGrid, 1), (.rooftop, 2)]
        guard let india = CountryCode("IND") else { return statistics }
        statistics.devicesByCountry = [(india, 3)]
        var month = NetworkStatistics.Month(CivilMonth(MemoryGateway.start))
        month.issued = WattHours(250_400)
        month.redeemed = 100
        month.retired = 20
        statistics.months = months ?? [month]
        let first = MemoryGateway.start
        statistics.days = [(0, 100_400), (1, 150_000)].map { day, energy in
            NetworkStatistics.Day(
                CivilDay(Timestamp(first.rawValue + day * Timestamp.secondsPerDay)),
                WattHours(energy))
        }
        var sum = NetworkStatistics.Country(india)
        sum.issued = WattHours(250_400)
        sum.byStatus.active = 130
        sum.byStatus.redeemed = 100
        sum.byStatus.retired = 20
        statistics.countries = countries ?? [sum]
        return statistics
    }
}
