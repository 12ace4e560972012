package import LedgerSchema
package import Primitives

/// Sample totals with every kind of member.
extension ListedGateway {
    package func totals(_ query: TotalsQuery) async throws -> AccountTotals {
        var totals = AccountTotals(year: 2021)
        let day = Timestamp(1_639_958_400)
        totals.devices = DeviceCounts([.silent: 2], lastReadingDay: day)
        totals.months = [
            GenerationMonth(CivilMonth(day), wattHours: 10_400, expectedWattHours: 11_000)
        ]
        totals.vintages = [VintageTotals(2021, issuedWattHours: 10_400, held: [.available: 8])]
        totals.work = [.heldReviews: 1]
        return totals
    }

    package func clients(
        _ query: TotalsQuery, after last: AccountID?
    ) async throws -> ListPage<ClientRecord, AccountID> {
        let totals = try await totals(query)
        let items = listedAccounts.map { ClientRecord(account: $0, roles: 2, totals: totals) }
        return ListPage(items: items, next: nil)
    }

    package func fleet(_ query: FleetQuery) async throws -> FleetPage {
        let items = listedDevices.map {
            FleetPage.Item(device: $0, activity: .withoutReadings, lastReading: nil)
        }
        return FleetPage(total: UInt64(items.count), items: items)
    }
}
