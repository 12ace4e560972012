import Gateway

/// The routes that anyone may read: everything that is on the chain under `/v1`, the log for tools
/// under `/log`.
///
/// Nothing here can write: routes are added with `GET` only.
struct PublicRoutes: Sendable {
    let gateway: any LedgerGateway
    let events: EventFeed

    func add(to table: inout RouteTable) {
        table.read("/v1/status", "The node and its head.", as: ChainAnswers.status) { _ in
            (try await gateway.status(), gateway.network)
        }
        table.tag = .chain
        addChain(to: &table)
        addSearch(to: &table)
        addStatistics(to: &table)
        addEvents(to: &table)
        table.tag = .ledger
        addAccounts(to: &table)
        addTotals(to: &table)
        addDevices(to: &table)
        addDRECs(to: &table)
        addReservations(to: &table)
        addVerification(to: &table)
        addSelection(to: &table)
        addSales(to: &table)
        addProofs(to: &table)
        addLookups(to: &table)
        table.tag = .governance
        addGovernance(to: &table)
        addAuthorities(to: &table)
        table.tag = .log
        addLog(to: &table)
    }
}
