import Client
import FormData
import LedgerSchema
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// An account's certificates: exact totals, and one page of its lots.
struct CertificatesModel: Sendable {
    let holder: V1.Account
    let totals: AccountTotals
    let lots: PagedList<V1.Lot>
    let projects: [PoolID: V1.Project]

    init(_ trading: Trading, _ values: FormValues) async throws {
        let client = trading.client
        let account = trading.account
        let location = ListLocation(
            path: .certificates, values: values, filters: ["vintage", "kind", "offTaker"])
        holder = try await client.get(.account(account))
        totals = try await client.totals(TotalsQuery(account))
        lots = try await location.page(
            of: .lots(
                owner: account, status: .active, vintage: location.year("vintage"),
                deviceKind: ProtoDeviceKind(word: values["kind"]),
                offTaker: ProtoOffTaker(word: values["offTaker"])),
            client)
        projects = try await client.projects(lots.items.map(\.range.series.project))
    }

    /// The vintages with available certificates, latest first.
    var available: [VintageTotals] { totals.vintages.filter { $0[.available] > 0 }.reversed() }

    /// The likeliest year of a claim: the vintage with the most available certificates.
    var suggestedYear: UInt32? {
        available.max { ($0[.available], $0.vintage) < ($1[.available], $1.vintage) }?.vintage
    }
}
