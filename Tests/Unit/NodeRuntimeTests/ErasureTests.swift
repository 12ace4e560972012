import Foundation
import Gateway
import Ledger
import NodeRuntime
import OffChainStore
import Peering
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

extension NodeSuites {
    @Suite("An owner's order to erase")
    struct ErasureTests {
        private static let four = ["east", "north", "south", "west"]

        private static func profile(_ value: String) throws -> Profile {
            try #require(
                Profile(fields: [
                    .init(name: "contact", value: value, salt: Array(repeating: 1, count: 16))
                ]))
        }

        /// Whether nodes have a profile, or all of them have not.
        private static func all(
            _ names: [String], of network: RunningNetwork, have root: Digest, _ wanted: Bool
        ) async throws -> Bool {
            try await eventually {
                for name in names {
                    let found = try await network[name].profiles.profile(root: root)
                    guard (found != nil) == wanted else { return false }
                }
                return true
            }
        }

        @Test("It reaches all members, those that were away, and a member's own observers alone")
        func handedOn() async throws {
            var sample = SampleNetwork(authorities: Self.four)
            let (profile, later) = (try Self.profile("somebody"), try Self.profile("other"))
            let bytes =
                sample.settling()
                + [profile, later].map { profile in
                    sample.signed(
                        .commitProfile(.with { $0.root = Data(profile.root.bytes) }),
                        as: SampleNetwork.developer, by: "developer")
                }
            let network = try RunningNetwork(
                sample, authorities: Self.four, observers: ["own", "stranger"])
            let readers = ProfileAudience(readers: [key("own tls").publicKey])
            try await network.start("east", audience: readers)
            for name in Self.four.dropFirst() { try await network.start(name) }
            let source = ProfileAudience(source: key("east tls").publicKey)
            try await network.start("own", isObserver: true, audience: source)
            // One that asks the same authority, which does not know it.
            try await network.start("stranger", isObserver: true, audience: source)
            for bytes in bytes { _ = try await network["east"].gateway.submit(bytes) }
            #expect(try await network.agree(transactions: UInt64(bytes.count)))
            let members = Self.four + ["own"]
            for profile in [profile, later] {
                try await network["north"].gateway.storeProfiles([profile.json.canonicalBytes])
                #expect(
                    try await Self.all(members, of: network, have: profile.root, true))
            }
            #expect(
                try await Self.all(["stranger"], of: network, have: profile.root, false))

            try await network.stop("west")
            try await Self.erase(profile.root, at: network["south"], in: sample.network)
            let present = members.filter { $0 != "west" }
            #expect(try await Self.all(present, of: network, have: profile.root, false))
            // A restored node has obeyed the order by the time that it shows anything.
            let marker = try network.directory(of: "west").path + "/restored"
            try Data().write(to: URL(filePath: marker))
            try await network.start("west")
            try await network["west"].gateway.awaitErasures()
            #expect(try await network["west"].profiles.profile(root: profile.root) == nil)
            #expect(!FileManager.default.fileExists(atPath: marker))
            // And nowhere does it come back.
            for name in members {
                let refused = await gatewayError {
                    try await network[name].gateway.storeProfiles([profile.json.canonicalBytes])
                }
                #expect(refused == .profileRefused("this profile was erased"), "\(name)")
            }
            // What a member's observer was told goes to all members by way of its own.
            try await Self.erase(later.root, at: network["own"], in: sample.network)
            #expect(try await Self.all(members, of: network, have: later.root, false))
            try await Self.checkObserverAlone(network, &sample)
            try await Self.checkRemovedKey(network, &sample)
            try await network.stopAll()
        }

        private static func commit(
            _ profile: Profile, in network: RunningNetwork, _ sample: inout SampleNetwork
        ) async throws {
            let action: Action = .commitProfile(.with { $0.root = Data(profile.root.bytes) })
            _ = try await network["own"].gateway.submit(
                sample.signed(action, as: SampleNetwork.developer, by: "developer"))
            try await network["own"].gateway.storeProfiles([profile.json.canonicalBytes])
        }

        /// Profiles that only the observer was given, and an order that it could not pass on.
        private static func checkObserverAlone(
            _ network: RunningNetwork, _ sample: inout SampleNetwork
        ) async throws {
            // Longer than a message of any other observer.
            let fields: [Profile.Field] = (0..<200).map { number in
                .init(
                    name: "field\(number)", value: String(repeating: "x", count: 2_000),
                    salt: Array(repeating: 1, count: 16))
            }
            let long: Profile = try #require(Profile(fields: fields))
            let short: Profile = try profile("short")
            for profile in [long, short] {
                try await commit(profile, in: network, &sample)
                #expect(try await all(four, of: network, have: profile.root, true))
            }
            let audience: ProfileAudience = .init(source: key("east tls").publicKey)
            try await network.stop("own")
            let registry: ProfileStore = try .init(path: network.directory(of: "own").registry)
            let owner: SigningKey = key("developer")
            let signature: Signature = owner.sign(
                .profileErasure, sample.network.bytes + short.root.bytes)
            try await registry.erase([
                .init(root: short.root, key: owner.publicKey, signature: signature)
            ])
            try registry.close()
            try await network.start("own", isObserver: true, audience: audience)
            #expect(try await all(four, of: network, have: short.root, false))
        }

        /// One authority misses an order and the removal of its key.
        private static func checkRemovedKey(
            _ network: RunningNetwork, _ sample: inout SampleNetwork
        ) async throws {
            let held: Profile = try profile("held")
            let missed: Profile = try profile("missed")
            try await commit(held, in: network, &sample)
            #expect(try await all(four, of: network, have: held.root, true))
            try await network.stop("west")
            try await commit(missed, in: network, &sample)
            for root in [held.root, missed.root] {
                try await erase(root, at: network["own"], in: sample.network)
            }
            let change: ProtoChangeKeys = .with {
                $0.add = [
                    .with {
                        $0.publicKey = Data(key("heir").publicKey.bytes)
                        $0.roles = KeyRoles.admin.rawValue
                    }
                ]
                $0.remove = [Data(key("developer").publicKey.bytes)]
            }
            _ = try await network["own"].gateway.submit(
                sample.signed(
                    .changeKeys(change), as: SampleNetwork.developer, by: "developer", "heir"))
            let hash: Digest = sample.network
            let refusal: GatewayError? = await gatewayError {
                try await erase(held.root, at: network["own"], in: hash)
            }
            #expect(refusal != nil)
            try await network.start("west")
            let west: RunningNetwork.Member = try network["west"]
            let isObeyed: Bool = try await eventually {
                try await west.profiles.unordered(among: [held.root, missed.root]).isEmpty
            }
            #expect(isObeyed)
            #expect(try await west.profiles.profile(root: held.root) == nil)
            #expect(west.node.peering?.peers.allSatisfy { $0.bannedMilliseconds == 0 } == true)
        }

        private static func erase(
            _ root: Digest, at member: RunningNetwork.Member, in network: Digest
        ) async throws {
            let owner = key("developer")
            try await member.gateway.eraseProfile(
                root: root, key: owner.publicKey,
                signature: owner.sign(.profileErasure, network.bytes + root.bytes))
        }
    }
}
