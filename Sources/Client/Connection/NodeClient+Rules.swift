import Primitives

extension NodeClient {
    /// The number of the ledger's rules that are in force; 0 on a network that never set it.
    package func rulesInForce() async throws -> UInt64 {
        try await all("/v1/parameters").first { $0.text("status") == "inForce" }?["parameters"]?
            .number("rules") ?? 0
    }
}
