import Client
import FormData
import LedgerSchema
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The certificates that await a registrar: unanswered requests, and spent ones to retire.
struct RegistrarModel: Sendable {
    let programmes: [V1.Programme]
    let pending: PagedList<V1.Certificate>
    /// Exact counts, also of the other pages.
    let work: [OpenWork: UInt64]
    let projects: [PoolID: V1.Project]
    let owners: AccountNames

    /// Nil if the account is not a registrar.
    init?(_ trading: Trading, _ values: FormValues) async throws {
        let client = trading.client
        programmes = try await RegistrarModel.programmes(of: trading)
        guard !programmes.isEmpty else { return nil }
        let chosen = UInt64(decimal: values["programme"])
        let location = ListLocation(
            path: .registry, values: values, filters: ["programme"], sortingRequests: 3)
        pending = try await location.page(
            of: .certificates(awaiting: trading.account), client, requests: 3,
            where: chosen.map { number in { $0.programme == number } })
        work = try await client.totals(TotalsQuery(trading.account)).work
        projects = try await client.projects(pending.items.map(\.range.series.project))
        owners = try await client.names(of: projects.values.map(\.owner))
    }

    static func programmes(of registrar: Trading) async throws -> [V1.Programme] {
        try await registrar.client.all(.programmes).filter {
            $0.registrars.contains(registrar.account)
        }
    }
}
