import Foundation
import OffChainStore
import Primitives
import Testing

@Suite("The list of erasures")
final class ErasureListTests {
    private let folder = NSTemporaryDirectory() + "drec-erasures-\(UUID().uuidString)"
    private var own: String { folder + "/own" }
    private var copy: String { folder + "/disk/.erasures/copy" }

    init() throws {
        try FileManager.default.createDirectory(
            atPath: folder + "/disk", withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    private func open() -> ErasureList { ErasureList(path: own) { [copy] in [copy] } }

    @Test("A copy whose disk was away gets every entry once it is back")
    func missingDisk() throws {
        let list = open()
        #expect(list.add(["a 1"]).isEmpty)
        try FileManager.default.removeItem(atPath: folder + "/disk")
        #expect(list.add(["a 2", "a 1"]).map(\.path) == [copy])
        try FileManager.default.createDirectory(
            atPath: folder + "/disk", withIntermediateDirectories: false)
        #expect(list.add([]).isEmpty)
        for path in [own, copy] { #expect(ErasureFile(reading: path).entries == ["a 1", "a 2"]) }
    }

    @Test("Whichever byte of either file is changed, the next start repairs it from the other")
    func damage() throws {
        let entries = ["a 1", "b 2", "c 3"]
        open().add(entries)
        for path in [own, copy] {
            let whole = try Data(contentsOf: URL(filePath: path))
            for index in whole.indices {
                var bytes = whole
                bytes[index] ^= 1
                try bytes.write(to: URL(filePath: path))
                #expect(open().entries.sorted() == entries, "\(index)")
                #expect(ErasureFile(reading: path).entries.sorted() == entries, "\(index)")
                #expect(!ErasureFile(reading: path).isDamaged)
            }
        }
    }

    @Test("An older file loses an erased document, but keeps a later upload of the same contents")
    func documents() async throws {
        let key = DocumentStore.Key(AccountID(2), Digest.sha256([1]))
        let list = open()
        var stores: [DocumentStore] = []
        for (name, time) in [("node", 10), ("older", 10), ("later", 11)] as [(String, UInt64)] {
            let store = try DocumentStore(path: "\(folder)/\(name)", erasures: list)
            try await store.add(
                [7], as: key, fileBytes: 0, isPublic: true, isUpload: true, at: Timestamp(time))
            stores.append(store)
        }
        try await stores[0].update(committed: [:], erasing: [key], expired: [key])
        #expect(list.entries.isEmpty)
        try await stores[0].add(
            [7], as: key, fileBytes: 0, isPublic: true, isUpload: true, at: Timestamp(10))
        try await stores[0].update(committed: [:], erasing: [key])
        var counts: [Int] = []
        for store in stores {
            try await store.repeatErasures(ErasureFile(reading: copy).entries)
            counts.append(try await store.held(of: nil).count)
            try store.close()
        }
        #expect(counts == [0, 0, 1])
    }
}
