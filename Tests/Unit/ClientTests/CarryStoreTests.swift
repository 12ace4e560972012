import Foundation
import Intake
import Primitives
import Testing

@testable import Client

@Suite("The carry file and its journal")
final class CarryStoreTests {
    private let path = NSTemporaryDirectory() + "drec-carry-\(UUID().uuidString)"
    private let network = Digest.sha256([1])
    private var journal: URL { URL(fileURLWithPath: path + ".journal") }

    deinit {
        for name in [path, path + ".journal"] { try? FileManager.default.removeItem(atPath: name) }
    }

    private func carries(_ devices: ClosedRange<UInt64>, _ value: UInt64) throws -> [DeviceID:
        FractionCarry]
    {
        let carry = try #require(FractionCarry(remainderNanoWattHours: value))
        return Dictionary(uniqueKeysWithValues: devices.map { (DeviceID($0), carry) })
    }

    /// Leaves the files as a kill does: three saved batches, and a fourth on its way.
    private func killedImport() throws -> CarryStore {
        var store = try CarryStore(path: path, network: network)
        try store.record(.init(carries: try carries(1...10, 5)))
        for (number, devices) in [1...3_000, 3_001...6_000, 2...4, 5...9 as ClosedRange<UInt64>]
            .enumerated()
        {
            let (id, new) = (
                Digest.sha256([UInt8(number)]), try carries(devices, number == 2 ? 0 : 7)
            )
            try store.record(.init(sent: [.init(transaction: id, until: 9, carries: new)]))
            if number < 3 { try store.record(.init(carries: new, ended: [id])) }
        }
        return store
    }

    private func expectSame(_ store: CarryStore, as killed: CarryStore) {
        #expect(store.carries == killed.carries && store.carries.count == 5_997)
        #expect(store.pending.map(\.transaction) == [Digest.sha256([3])])
        #expect(store.pending.map(\.carries) == killed.pending.map(\.carries))
        #expect(!FileManager.default.fileExists(atPath: journal.path))
    }

    @Test("The batches of a fleet do not rewrite the file")
    func appends() throws {
        _ = try killedImport()
        #expect(try Data(contentsOf: URL(fileURLWithPath: path)).count < 300)
    }

    @Test("A journal is applied without its torn last line")
    func torn() throws {
        let killed = try killedImport()
        try (Data(contentsOf: journal) + Data(#"{"carries":{"D1":"#.utf8)).write(to: journal)
        expectSame(try CarryStore(path: path, network: network), as: killed)
    }

    @Test("A kill between folding the journal and deleting it changes nothing")
    func twice() throws {
        var killed = try killedImport()
        let lines = try Data(contentsOf: journal)
        try killed.foldJournal()
        try lines.write(to: journal)
        expectSame(try CarryStore(path: path, network: network), as: killed)
    }

    @Test("An import on another network keeps what the journal has")
    func otherNetwork() throws {
        let killed = try killedImport()
        #expect(try CarryStore(path: path, network: Digest.sha256([2])).carries.isEmpty)
        expectSame(try CarryStore(path: path, network: network), as: killed)
    }

    @Test("A damaged line is reported, not skipped")
    func damaged() throws {
        _ = try killedImport()
        try (Data("{}\n".utf8) + Data(contentsOf: journal)).write(to: journal)
        let failure = #expect(throws: ClientFailure.self) {
            try CarryStore(path: path, network: network)
        }
        #expect(failure?.description.contains("is not a carry file's journal") == true)
    }
}
