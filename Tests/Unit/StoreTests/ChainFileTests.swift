import Foundation
import GRDB
import Ledger
import Primitives
import Replica
import SampleNetworks
import Store
import Testing
import Wire

@Suite("The files of a chain")
struct ChainFileTests {
    @Test("A closed chain is one file, which opens by itself with all of its blocks")
    func closed() async throws {
        let directory = try Directory()
        var network = SampleNetwork()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        for batch in busyBatches(&network) { try chain.make(batch) }
        // A connection that only reads must not be the last one.
        _ = try await chain.store.read { try $0.lastBlock()?.header.height }
        try chain.store.close()
        #expect(
            try FileManager.default.contentsOfDirectory(atPath: directory.path) == ["chain.sqlite"])
        let again = try StoredChain(
            path: directory.file(), genesis: network.genesis, creating: false)
        #expect(again.replica.head == chain.replica.head)
        try again.store.close()
        try again.store.close()
    }

    @Test("A question ends when its task is cancelled, and its connection serves the next one")
    func cancelled() async throws {
        let directory = try Directory()
        let chain = try StoredChain(path: directory.file(), genesis: SampleNetwork().genesis)
        let store = chain.store
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                await #expect(throws: CancellationError.self) {
                    try await store.read { access in
                        _ = try access.bucket(1)
                        withUnsafeCurrentTask { $0?.cancel() }
                        _ = try access.bucket(1)
                    }
                }
            }
        }
        #expect(try await store.read { try $0.account(AccountID(1)) } != nil)
        try store.close()
    }

    @Test("While another process reads, the log stays beside the file that is closed")
    func closedWhileRead() throws {
        let directory = try Directory()
        var network = SampleNetwork()
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        let other = try DatabasePool(path: directory.file())
        try other.read { db in
            _ = try Int.fetchOne(db, sql: "SELECT count(*) FROM entry")
            try chain.make(network.settling())
            try chain.store.close()
        }
        #expect(FileManager.default.fileExists(atPath: directory.file() + "-wal"))
        try other.close()
        let again = try StoredChain(
            path: directory.file(), genesis: network.genesis, creating: false)
        #expect(again.replica.head == chain.replica.head)
        try again.store.close()
    }

    @Test("A file that is renamed or deleted is noticed")
    func moved() throws {
        let directory = try Directory()
        let network = SampleNetwork()
        let chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        #expect(try !chain.store.hasMoved())
        try FileManager.default.moveItem(atPath: directory.file(), toPath: directory.file() + "x")
        #expect(try chain.store.hasMoved())
        try FileManager.default.moveItem(atPath: directory.file() + "x", toPath: directory.file())
        #expect(try !chain.store.hasMoved())
        try FileManager.default.removeItem(atPath: directory.file())
        #expect(try chain.store.hasMoved())
        try chain.store.close()
    }

    @Test("What a newer version has written is left alone")
    func newer() throws {
        let directory = try Directory()
        let network = SampleNetwork()
        try StoredChain(path: directory.file(), genesis: network.genesis).store.close()
        try tamper(directory.file(), "INSERT INTO grdb_migrations VALUES ('of a later year')")
        let before = try Data(contentsOf: URL(fileURLWithPath: directory.file()))
        #expect(throws: StoreError.newer) {
            try ChainStore(path: directory.file(), genesis: network.genesis, creating: false)
        }
        #expect(throws: StoreError.newer) {
            try ChainStore(reading: directory.file(), genesis: network.genesis)
        }
        #expect(try Data(contentsOf: URL(fileURLWithPath: directory.file())).count == before.count)
    }

    @Test("A full disk, a failing one and a damaged file are told apart")
    func reasons() {
        let table: [(ResultCode, Int32, StoreError)] = [
            (.SQLITE_FULL, 0, .full), (.SQLITE_IOERR_WRITE, ENOSPC, .full),
            (.SQLITE_IOERR_WRITE, EDQUOT, .full), (.SQLITE_IOERR_SHMSIZE, 0, .full),
            (.SQLITE_IOERR_SHMSIZE, ENOSPC, .full),
            (.SQLITE_IOERR_WRITE, EIO, .unreadable("Input/output error")),
            (.SQLITE_IOERR_SHMSIZE, EIO, .unreadable("Input/output error")),
            (.SQLITE_IOERR_FSYNC, EIO, .unreadable("Input/output error")),
            (.SQLITE_CORRUPT, EIO, .unreadable("Input/output error")),
            (.SQLITE_IOERR_WRITE, 0, .unreadable("said")),
            (.SQLITE_CANTOPEN, EACCES, .unreadable("Permission denied")),
            (.SQLITE_CORRUPT, 0, .damaged("said")), (.SQLITE_NOTADB, ENOENT, .damaged("said")),
            (.SQLITE_BUSY, 0, .locked), (.SQLITE_ERROR, EIO, .sqlite(code: 1, message: "said")),
        ]
        for (code, system, wanted) in table {
            let error = DatabaseError(resultCode: code, message: "said")
            #expect(StoreError(error, systemError: system) == wanted, "\(code) \(system)")
            #expect((wanted == .full || wanted == .locked) == (wanted.disposition == .retry))
        }
    }
}
