import Client
import Foundation
import GRDB
import Ledger
import Localization
import Primitives
import Testing
import Wire

@testable import PortalCore
@testable import PortalSamples

@Suite("Sessions and key holders")
final class AuthenticatorTests {
    private typealias Sample = AccessSamples
    private let folder = NSTemporaryDirectory() + "drec-portal-\(UUID().uuidString)"
    private var path: String { folder + "/portal.sqlite" }

    init() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    @Test func `a session takes at most three requests, and remembers the language`() async throws {
        let key = try Sample.key(1)
        let node = CannedNode { path, _ in
            switch path {
            case "/v1/accounts":
                """
                {"items":[{"id":"A2","channel":"web","country":"KEN","delegates":[],"keys":[],
                "kind":"developer","legalName":"Lake Farm","status":"active"},
                {"id":"A4","channel":"web","country":"KEN","delegates":[],"keys":[],
                "kind":"aggregator","legalName":"Hill Energy","status":"active"}]}
                """
            case "/v1/keys": #"{"items":[]}"#
            case "/v1/accounts/A2/delegations":
                #"{"items":[{"delegate":"A4","roles":["devices","metering"],"validFromEntry":1}]}"#
            default:
                """
                {"account":"A4","highestNonce":0,"publicKey":"\(key)",
                "roles":["metering","trading"],"validFromEntry":1}
                """
            }
        }
        let authenticator = Authenticator(
            try PortalContext(folder: folder, client: NodeClient(transport: node)))
        let store = authenticator.store
        let sponsor = Signer(
            client: NodeClient(transport: node), account: .initiative, keys: [], path: "")
        let code = try await authenticator.keep(
            Sample.signingKey(1), of: Sample.own, for: "Ann", by: sponsor)
        let cookie = try await Language.$current.withValue(.pseudo) {
            try await authenticator.join(
                code, as: Credentials(login: "ann", name: "Ann", password: "any"))
        }
        try await authenticator.hasher.stop()
        // Joining checks that the invitation's key was not removed.
        #expect(node.takeCount() == 1)
        #expect(try await store.mailbox(of: key).language == Language.pseudo.code)
        #expect(try await authenticator.visitor(cookie)?.roles == [.metering, .trading])
        #expect(node.takeCount() == 2)
        #expect(try await store.mailbox(of: key).language == "en")

        let session = try #require(try await authenticator.open(cookie))
        try await store.act(for: Sample.other, session.id)
        let acting = try #require(try await authenticator.visitor(cookie))
        #expect(acting.accountName == "Lake Farm" && acting.roles == .metering)
        #expect(node.takeCount() == 3)
    }

    @Test func `former keys with English titles are migrated`() async throws {
        let keys = try [1, 2, 3, 4].map(Sample.key)
        let old = try DatabaseQueue(path: path)
        try PortalSchema.migrator.migrate(old, upTo: PortalSchema.migrator.migrations[8])
        try await old.write { db in
            for (key, name) in zip(
                keys, ["Eve", "Zoë (invited)", "太陽 (a program)", "A monthly order"])
            {
                try db.execute(literal: "INSERT INTO former_key VALUES (\(key), 4, \(name))")
            }
        }
        try old.close()
        let holders = try await PortalStore(path: path, clock: .system).keyHolders(in: Sample.own)
        let expected: [(KeyHolder.Kind, String)] = [
            (.person, "Eve"), (.invitation, "Zoë"), (.token, "太陽"), (.order, ""),
        ]
        #expect(
            keys.map { holders[$0] }
                == expected.map { KeyHolder(kind: $0, name: $1, isFormer: true) })
    }
}
