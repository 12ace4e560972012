/// Each account's stored totals, against its lots and the verdicts on them.
extension World {
    private struct AccountTotals: Decodable {
        let vintages: [[String: Int]]
    }

    func checkAccountTotals() throws {
        for (owner, lots) in Dictionary(grouping: seen.lots, by: \.owner) {
            var expected: [String: Int] = [:]
            let parts =
                seen.verdicts.map { ($0.range, $0.standing) }
                + seen.withdrawn.map { ($0, "withdrawn") }
            for lot in lots {
                for (range, standing) in parts where range.overlaps(lot.range) {
                    expected[Self.state(lot.status, standing) + "KilowattHours", default: 0] +=
                        range.units.clamped(to: lot.range.units).count
                }
            }
            let totals: AccountTotals = try get("/v1/accounts/\(owner)/totals")
            let stated = Dictionary(totals.vintages.joined().map { ($0, $1) }, uniquingKeysWith: +)
                .filter { $0.key.hasSuffix("KilowattHours") && $0.value > 0 }
            require(
                stated == expected, .truth, "an account's totals differ from its lots",
                "\(owner): \(stated), not \(expected)")
        }
    }

    private static func state(_ status: String, _ standing: String) -> String {
        switch (status, standing) {
        case (_, "withdrawn"): standing
        case ("retired", _): status
        case ("redeemed", "frozen"): "redeemedFrozen"
        case ("redeemed", "doubted"): "redeemedDoubted"
        case (_, "frozen"), (_, "doubted"): standing
        case ("registryLocked", _): "atRegistry"
        default: standing
        }
    }
}
