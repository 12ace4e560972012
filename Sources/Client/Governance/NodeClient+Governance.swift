import Ledger
package import Primitives
package import Wire

/// The network's settings, as a node reports them.
extension NodeClient {
    /// When the network switched to these rules or later ones; nil if it has not.
    func start(ofRules rules: UInt64) async throws -> Timestamp? {
        try await all("/v1/parameters").filter {
            $0.text("status") != "pending" && $0["parameters"]?.number("rules") ?? 0 >= rules
        }.compactMap { $0.time("effective") }.min()
    }

    /// Each country's latest yield, even if it is still pending.
    package func latestYields() async throws -> [String: ProtoYield] {
        var yields: [String: ProtoYield] = [:]
        for item in try await all("/v1/yields") {
            var yield = ProtoYield()
            yield.kwhPerKwp = item.number("kilowattHoursPerKilowattPeak") ?? 0
            yield.monthFactorsPpm = (item["monthFactorsPPM"]?.array ?? []).compactMap(\.unsigned)
            yield.source = item.text("source")
            yields[item.text("country")] = yield
        }
        return yields
    }

    /// The latest policy that takes effect by a given time.
    package func policy(at time: Timestamp) async throws -> ProtoRoutePolicy {
        let found = try await policyChanges().first { ($0.time("effective") ?? .maximum) <= time }
        guard let found else { return try await genesis().routes?.policy ?? .initial }
        guard let policy = found["policy"].flatMap(ProtoRoutePolicy.init) else {
            throw ClientFailure.failed(
                "the node's policy is not in a format that this program knows")
        }
        return policy
    }

    /// Objects with `effective` and `policy`, the latest first. Nodes of 0.6.0 have them only in
    /// their log.
    package func policyChanges() async throws -> [CanonicalJSON] {
        if let items = try await allIfSupported("/v1/policies") { return items }
        return try await all("/v1/transactions?action=setRoutePolicy").map { entry in
            let event = entry["events"]?.array?.first { $0.text("name") == "routeChanged" }
            return [
                "effective": event?["effective"] ?? entry["time"] ?? .null,
                "policy": entry["action"]?["policy"] ?? .null,
            ]
        }.sorted { $0.text("effective") > $1.text("effective") }
    }

    /// A programme's latest terms; nil if there is no such programme.
    package func programme(_ number: UInt64) async throws -> CanonicalJSON? {
        try await all("/v1/programmes").first { $0.number("number") == number }
    }
}

extension ProtoRoutePolicy {
    fileprivate init?(_ json: CanonicalJSON) {
        guard let auditors = json.number("auditors"), let operators = json.number("operators"),
            let buyerFee = json.number("buyerFeePPM"), let sellerFee = json.number("sellerFeePPM"),
            let burn = json.number("burnPPM"), let floor = UInt64(millionth: json.text("floor")),
            let treasury = AccountID(argument: json.text("treasury"))
        else { return nil }
        self.init()
        (self.auditors, self.operators) = (UInt32(clamping: auditors), UInt32(clamping: operators))
        (buyerFeePpm, sellerFeePpm, burnPpm) = (buyerFee, sellerFee, burn)
        (self.floor, self.treasury) = (floor, treasury.rawValue)
        attestorBond = UInt64(millionth: json.text("attestorBond")) ?? 0
    }
}
