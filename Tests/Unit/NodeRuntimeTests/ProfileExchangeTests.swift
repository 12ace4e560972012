import Foundation
import Ledger
import NodeRuntime
import OffChainStore
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

@Suite("Profiles between members' nodes")
struct ProfileExchangeTests {
    /// A chain that commits to the first profile for a device of the developer's, and a registry.
    private final class Member {
        let path: String
        let network = SampleNetwork().network
        let profile: Profile
        let other: Profile
        let store: ChainStore
        let profiles: ProfileStore
        let exchange: ProfileExchange
        private var sample: SampleNetwork = .init()
        private var chain: StoredReplica

        init() throws {
            path = NSTemporaryDirectory() + "drec-exchange-\(UUID().uuidString)"
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true)
            profile = try Self.profile("one")
            other = try Self.profile("other")
            store = try ChainStore(
                path: path + "/chain.sqlite", genesis: SampleNetwork().genesis, creating: true,
                durable: false)
            profiles = try ProfileStore(path: path + "/registry.sqlite")
            exchange = ProfileExchange(network: network, store: store, profiles: profiles)
            chain = try StoredReplica(store, network: network)
            try append([
                sample.signed(
                    SampleNetwork.registration("developer", .developer), as: 1, by: "initiative",
                    "developer"),
                sample.signed(
                    SampleNetwork.devices(named: ["one"], profile: profile.root),
                    as: SampleNetwork.developer, by: "developer"),
            ])
        }

        /// Adds a block with an action of the developer's account.
        func act(_ action: Action, by signer: String, _ newKey: String? = nil) throws {
            let account: UInt64 = SampleNetwork.developer
            guard let newKey else {
                return try append([sample.signed(action, as: account, by: signer)])
            }
            try append([sample.signed(action, as: account, by: signer, newKey)])
        }

        static func adding(_ name: String, _ roles: KeyRoles) -> Action {
            let grant: ProtoKeyGrant = .with {
                $0.publicKey = Data(key(name).publicKey.bytes)
                $0.roles = roles.rawValue
            }
            return .changeKeys(.with { $0.add = [grant] })
        }

        private func append(_ bytes: [Data]) throws {
            let transactions = try bytes.map { try sample.decoded($0) }
            let made = try chain.make(
                now: SampleNetwork.beginning,
                finalise: { [network] subject in
                    let payload = subject.payload(network: network)
                    return ProtoFinalization(
                        subject: subject,
                        signatures: [0: SampleNetwork.voteKey.sign(.finalize, payload)])
                }, choose: { _ in transactions })
            try #require(made.block?.transactions.count == bytes.count)
        }

        deinit {
            try? store.close()
            try? profiles.close()
            try? FileManager.default.removeItem(atPath: path)
        }

        static func profile(_ name: String) throws -> Profile {
            try #require(
                Profile(fields: [
                    .init(name: "name", value: name, salt: Array(repeating: 3, count: 16))
                ]))
        }

        func erasure(of root: Digest, by name: String) -> ProfileErasure {
            let signer = key(name)
            return ProfileErasure(
                root: root, key: signer.publicKey,
                signature: signer.sign(.profileErasure, network.bytes + root.bytes))
        }
    }

    @Test("A profile goes from the member that has it to the one that lacks it")
    func following() async throws {
        let (from, to) = (try Member(), try Member())
        let root = from.profile.root
        #expect(try await from.exchange.answer(to: root) == .absent(root))
        #expect(
            try await from.profiles.store(
                Data(from.profile.json.canonicalBytes), root: root))
        #expect(try await to.exchange.missing(since: .init()).roots == [root])
        let bytes = try #require(try await from.exchange.answer(to: root).answerBytes)
        #expect(try ProfileMessage(answer: bytes, to: root) == .profile(from.profile))
        try await to.exchange.keep([from.profile])
        try await to.exchange.keep([from.profile])
        #expect(try await to.exchange.answer(to: root) == .profile(from.profile))
        #expect(try await to.exchange.missing(since: .init()).roots.isEmpty)
    }

    @Test("What nobody committed to is not kept")
    func notCommitted() async throws {
        let member = try Member()
        try await member.exchange.keep([member.other, member.profile])
        #expect(try await member.profiles.profile(root: member.other.root) == nil)
        #expect(try await member.profiles.profile(root: member.profile.root) != nil)
    }

    @Test("An owner's order erases, a stranger's does not, and what is erased stays away")
    func erasing() async throws {
        let member = try Member()
        let root = member.profile.root
        try await member.exchange.keep([member.profile])
        for name in ["stranger", "initiative", "buyer"] {
            #expect(try await !member.exchange.obeys(member.erasure(of: root, by: name)))
        }
        let good = member.erasure(of: root, by: "developer")
        let forged = ProfileErasure(
            root: root, key: good.key,
            signature: member.erasure(of: .zero, by: "developer").signature)
        #expect(try await !member.exchange.obeys(forged))
        let uncommitted = member.erasure(of: member.other.root, by: "developer")
        #expect(try await !member.exchange.obeys(uncommitted))
        #expect(try await member.exchange.answer(to: root) == .profile(member.profile))

        #expect(try await member.exchange.obeys(good))
        #expect(try await member.profiles.profile(root: root) == nil)
        // Who asks for it is told that it is gone for good, and by whose word.
        #expect(try await member.exchange.answer(to: root) == .erased(good))
        try await member.exchange.keep([member.profile])
        #expect(try await member.exchange.answer(to: root) == .erased(good))
        #expect(try await member.exchange.missing(since: .init()).roots.isEmpty)
    }

    @Test("Orders that are handed on are obeyed once, and only those of an owner")
    func handedOn() async throws {
        let (from, to) = (try Member(), try Member())
        let root = from.profile.root
        try await to.exchange.keep([to.profile])
        let good = from.erasure(of: root, by: "developer")
        let forged = ProfileErasure(
            root: root, key: good.key,
            signature: from.erasure(of: .zero, by: "developer").signature)
        for (orders, isForged) in [
            ([forged], true), ([from.erasure(of: root, by: "stranger")], false),
            ([from.erasure(of: from.other.root, by: "developer")], false), ([], false),
        ] as [([ProfileErasure], Bool)] {
            let (new, wasForged) = try await to.exchange.take(orders, from: nil)
            #expect(new.isEmpty && wasForged == isForged)
        }
        #expect(try await to.exchange.answer(to: root) == .profile(to.profile))
        #expect(try await from.exchange.obeys(good))
        let told = try await from.exchange.orders(after: nil)
        #expect(told.orders == [good] && told.isEnd)
        #expect(try await from.exchange.orders(after: root).orders.isEmpty)
        let (new, _) = try await to.exchange.take(told.orders, from: nil)
        #expect(new == [good])
        #expect(try await to.profiles.profile(root: root) == nil)
        // Again, and a forged one of what is gone already: nothing to be done, nobody to blame.
        let again = try await to.exchange.take([good, forged], from: nil)
        #expect(again.new.isEmpty && !again.forged)
    }

    @Test("A removed key's order counts for the profiles from before its removal alone")
    func removedKey() async throws {
        let member: Member = try .init()
        let later: Profile = try Member.profile("later")
        let commit: (Profile) -> Action = { profile in
            .commitProfile(.with { $0.root = Data(profile.root.bytes) })
        }
        try member.act(commit(member.other), by: "developer")
        try member.act(Member.adding("heir", .admin), by: "developer", "heir")
        try member.act(Member.adding("clerk", .trading), by: "developer", "clerk")
        let removed: [Data] = ["developer", "clerk"].map { Data(key($0).publicKey.bytes) }
        try member.act(.changeKeys(.with { $0.remove = removed }), by: "heir")
        let early: ProfileErasure = member.erasure(of: later.root, by: "heir")
        #expect(try await !member.exchange.obeys(early))
        try member.act(commit(later), by: "heir")
        // Repeating an old root does not make it new.
        try member.act(commit(member.other), by: "heir")

        #expect(try await !member.exchange.obeys(member.erasure(of: later.root, by: "developer")))
        for root in [member.profile.root, member.other.root] {
            #expect(try await !member.exchange.obeys(member.erasure(of: root, by: "clerk")))
            #expect(try await member.exchange.obeys(member.erasure(of: root, by: "developer")))
        }
        #expect(try await member.exchange.obeys(early))
    }

    @Test("One authority cannot date a removed key's order, however often it sends it; two can")
    func witnesses() async throws {
        let member: Member = try .init()
        try member.act(
            .commitProfile(.with { $0.root = Data(member.other.root.bytes) }), by: "developer")
        try await member.exchange.keep([member.profile, member.other])
        let timely: ProfileErasure = member.erasure(of: member.other.root, by: "developer")
        #expect(try await member.exchange.obeys(timely, from: "north"))
        try member.act(Member.adding("heir", .admin), by: "developer", "heir")
        let removed: [Data] = [Data(key("developer").publicKey.bytes)]
        try member.act(.changeKeys(.with { $0.remove = removed }), by: "heir")

        let late: ProfileErasure = member.erasure(of: member.profile.root, by: "developer")
        for _ in 0..<3 { #expect(try await !member.exchange.obeys(late, from: "north")) }
        #expect(try await member.profiles.profile(root: member.profile.root) != nil)
        #expect(try await member.exchange.obeys(late, from: "south"))
    }

    @Test("After the first search for missing profiles, only new entries are searched")
    func searching() async throws {
        let member = try Member()
        var known = try await member.exchange.missing(since: .init(), batch: 1)
        #expect(known.roots == [member.profile.root] && known.logSize == 2)
        #expect(try await member.exchange.missing(since: known) == known)
        known.roots = []
        #expect(try await member.exchange.missing(since: known).roots.isEmpty)
        known.logSize = 1
        known = try await member.exchange.missing(since: known)
        #expect(known.roots == [member.profile.root])
        try await member.exchange.keep([member.profile])
        #expect(try await member.exchange.missing(since: known).roots.isEmpty)
    }
}

extension ProfileExchange {
    fileprivate func answer(to root: Digest) async throws -> ProfileMessage {
        let bytes = try #require(try await answers(to: [root])[0])
        return try ProfileMessage(answer: bytes, to: root)
    }

    fileprivate func obeys(_ order: ProfileErasure, from authority: String? = nil) async throws
        -> Bool
    {
        try await take([order], from: authority.map { key($0).publicKey }).new == [order]
    }
}
