import LedgerSchema

/// Optional parts of a network, which pages leave out until they are in use.
extension LedgerGateway {
    package func usesRegistries() async throws -> Bool {
        try await !programmes().isEmpty
    }

    package func usesEDM() async throws -> Bool {
        if try await hasAny(BalanceRecord.self) { return true }
        return try await hasAny(OfferRecord.self)
    }

    private func hasAny<Item: Listed>(_ type: Item.Type) async throws -> Bool {
        try await !list(ListQuery<Item>(), behind: nil, limit: 1).items.isEmpty
    }
}
