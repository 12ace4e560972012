import Gateway
import LedgerSchema
import Primitives
import Wire

/// An account's totals, its clients, and the devices of all of them.
extension PublicRoutes {
    func addTotals(to table: inout RouteTable) {
        table.read(
            "/v1/accounts/{id}/totals", "Its devices, generation, holdings and open work, summed.",
            as: AccountTotals.fields, id: .account, taking: ["withClients", "year", "silentDays"]
        ) { try await gateway.totals(scope($0)) }
        table.read(
            "/v1/accounts/{id}/clients",
            "The accounts that it registered or may act for, each with its totals.",
            as: ClientRecord.pageFields, id: .account, taking: ["year", "silentDays", "cursor"]
        ) { try await gateway.clients(scope($0), after: $0.value("cursor", .account)) }
        table.read(
            "/v1/accounts/{id}/fleet", "Its devices with their last readings, sorted and counted.",
            as: FleetPage.fields, id: .account,
            taking: [
                "withClients", "silentDays", "country", "kind", "activity", "device",
                "externalIdHashes", "sort", "descending", "offset", "count",
            ]
        ) { try await gateway.fleet(fleetQuery($0)) }
    }

    private func scope(_ request: RequestParameters) async throws -> TotalsQuery {
        var query = TotalsQuery(try await account(request).id)
        query.withClients = try request.value("withClients", .flag) ?? false
        query.year = try request.value("year", .within(1_970...9_999)).map { UInt32($0) }
        if let days = try request.value("silentDays", .within(1...366)) {
            query.silentDays = UInt64(days)
        }
        return query
    }

    private func fleetQuery(_ request: RequestParameters) async throws -> FleetQuery {
        var query = FleetQuery(try await scope(request))
        query.country = try country(request)
        query.kind = try request.value("kind", .choice)
        query.activity = try request.value("activity", .word)
        query.device = try request.value("device", .device)
        query.externalIDHashes = try request.value(
            "externalIdHashes", "1 to \(FleetQuery.hashLimit) hashes, separated by commas"
        ) { text in
            let parts = text.split(separator: ",", omittingEmptySubsequences: false)
            let hashes = parts.compactMap { Digest(hex: String($0)) }
            return hashes.count == parts.count && parts.count <= FleetQuery.hashLimit ? hashes : nil
        }
        query.order = try request.value("sort", .word) ?? query.order
        query.isDescending = try request.value("descending", .flag) ?? false
        query.offset = try request.value("offset", .within(0...Int(Int32.max))) ?? 0
        query.count = try request.value("count", .within(FleetQuery.counts)) ?? query.count
        return query
    }
}
