import Foundation
import Gateway
import Ledger
import LedgerSchema
import OffChainStore
import Primitives
import Wire

/// Gives every private document of this node a second copy, and replaces copies that are gone.
actor CopyKeeper {
    /// The time of a document's next attempt.
    private struct Retry {
        let pause: Duration
        let due: ContinuousClock.Instant
    }

    private static let pauses: ClosedRange<Duration> = Duration.seconds(1)...Duration.seconds(600)
    /// A round takes so many of each author's documents, so that nobody's backlog delays others.
    private static let perAuthor: Int = 8
    /// After so many seconds without a second copy, a document is a problem.
    private static let graceSeconds: UInt64 = 3_600

    private let vault: DocumentVault
    private var retries: [DocumentStore.Key: Retry] = [:]
    private var connected: Set<PeerConnection> = []
    private var checked: (connected: Set<PeerConnection>, all: Set<PublicKey>) = ([], [])

    init(_ vault: DocumentVault) { self.vault = vault }

    private var store: DocumentStore { vault.store }
    private var isObserver: Bool { vault.gateway.audience.source != nil }
    private var holdersNeeded: Int { isObserver ? 1 : 2 }

    /// The number of complete documents that should have a second copy by now, and have none.
    func overdueCount() async throws -> Int {
        let holders: [PublicKey] = try await vault.possibleHolders()
        let accounts: [PublicKey: UInt64] = try await vault.seatHolders()
        guard isObserver || holders.contains(where: { areApart(holders[0], $0, accounts) }) else {
            return 0
        }
        var count: Int = 0
        for held in try await store.withoutCopy()
        where held.stored.rawValue + Self.graceSeconds < vault.gateway.now.rawValue {
            if try await store.isComplete(held.key) { count += 1 }
        }
        return count
    }

    /// Whether two nodes can store the halves of a copy. No other account may get both.
    private func areApart(_ one: PublicKey, _ other: PublicKey, _ accounts: [PublicKey: UInt64])
        -> Bool
    {
        let own: UInt64? = accounts.first { $0.key.words == vault.node }?.value
        return one != other && (accounts[one] != accounts[other] || accounts[one] == own)
    }

    /// Makes the next few copies.
    func makeCopies() async throws {
        let present: Set<PeerConnection> = try await connectionsWithHolders()
        let holders: [PublicKey] = present.map(\.peer)
        if !connected.isSuperset(of: present) { retries = [:] }
        connected = present
        guard holders.count >= holdersNeeded else { return }
        let open: [DocumentStore.Held] = try await store.withoutCopy()
        let keys: Set<DocumentStore.Key> = Set(open.map(\.key))
        retries = retries.filter { keys.contains($0.key) }
        let due: [DocumentStore.Held] = open.filter {
            retries[$0.key].map { $0.due <= .now } ?? true
        }
        for held in due.takingTurns(upTo: Self.perAuthor, by: \.key.author) {
            try Task.checkCancellation()
            if let placed = try await place(held, among: holders) {
                try await store.note(holders: placed, of: held.key)
                // A holder that came back during the transfer was checked without this document.
                let ended: Set<PeerConnection> = present.subtracting(vault.connections)
                guard ended.contains(where: { placed.contains($0.peer) }) else { continue }
                try await store.note(holders: [], of: held.key)
                return
            }
            var pause: Duration = Self.pauses.lowerBound
            if let last = retries[held.key] { pause = min(last.pause * 2, Self.pauses.upperBound) }
            retries[held.key] = Retry(pause: pause, due: .now + pause)
        }
    }

    /// A holder that connects may have lost its disk, and one that has left is of no use.
    func checkCopies() async throws {
        let all: Set<PublicKey> = Set(try await vault.possibleHolders())
        let present: Set<PeerConnection> = try await connectionsWithHolders()
        let arrived: Set<PublicKey> = .init(present.subtracting(checked.connected).map(\.peer))
        var silent: Set<PublicKey> = []
        if !arrived.isEmpty || all != checked.all {
            silent = try await forgetLostCopies(asking: arrived, possibleHolders: all)
        }
        // A silent holder may still be catching up, and is asked again in the next round.
        checked.connected = present.filter { !silent.contains($0.peer) }
        checked.all = all
    }

    /// Marks each document for a new copy if one of its holders has left or lost its half.
    ///
    /// - Returns: the holders that did not respond. They are not asked about further documents.
    private func forgetLostCopies(asking arrived: Set<PublicKey>, possibleHolders: Set<PublicKey>)
        async throws -> Set<PublicKey>
    {
        var silent: Set<PublicKey> = []
        for held in try await store.withCopy() {
            try Task.checkCancellation()
            var isIntact: Bool = possibleHolders.isSuperset(of: held.holders)
            for holder in held.holders where arrived.contains(holder) {
                guard isIntact, !silent.contains(holder) else { continue }
                if let isHeld = try await isHeld(held, by: holder) {
                    isIntact = isHeld
                } else {
                    silent.insert(holder)
                }
            }
            if !isIntact { try await store.note(holders: [], of: held.key) }
        }
        return silent
    }

    private func connectionsWithHolders() async throws -> Set<PeerConnection> {
        let connections: [PeerConnection] = vault.connections
        let holders: [PublicKey] = try await vault.holders(among: connections.map(\.peer))
        return Set(connections.filter { holders.contains($0.peer) })
    }

    private func record(of held: DocumentStore.Held) async throws -> DocumentRecord? {
        guard let number = held.number,
            let record: DocumentRecord = try await vault.gateway.item(number),
            record.key == held.key, !record.value.isErased(at: vault.gateway.now)
        else { return nil }
        return record
    }

    /// Nil if the holder does not answer.
    private func isHeld(_ held: DocumentStore.Held, by holder: PublicKey) async throws -> Bool? {
        guard let record = try await record(of: held),
            let document = try await vault.intactFields(of: record)
        else { return true }
        guard !isObserver else {
            return await vault.ask(holder, vault.request(.collect, about: record))?.isComplete
        }
        let key: CopyKey = CopyKey(for: document, holders: held.holders)
        let name: Digest = holder == held.holders.first ? key.copyName : key.keyName
        return await vault.ask(holder, vault.request(.check, about: record, copy: name))?.isComplete
    }

    /// - Returns: the holder of the copy, and then that of its key; nil if none took it.
    private func place(_ held: DocumentStore.Held, among holders: [PublicKey]) async throws
        -> [PublicKey]?
    {
        guard try await store.isComplete(held.key), let record = try await record(of: held),
            let document = try await vault.intactFields(of: record)
        else { return nil }
        guard !isObserver else {
            return try await isHeld(held, by: holders[0]) == true ? holders : nil
        }
        // Every member ranks alike, so two that have the document often share one copy.
        let ranked: [PublicKey] = holders.sorted {
            Digest.sha256(record.commitment.bytes + $0.bytes).hex
                < Digest.sha256(record.commitment.bytes + $1.bytes).hex
        }
        let accounts: [PublicKey: UInt64] = try await vault.seatHolders()
        var pairs: [[PublicKey]] = []
        // A half on another node of this member would be lost with it, so that is the last resort.
        let own: UInt64? = accounts.first { $0.key.words == vault.node }?.value
        for candidates in [ranked.filter { accounts[$0] != own }, ranked] {
            for (index, first) in candidates.enumerated() {
                let second: PublicKey? = (candidates[index...] + candidates).first {
                    areApart(first, $0, accounts)
                }
                if let second, !pairs.contains([first, second]) { pairs.append([first, second]) }
            }
        }
        for pair in pairs where try await send(document, record, to: pair) { return pair }
        return nil
    }

    private func send(_ document: Document, _ record: DocumentRecord, to pair: [PublicKey])
        async throws -> Bool
    {
        let key: CopyKey = CopyKey(for: document, holders: pair)
        let check: ProtoCopyRequest = vault.request(.check, about: record, copy: key.copyName)
        guard let known = await vault.ask(pair[0], check) else { return false }
        if !known.isComplete {
            guard try await sendContents(document, record, key, to: pair[0]),
                await vault.ask(pair[0], check)?.isComplete == true
            else { return false }
        }
        // The key goes last, because its holder can compute the copy's name and write under it.
        var request: ProtoCopyRequest = vault.request(.store, about: record, copy: key.keyName)
        request.data = Data(key.bytes)
        return await vault.ask(pair[1], request) != nil
    }

    private func sendContents(
        _ document: Document, _ record: DocumentRecord, _ key: CopyKey, to holder: PublicKey
    ) async throws -> Bool {
        var request: ProtoCopyRequest = vault.request(.store, about: record, copy: key.copyName)
        request.data = Data(key.encrypt(document.bytes, part: DocumentStore.fieldsPart, offset: 0))
        request.fileBytes = UInt32(
            document.distinctAttachments.reduce(0) { sum, file in
                let chunks: Int = (file.size + Document.chunkBytes - 1) / Document.chunkBytes
                return sum + file.size + chunks * CopyKey.overhead
            })
        guard await vault.ask(holder, request) != nil else { return false }
        for file in document.distinctAttachments {
            let part: Int = try document.part(file.hash).part
            guard let bytes = try await vault.intactFile(file.hash, part: part, of: record) else {
                return false
            }
            for offset in stride(from: 0, to: bytes.count, by: Document.chunkBytes) {
                let chunk: [UInt8] = Array(bytes[offset...].prefix(Document.chunkBytes))
                request.part = UInt32(part)
                request.offset = UInt32(offset)
                request.data = Data(key.encrypt(chunk, part: part, offset: offset))
                guard await vault.ask(holder, request) != nil else { return false }
            }
        }
        return true
    }
}

extension Array {
    /// The first element of each author, then the second of each, up to a number of rounds.
    func takingTurns(upTo rounds: Int, by author: (Element) -> AccountID) -> [Element] {
        let groups: [[Element]] = [[Element]](Dictionary(grouping: self, by: author).values)
        return (0..<rounds).flatMap { round in
            groups.compactMap { $0.dropFirst(round).first }
        }
    }
}
