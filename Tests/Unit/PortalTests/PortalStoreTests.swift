import Client
import FairShares
import Foundation
import GRDB
import Intake
import Primitives
import Synchronization
import Testing

@testable import PortalCore
@testable import PortalImports

@Suite("The portal's file")
struct PortalStoreTests {
    private func withStore(_ body: (PortalStore) async throws -> Void) async throws {
        let path = NSTemporaryDirectory() + "drec-portal-\(UUID().uuidString).sqlite"
        defer { try? FileManager.default.removeItem(atPath: path) }
        let store = try PortalStore(path: path, clock: .system)
        let mode = try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions]
        #expect(mode as? Int == 0o600)
        try await body(store)
        try store.close()
    }

    private func key(_ byte: UInt8) throws -> PersonKey {
        let key = try #require(SigningKey(seed: [UInt8](repeating: byte, count: 32)))
        return PersonKey(publicKey: key.publicKey, account: AccountID(2), seed: [byte])
    }

    private func newcomer(_ login: String, _ key: PersonKey) -> Newcomer {
        Newcomer(login: login, name: "Jane", cost: PasswordCost(), box: [9], key: key)
    }

    private func join(_ store: PortalStore, _ login: String, _ byte: UInt8) async throws -> Int64? {
        let key = try key(byte)
        try await store.add(.init(id: [byte], key: key, name: "Jane", ends: 1_000))
        return try await store.join(newcomer(login, key), invitation: [byte], at: 10)
    }

    @Test("An older file repeats an erasure once, and the file that made it never does")
    func erasures() async throws {
        let listed = Mutex<[String]>([])
        @Sendable func addresses(_ store: PortalStore) async throws -> [String?] {
            try await store.read("SELECT address FROM mailbox ORDER BY address") {
                [$0[0] as String?]
            }
            .flatMap(\.self)
        }
        func fill(_ store: PortalStore) async throws {
            _ = try await join(store, "jane", 1)
            _ = try await join(store, "john", 2)
            try await store.write("UPDATE mailbox SET address = 'old@example.org'")
        }
        try await withStore { store in
            try store.listErasures { new in listed.withLock { $0 += new } }
            try await fill(store)
            try await store.forget(key(2).publicKey)
            try await store.write("DELETE FROM mailbox WHERE public_key = \(key(2).publicKey)")
            try await store.write("UPDATE mailbox SET address = 'new@example.org'")
            #expect(try await !store.repeatErasures(listed.withLock { $0 }, files: [:]))
            #expect(try await addresses(store) == ["new@example.org"])
        }
        // The entries without a row prove that each rule's statements fit the tables.
        let entries = listed.withLock { $0 } + ErasureRule.all.map { "\($0.kind) nothing 0" }
        try await withStore { older in
            try await fill(older)
            #expect(try await older.repeatErasures(entries, files: [:]))
            #expect(try await older.person(login: "john") == nil)
            #expect(try await older.person(login: "jane") != nil)
            #expect(try await addresses(older) == [nil])
            try await older.write("UPDATE mailbox SET address = 'old@example.org'")
            #expect(try await !older.repeatErasures(entries, files: [:]))
        }
    }

    @Test("An invitation is taken up once, in time, with a login that is free")
    func invitations() async throws {
        try await withStore { store in
            let key = try key(1)
            try await store.add(.init(id: [1], key: key, name: "Jane", ends: 1_000))
            #expect(try await store.invitation([1], at: 1_000) == nil)
            #expect(try await store.invitation([1], at: 999)?.name == "Jane")
            #expect(
                try await store.keyHolders(in: AccountID(2)) == [
                    key.publicKey: KeyHolder(
                        kind: .invitation, name: "Jane", expiry: Timestamp(1_000))
                ])
            func take(_ login: String) async throws -> Int64? {
                try await store.join(newcomer(login, key), invitation: [1], at: 10)
            }
            #expect(try await take("jane") != nil)
            #expect(try await take("jane2") == nil)
            #expect(try await join(store, "jane", 2) == nil)
            #expect(try await store.invitation([2], at: 10) != nil)
            try await store.forget(key.publicKey)
            #expect(try await store.person(login: "jane") == nil)
        }
    }

    @Test("A session ends after half a day of silence, and after a week")
    func sessions() async throws {
        try await withStore { store in
            let person = try #require(try await join(store, "jane", 1))
            try await store.begin([7], of: person, box: [1], at: 0)
            var now: UInt64 = 0
            while now + PortalStore.idleSeconds < PortalStore.wholeSeconds {
                now += PortalStore.idleSeconds - 1
                #expect(try await store.session([7], at: now)?.login == "jane", "\(now)")
            }
            #expect(try await store.session([7], at: PortalStore.wholeSeconds + 1) == nil)
            try await store.begin([8], of: person, box: [1], at: 0)
            #expect(try await store.session([8], at: PortalStore.idleSeconds) == nil)
            #expect(try await store.session([9], at: 1) == nil)
        }
    }

    @Test("After five attempts the wait doubles, for that login and browser only")
    func failures() async throws {
        try await withStore { store in
            var now: UInt64 = 100
            for count in 1...20 {
                #expect(try await store.attempt("jane", of: "", at: now) == 0, "\(count)")
                guard count >= 5 else { continue }
                let wait = try await store.attempt("jane", of: "", at: now)
                #expect(wait == min(900, 10 << UInt64(count - 5)), "\(count)")
                if count < 20 { now += wait }
            }
            #expect(try await store.attempt("jane", of: "known", at: now) == 0)
            #expect(try await store.attempt("bob", of: "", at: now) == 0)
            try await store.forgive("jane", of: "")
            #expect(try await store.attempt("jane", of: "", at: now) == 0)
        }
    }

    @Test("Of attempts that come together, five are checked")
    func attemptsAtOnce() async throws {
        try await withStore { store in
            let checked = try await withThrowingTaskGroup(of: UInt64.self) { group in
                for _ in 0..<40 { group.addTask { try await store.attempt("jane", of: "", at: 7) } }
                return try await group.reduce(0) { $0 + ($1 == 0 ? 1 : 0) }
            }
            #expect(checked == 5)
        }
    }

    @Test("Uploads beyond an account's quota are refused until one is recorded")
    func quota() async throws {
        try await withStore { store in
            let key = try key(3).publicKey
            func upload(_ size: Int, for account: UInt64 = 2) async throws -> Int64 {
                try await store.upload(
                    "a.csv", .reads, size: size, for: AccountID(account), key, .init(), at: 1)
            }
            let first = try await upload(1_100_000_000)
            let unstarted = await #expect(throws: ShareExceeded.self) { try await upload(1) }
            #expect(unstarted?.retrySeconds == nil)
            try await store.start(first, seed: [5], ReadChoices())
            let started = await #expect(throws: ShareExceeded.self) { try await upload(1) }
            #expect(started?.retrySeconds == 60)
            _ = try await upload(1, for: 3)
            try await store.end(first, .done, at: 2)
            _ = try await upload(1)
        }
    }

    @Test("A job keeps what was said of its file, and goes on until it is ended")
    func jobs() async throws {
        try await withStore { store in
            let choices = ReadChoices(
                device: "roof", timeZone: "+05:30", columns: ["PV (kWh)"], only: ["A=b"],
                dates: "dmy")
            let key = try key(3).publicKey
            let id = try await store.upload(
                "june.csv", .reads, size: 9, for: AccountID(2), key, choices, at: 1)
            #expect(try await store.nextJobs().isEmpty)
            #expect(try await store.job(id)?.choices == choices)
            try await store.start(id, seed: [5], choices)
            let waiting = try #require(try await store.nextJobs().first)
            #expect(waiting.id == id && waiting.seed == [5] && waiting.choices == choices)
            try await store.report(id, done: 4, Job.Counts(recorded: 3, known: 2, refused: 1))
            #expect(
                try await store.nextJobs().first?.counts == .init(recorded: 3, known: 2, refused: 1)
            )
            try await store.end(id, .done, at: 8)
            #expect(try await store.nextJobs().isEmpty)
            #expect(try await store.job(id)?.seed == nil)
            let other = try await store.upload(
                "old.csv", .reads, size: 9, for: AccountID(2), key, choices, at: 1)
            try await store.forgetJobs(before: 1)
            #expect(try await store.keepsFiles(ofJob: other, doneSince: 9))
            try await store.forgetJobs(before: 2)
            #expect(try await !store.keepsFiles(ofJob: other, doneSince: 0))
            #expect(try await store.keepsFiles(ofJob: id, doneSince: 8))
            #expect(try await !store.keepsFiles(ofJob: id, doneSince: 9))
            // What is done is not begun again.
            try await store.start(id, seed: [5], choices)
            #expect(try await store.nextJobs().isEmpty)
        }
    }

    @Test("What an account calls its devices is found by the ledger's hash, for that account alone")
    func names() async throws {
        try await withStore { store in
            let hash = Digest.sha256(Array("roof 1".utf8))
            for _ in 0..<2 {
                try await store.remember([(hash, "Roof (1)")], of: AccountID(2))
            }
            let stored = try await store.read("SELECT hash FROM device_name") {
                $0.bytes("hash").hex
            }
            #expect(stored == [hash.hex])
            #expect(try await store.suggestions(for: AccountID(2)) == ["Roof (1)"])
            #expect(try await store.suggestions(for: AccountID(3)) == [])
        }
    }

    @Test("A search for a name ignores case, and has no wildcards")
    func searchedNames() async throws {
        try await withStore { store in
            let names = ["Roof_1", "roofs1", "100% sun", "a\\b", "École"]
            let hashes = names.map { Digest.sha256(Array($0.utf8)) }
            try await store.remember(Array(zip(hashes, names)), of: AccountID(2))
            let searches: [(String, [Int])] = [
                ("ROOF", [0, 1]), ("f_1", [0]), ("%", [2]), ("\\", [3]), ("éc", [4]), ("\0", []),
                (String(repeating: "a", count: 60_000), []),
            ]
            for (text, places) in searches {
                let found = try await store.devices(named: text, of: [AccountID(2)])
                #expect(found == places.map { hashes[$0] })
            }
        }
    }
}
