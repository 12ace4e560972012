package import Wire

extension ProtoReserve {
    /// The terms as the network's rules take them. Rules below 7 need a frequency and count days
    /// in UTC.
    ///
    /// - Parameter isInDays: whether the period was given in dates rather than exact moments.
    package func fitted(toRulesOf client: NodeClient, isInDays: Bool) async throws -> ProtoReserve {
        var terms = self
        if try await client.rulesInForce() >= 7 {
            terms.localDays = isInDays
        } else if frequency == .unspecified {
            terms.frequency = .monthly
        }
        return terms
    }
}
