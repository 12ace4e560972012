import Gateway
import Ledger
import LedgerSchema
import Localization
import Primitives

extension PublicRoutes {
    /// A page of threads ends after this many documents.
    private static let documentsPerPage: Int = 5_000

    /// The public side of documents and sales. Agreed prices and contents are not on the chain.
    func addSales(to table: inout RouteTable) {
        table.list(DocumentRecord.self, "Documents without their contents, newest first.")
        table.item(DocumentRecord.self, "A document's author and readers.", called: "document")
        table.list(SaleRecord.self, "Sales through escrow, newest first.")
        table.item(SaleRecord.self, "A sale through escrow.", called: "sale")
        table.list(
            "/v1/threads", "The threads of the documents `ids`.", of: ThreadRecord.fields,
            taking: ["ids"]
        ) { asked in
            .lookup("threads", try asked.ids(.entry) ?? [], budget: Self.documentsPerPage) {
                let thread: ThreadRecord? = try await gateway.market?.thread(of: $0)
                return (thread, thread?.documents.count ?? 0)
            }
        }
        table.list(
            "/v1/reservations/{id}/deliveries",
            "The energy of one `owner`, net of withdrawals, by month.", of: EnergyAnswers.delivery,
            id: .entry, taking: ["owner"]
        ) { asked in
            let entry: LogIndex = try await reservation(asked).entry
            let owner: AccountID = try asked.value("owner", .account) ?? AccountID(0)
            return ListSource("deliveries", .ordinal, by: \.key, isDescending: true) {
                try await (gateway.market?.deliveries(to: entry, by: owner) ?? [:])
                    .sorted { $0.key > $1.key }
            }
        }
        table.read(
            "/v1/reservations/{id}/waiting",
            "The energy of its committed devices that is not issued.",
            as: ReservationWaiting.fields, id: .entry, taking: ["owner"]
        ) { asked in
            let entry: LogIndex = try await reservation(asked).entry
            return try await gateway.market?.waiting(for: entry, of: asked.value("owner", .account))
                ?? .init()
        }
        table.read(
            "/v1/registry-tasks",
            "The steps that are open at registries, or those of an `account`.",
            as: RegistryTask.list, taking: ["account"]
        ) { asked in
            let account: AccountID? = try asked.value("account", .account)
            return try await gateway.market?.registryTasks(of: account) ?? []
        }
        addMarket(to: &table)
        addSupply(to: &table)
        addRecalls(to: &table)
        addInspections(to: &table)
    }

    private func addMarket(to table: inout RouteTable) {
        table.read(
            "/v1/market", "Project pages and offers. Filters take several values, with commas.",
            as: MarketResults.fields, taking: Set(MarketQuery.names + ["limit"])
        ) { asked in
            var query: MarketQuery = try MarketQuery(parsing: asked.parameter)
            query.limit =
                try asked.value("limit", .within(RequestParameters.limits))
                ?? RequestParameters.defaultLimit
            return try await gateway.market?.search(query) ?? MarketResults()
        }
        table.item(
            "/v1/pages/{id}", "A project page.", as: MarketListing.fields, called: "page",
            by: .entry
        ) { try await gateway.market?.page($0) }
        table.read(
            "/v1/pages/{id}/photo",
            OpenAPI.Operation(
                summary: "A photo of a project page.", id: .entry, queries: ["file", "small"],
                answer: .bytes(type: "image/jpeg"))
        ) { asked in
            let isSmall: Bool = try asked.value("small", .flag) ?? false
            let hash: Digest = try asked.value("file", .hash) ?? .zero
            do {
                let photo: [UInt8] = try await asked.found("photo", by: .entry) {
                    try await gateway.documents?.photo(hash, of: $0, isSmall: isSmall)
                }
                // Caches must ask again, since it can be erased.
                return Answer(photo, type: "image/jpeg", .numbered)
            } catch is DocumentError {
                throw Problem.unknown("photo", hash.hex)
            }
        }
    }

    private func addSupply(to table: inout RouteTable) {
        table.read(
            "/v1/accounts/{id}/supply", "Its D-RECs that can go into escrow, by page and origin.",
            as: SupplyQuery.answer, id: .account,
            taking: Set(OriginFilter.names + ["page", "sale", "without", "irecs"])
        ) { asked in
            var query: SupplyQuery = SupplyQuery(
                of: try await account(asked).id, page: try asked.value("page", .entry),
                try OriginFilter(parsing: asked.parameter))
            query.sale = try asked.value("sale", .entry)
            if let text = asked.parameter("irecs") {
                guard let kind = SupplyQuery.IRECs(rawValue: text) else {
                    throw Problem.badParameter("irecs", wanted: "issued or possible")
                }
                query.irecs = kind
            }
            if let text = asked.parameter("without") {
                guard let devices = DeviceRanges(text) else {
                    throw Problem.badParameter("without", wanted: "devices, such as D5..9,D12")
                }
                query.without = devices
            }
            guard let market = gateway.market else { return [] }
            guard let ranges = try await market.supply(query) else {
                throw Problem.unknown("page or sale", "\(query.page ?? query.sale ?? LogIndex(0))")
            }
            return ranges
        }
    }
}
