import Client
import Foundation
import GRDB
import Intake
import Primitives
import Testing

@testable import PortalAutomation
@testable import PortalCore
@testable import PortalImports

@Suite("The index of device names")
final class DeviceSearchTests {
    private let path = NSTemporaryDirectory() + "drec-search-\(UUID().uuidString).sqlite"
    private let (owner, other) = (AccountID(2), AccountID(3))

    deinit { for suffix in ["", "-journal"] { unlink(path + suffix) } }

    @discardableResult
    private func add(_ names: [String], of account: AccountID, to store: PortalStore) async throws
        -> [Digest]
    {
        let hashes = names.indices.map { Digest.sha256(Array("\(account) \($0)".utf8)) }
        try await store.remember(Array(zip(hashes, names)), of: account)
        return hashes
    }

    @Test("Quotes and query operators are searched as text, within one account")
    func operators() async throws {
        let store = try PortalStore(path: path, clock: .system)
        let names = ["The \"Sun\" Inn", "east OR west", "east", "name:x*", "ÉCOLE Nord"]
        let hashes = try await add(names, of: owner, to: store)
        try await add(names, of: other, to: store)
        let searches = ["\"sun\"": 0, "n\" i": 0, "east or": 1, "name:": 3, ":x*": 3, "école": 4]
        for (text, index) in searches {
            #expect(try await store.devices(named: text, of: [owner]) == [hashes[index]])
        }
    }

    @Test("A text in more names than the index returns finds them all")
    func commonText() async throws {
        let store = try PortalStore(path: path, clock: .system)
        let many = (0...PortalStore.commonTextMatches).map { "home-\($0)" }
        let others = try await add(many, of: other, to: store)
        let own = try await add(["home-1"], of: owner, to: store)
        #expect(try await store.devices(named: "home", of: [other]) == others)
        #expect(try await store.devices(named: "home", of: [other], limit: 1) == [others[0]])
        #expect(try await store.countDevices(named: "home", of: [other]) == many.count)
        #expect(try await store.devices(named: "home", of: [owner]) == own)
    }

    @Test("An erased name leaves no piece in the file, and the others are still found")
    func erasure() async throws {
        let store = try PortalStore(path: path, clock: .system)
        let hashes = try await add(["Жуков", "Clinic"], of: owner, to: store)
        try await store.eraseName(of: (owner, hashes[0]))
        // Only the index has the name in lower case.
        let piece = Data("жук".utf8)
        #expect(try Data(contentsOf: URL(filePath: path)).range(of: piece) != nil)
        try await store.removeTraces()
        #expect(try Data(contentsOf: URL(filePath: path)).range(of: piece) == nil)
        #expect(try await store.devices(named: "clinic", of: [owner]) == [hashes[1]])
    }

    @Test("Names stored before the index existed are found")
    func migration() async throws {
        let old = try DatabaseQueue(path: path)
        try PortalSchema.migrator.migrate(old, upTo: PortalSchema.migrator.migrations[10])
        let hash = Digest.sha256(Array("a".utf8))
        try await old.write {
            try $0.execute(sql: "INSERT INTO device_name VALUES (x'\(hash.hex)', 2, 'Old roof')")
        }
        try old.close()
        #expect(
            try await PortalStore(path: path, clock: .system).devices(named: "roof", of: [owner])
                == [hash])
    }
}
