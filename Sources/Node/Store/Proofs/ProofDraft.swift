import Foundation
import GRDB
import Ledger
import Primitives
import SwiftProtobuf
import Verifier
import Wire

/// The content of a proof file, before the paths to the roots. Adding to it throws
/// `ProofUnavailableError.tooLarge` as soon as the file cannot fit its budget.
struct ProofDraft {
    struct PlacementKey: Hashable {
        let series: SeriesID
        let offset: UInt64
    }

    struct Entry {
        var part: ProofFile.Entry
        let body: ProtoTransactionBody
        let receipt: ProtoReceipt
        /// Of the whole transaction, with its readings.
        let byteCount: Int
    }

    /// The most entries of one file, and the most placements, lots, holes or certificates.
    static let entryLimit = 2_000
    static let itemLimit = 10_000
    /// More leaves fit no file once their paths are added.
    static let leafLimit = 30_000
    /// The most bytes of transactions whose readings are hashed again for one file.
    private static let transactionBytes = 12 * 1_024 * 1_024
    /// The least that a file's member names and paths add to an entry, a leaf or a read.
    private static let leastItemBytes = 100

    let depth: ProofDepth
    /// The oldest version that can express the content.
    var version: ProofFile.Version
    /// Whether it is a part of a report, which has no history.
    var isPart: Bool = false
    private(set) var entries: [LogIndex: Entry] = [:]
    /// By the entry that placed them.
    private(set) var placements: [LogIndex: Set<PlacementKey>] = [:]
    private(set) var leaves: [StateKey: Data] = [:]
    private var bytesLeft: Int
    private var placementCount = 0
    private var hashedBytes = 0

    init(depth: ProofDepth, budget: Int) {
        self.depth = depth
        version = depth == .readings ? .first : .sixth
        bytesLeft = budget
    }

    mutating func add(_ entry: Entry) throws {
        guard entries.updateValue(entry, forKey: LogIndex(entry.part.index)) == nil else { return }
        version = max(version, entry.body.proofVersion ?? .first, entry.receipt.proofVersion)
        try spend(entry.part.body.count + entry.part.receipt.count)
        guard entries.count <= ProofDraft.entryLimit,
            entry.part.receipt.count <= ProofFile.Entry.byteLimit
        else { throw ProofUnavailableError.tooLarge }
    }

    mutating func add(_ value: Data, for key: StateKey) throws {
        if leaves.updateValue(value, forKey: key) == nil { try spend(value.count) }
        guard leaves.count <= ProofDraft.leafLimit else { throw ProofUnavailableError.tooLarge }
    }

    mutating func add(_ keys: [PlacementKey], placedBy entry: Entry) throws {
        let index = LogIndex(entry.part.index)
        if placements[index] == nil { hashedBytes += entry.byteCount }
        let known: Int = placements[index, default: []].count
        placements[index, default: []].formUnion(keys)
        let added: Int = placements[index, default: []].count - known
        placementCount += added
        // For each, its two records, and about half of the hashes on their two paths.
        let levels = UInt32.bitWidth - (entry.body.readsCount / 2).leadingZeroBitCount
        try spend(81 + levels * Digest.byteCount, times: added)
        guard placementCount <= ProofDraft.itemLimit, hashedBytes <= ProofDraft.transactionBytes
        else { throw ProofUnavailableError.tooLarge }
    }

    /// Raises the version if a leaf of the file needs that.
    mutating func note(_ value: some ExtendedLeaf) {
        version = max(version, value.proofVersion)
    }

    private mutating func spend(_ bytes: Int, times: Int = 1) throws {
        bytesLeft -= times * (ProofDraft.leastItemBytes + bytes / 3 * 4)
        guard bytesLeft >= 0 else { throw ProofUnavailableError.tooLarge }
    }
}

extension ChainAccess {
    func addLeaf(_ key: StateKey, _ draft: inout ProofDraft) throws {
        guard draft.leaves[key] == nil else { return }
        guard let value = try value(for: key) else { throw StoreError.damaged("a leaf is gone") }
        try draft.add(value, for: key)
    }

    @discardableResult
    func addEntry(_ index: LogIndex, _ draft: inout ProofDraft) throws -> ProofDraft.Entry {
        if let known = draft.entries[index] { return known }
        let entry = try proofEntry(index)
        try draft.add(entry)
        return entry
    }

    func proofEntry(_ index: LogIndex) throws -> ProofDraft.Entry {
        let statement = try db.cachedStatement(
            sql: "SELECT bytes, receipt FROM entry WHERE idx = ?")
        statement.setUncheckedArguments([index.sql])
        guard let row = try Row.fetchOne(statement) else {
            guard try isBeforeBase(index) else { throw StoreError.damaged("entry \(index)") }
            throw ProofUnavailableError.historyNotHeld
        }
        let (bytes, receiptBytes): (Data, Data) = (row[0], row[1])
        guard let envelope = try? ProtoSignedTransaction(serializedBytes: bytes),
            let body = try? ProtoTransactionBody(serializedBytes: envelope.body),
            let receipt = try? ProtoReceipt(serializedBytes: receiptBytes)
        else { throw StoreError.damaged("entry \(index)") }
        return ProofDraft.Entry(
            part: ProofFile.Entry(
                index: index.rawValue, body: envelope.body,
                signatures: envelope.signatures.compactMap { Signature(bytes: $0) },
                receipt: receiptBytes, inclusion: []),
            body: body.resolved(at: index), receipt: receipt, byteCount: bytes.count)
    }
}
