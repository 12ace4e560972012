import Gateway
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// Things by any id, and accounts by their names.
    func addSearch(to table: inout RouteTable) {
        table.read(
            "/v1/search",
            OpenAPI.Operation(
                summary: "Look up an identifier.", queries: ["q"], answer: .json(.ref("Found")),
                further: ["404": .problem])
        ) { asked in
            let text = asked.parameter("q") ?? ""
            if GranuleRecord.number(in: text) != nil {
                guard let eac = try await gateway.eac(withGranule: text) else {
                    throw await gateway.missing("granular certificate", text, at: .nowhere)
                }
                let found = ("granule", text.uppercased(), "/v1/eacs/\(eac.shortName)")
                return Answer(CanonicalJSON(found, as: ChainAnswers.found), .head)
            }
            guard let identifier = gateway.network.identifier(text) else {
                throw Problem.badParameter("q", wanted: "an id: A17, DREC101-2021-42, a hash …")
            }
            guard let found = try await find(identifier) else {
                throw await gateway.missing("thing", text, at: PlaceInHistory(identifier))
            }
            return Answer(CanonicalJSON(found, as: ChainAnswers.found), .head)
        }
        table.read(
            "/v1/names",
            "Up to 20 accounts whose names match the given word prefixes.",
            as: ChainAnswers.names, taking: ["q"]
        ) { asked in
            try await gateway.named(asked.parameter("q") ?? "", limit: 20)
        }
    }

    private func find(_ identifier: Identifier) async throws -> ChainAnswers.Found? {
        switch identifier {
        case .account(let id):
            try await gateway.account(id).map { _ in ("account", "\(id)", "/v1/accounts/\(id)") }
        case .device(let id):
            try await gateway.device(id).map { _ in ("device", "\(id)", "/v1/devices/\(id)") }
        case .project(let id):
            try await gateway.project(id).map { _ in ("project", "\(id)", "/v1/projects/\(id)") }
        case .drecs(let range):
            try await gateway.lots(holding: range).map { _ in
                ("drecs", "\(range)", "/v1/drecs/\(range)")
            }
        case .logEntry(let index):
            try await gateway.transaction(at: index).map { _ in
                ("entry", "\(index)", "/v1/entries/\(index.rawValue)")
            }
        case .block(let height):
            try await gateway.block(height).map { _ in
                ("block", "\(height)", "/v1/blocks/\(height)")
            }
        case .digest(let digest): try await find(digest)
        }
    }

    /// 64 digits may be a transaction, a block, a key, a claim id, or the hash of a device's
    /// external id.
    private func find(_ digest: Digest) async throws -> ChainAnswers.Found? {
        let hex = digest.hex
        let isPending = await gateway.isPending(digest)
        if try await gateway.transaction(digest) != nil || isPending {
            return ("transaction", hex, "/v1/transactions/\(hex)")
        }
        if try await gateway.block(hash: digest) != nil {
            return ("block", hex, "/v1/blocks/\(hex)")
        }
        if let key = PublicKey(hex: hex), try await gateway.key(key) != nil {
            return ("key", hex, "/v1/keys/\(hex)")
        }
        if case let device?? = try await gateway.devices(externalIDs: [digest]).first {
            return ("device", "\(device.id)", "/v1/devices/\(device.id)")
        }
        return try await gateway.reading(claim: digest).map { reading in
            ("claim", hex, "/v1/entries/\(reading.entry.rawValue)/reads")
        }
    }
}
