import Intake
import LedgerSchema
import Primitives
import Synchronization
import Testing

@testable import Client

@Suite struct NameSearchTests {
    private static let owner = AccountID(2)
    private static let secret = NameSecret(seed: .zero, owner: owner)

    /// A client of a node whose owner has this many devices of each kind.
    private func client(
        _ counts: @escaping @Sendable () -> (hidden: Int64, plain: Int64),
        more: [String: CanonicalJSON] = [:]
    ) -> NodeClient {
        var client = ScriptedNode { _, _ in
            let (hidden, plain) = counts()
            let secret: CanonicalJSON = [
                "secret": .string(Self.secret.value.hex), "suffix": .string(Self.secret.suffix.hex),
                "devices": .integer(hidden),
            ]
            let item: [String: CanonicalJSON] = [
                "account": .unsigned(2), "plainDevices": .integer(plain), "secrets": [secret],
            ]
            return (200, ["items": [.object(item.merging(more) { $1 })]])
        }.client
        client.nameAccess = NameAccess(portalPass: "pass")
        return client
    }

    private func hash(_ name: String, isHidden: Bool) throws -> Digest {
        try DeviceNaming(plainOf: Self.owner)
            .hash(of: #require(ExternalID(name)), with: isHidden ? Self.secret : nil)
    }

    private func search(_ names: [String], _ ledger: [Digest: AccountID], _ client: NodeClient)
        async throws -> (found: [String], lookUps: Int, isCertain: Bool)
    {
        var lookUps = 0
        let ids = names.compactMap { ExternalID($0) }
        var search = NameSearch<AccountID>([Self.owner: ids], owner: \.self) { hashes in
            lookUps += hashes.count
            return hashes.map { ledger[$0] }
        }
        try await search.run(client)
        return (search.found.keys.map(\.text).sorted(), lookUps, search.obstacles.isEmpty)
    }

    @Test(arguments: [true, false])
    func `an owner with one kind of hash costs one look-up for each name`(isHidden: Bool)
        async throws
    {
        let ledger = [try hash("a", isHidden: isHidden): Self.owner]
        let result = try await search(["a", "new"], ledger, client { isHidden ? (1, 0) : (0, 1) })
        #expect(result == (["a"], 2, true))
    }

    @Test func `the rarer kind is tried only for the names that are left`() async throws {
        let ledger = [
            try hash("a", isHidden: false): Self.owner, try hash("b", isHidden: false): Self.owner,
            try hash("c", isHidden: true): Self.owner,
        ]
        let result = try await search(["a", "b", "c"], ledger, client { (1, 2) })
        #expect(result == (["a", "b", "c"], 4, true))
    }

    @Test func `a kind that the owner got after the last search is found`() async throws {
        let plain = Mutex<Int64>(0)
        let client = client { (1, plain.withLock { $0 }) }
        _ = try await search(["a"], [:], client)
        plain.withLock { $0 = 1 }
        let ledger = [try hash("a", isHidden: false): Self.owner]
        #expect(try await search(["a"], ledger, client).found == ["a"])
    }

    @Test func `a stranger's device with the same hash is not the owner's`() async throws {
        let ledger = [try hash("a", isHidden: false): AccountID(9)]
        #expect(try await search(["a"], ledger, client { (0, 1) }).found.isEmpty)
    }

    @Test func `no name is free while the node lacks a secret`() async throws {
        let client = client({ (0, 0) }, more: ["unknownSecretDevice": .unsigned(5)])
        #expect(try await !search(["a"], [:], client).isCertain)
        let naming = try await client.naming(of: Self.owner)
        let name = try #require(ExternalID("a"))
        #expect(throws: ClientFailure.self) { try naming.newHash(of: name) }
    }
}
