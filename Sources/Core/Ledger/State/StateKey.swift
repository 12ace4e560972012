package import Primitives

/// The key of a leaf: its kind and up to four words of id, ordered as their bytes are.
package struct StateKey: Hashable, Comparable, Sendable {
    package let kind: StateKind
    package let word0: UInt64
    package let word1: UInt64
    package let word2: UInt64
    package let word3: UInt64

    package init(
        _ kind: StateKind, _ word0: UInt64 = 0, _ word1: UInt64 = 0, _ word2: UInt64 = 0,
        _ word3: UInt64 = 0
    ) {
        self.kind = kind
        self.word0 = word0
        self.word1 = word1
        self.word2 = word2
        self.word3 = word3
    }

    /// Words that the kind does not use are zero in every key of it.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(word0 ^ UInt64(kind.rawValue) << 56)
        hasher.combine(word1)
        guard word2 | word3 != 0 else { return }
        hasher.combine(word2)
        hasher.combine(word3)
    }

    package static func < (left: StateKey, right: StateKey) -> Bool {
        if left.kind != right.kind { return left.kind.rawValue < right.kind.rawValue }
        if left.word0 != right.word0 { return left.word0 < right.word0 }
        if left.word1 != right.word1 { return left.word1 < right.word1 }
        if left.word2 != right.word2 { return left.word2 < right.word2 }
        return left.word3 < right.word3
    }

    /// The words that the kind uses.
    package var words: [UInt64] { Array([word0, word1, word2, word3].prefix(kind.wordCount)) }

    /// The kind's number and the id's words, big-endian: how stores keep and order keys.
    package var bytes: [UInt8] { withBytes { Array($0) } }

    /// Lends ``bytes`` without an allocation.
    package func withBytes<Value>(
        _ body: (UnsafeRawBufferPointer) throws -> Value
    ) rethrows -> Value {
        let words = (
            UInt64(kind.rawValue).bigEndian, word0.bigEndian, word1.bigEndian, word2.bigEndian,
            word3.bigEndian
        )
        return try withUnsafeBytes(of: words) { bytes in
            // The kind is the last byte of the first word.
            try body(UnsafeRawBufferPointer(rebasing: bytes[7..<(8 + 8 * kind.wordCount)]))
        }
    }

    private func storeID(into buffer: UnsafeMutableRawBufferPointer, at offset: Int) {
        let words = (word0, word1, word2, word3)
        withUnsafeBytes(of: words) { source in
            for index in 0..<kind.wordCount {
                let word = source.loadUnaligned(fromByteOffset: 8 * index, as: UInt64.self)
                buffer.storeBytes(
                    of: word.bigEndian, toByteOffset: offset + 8 * index, as: UInt64.self)
            }
        }
    }

    /// Nil unless the bytes are exactly what ``bytes`` gives for some key.
    package init?(bytes: some Collection<UInt8>) {
        let bytes = Array(bytes)
        guard let key = bytes.withUnsafeBytes({ StateKey(bytes: $0) }) else { return nil }
        self = key
    }

    /// The same for bytes in place: a store asks it once for each leaf.
    package init?(bytes: UnsafeRawBufferPointer) {
        guard let first = bytes.first, let kind = StateKind(rawValue: first),
            bytes.count == 1 + 8 * kind.wordCount
        else { return nil }
        func word(_ index: Int) -> UInt64 {
            guard index < kind.wordCount else { return 0 }
            let word = bytes.loadUnaligned(fromByteOffset: 1 + 8 * index, as: UInt64.self)
            return UInt64(bigEndian: word)
        }
        self.init(kind, word(0), word(1), word(2), word(3))
    }

    /// The leaf's path in the state tree: `SHA-256("drec/state/v1\0" ‖ kind ‖ 0x00 ‖ id)`.
    package var path: Digest {
        let prefix = StateKey.pathPrefixes[Int(kind.rawValue)]
        let count = prefix.count + 8 * kind.wordCount
        return withUnsafeTemporaryAllocation(byteCount: count, alignment: 8) { buffer in
            buffer.copyBytes(from: prefix)
            storeID(into: buffer, at: prefix.count)
            return Digest.sha256(UnsafeRawBufferPointer(buffer))
        }
    }

    private static let pathPrefixes: [[UInt8]] = {
        var prefixes = [[UInt8]](repeating: [], count: 256)
        for kind in StateKind.allCases {
            prefixes[Int(kind.rawValue)] = Array("drec/state/v1\0\(kind.name)\0".utf8)
        }
        return prefixes
    }()
}

extension StateKey {
    package static let counters = StateKey(.counters)

    package static func account(_ id: AccountID) -> StateKey { StateKey(.account, id.rawValue) }

    package static func key(_ key: PublicKey) -> StateKey { StateKey(.key, words: key.words) }

    package static func delegation(from: AccountID, to: AccountID) -> StateKey {
        StateKey(.delegation, from.rawValue, to.rawValue)
    }

    /// A device's revision that is in force from a moment on.
    package static func device(_ id: DeviceID, effective: UInt64) -> StateKey {
        StateKey(.device, id.rawValue, effective)
    }

    package static func externalID(_ hash: Digest) -> StateKey {
        StateKey(.externalID, words: hash)
    }

    package static func meterSerial(_ hash: Digest) -> StateKey {
        StateKey(.meterSerial, words: hash)
    }

    package static func deviceMonth(_ id: DeviceID, _ month: CivilMonth) -> StateKey {
        StateKey(.deviceMonth, id.rawValue, UInt64(month.ordinal))
    }

    package static func baseline(_ id: DeviceID) -> StateKey { StateKey(.baseline, id.rawValue) }

    package static func project(_ id: PoolID) -> StateKey { StateKey(.project, id.rawValue) }

    package static func defaultProject(of owner: AccountID, in country: CountryCode) -> StateKey {
        StateKey(.defaultProject, owner.rawValue, country.word)
    }

    package static func series(_ id: SeriesID) -> StateKey {
        StateKey(.series, id.project.rawValue, UInt64(id.vintage))
    }

    package static func segment(_ id: SeriesID, offset: UInt64) -> StateKey {
        StateKey(.segment, id.project.rawValue, UInt64(id.vintage), offset)
    }

    package static func lot(_ id: SeriesID, first: DRECSerial) -> StateKey {
        StateKey(.lot, id.project.rawValue, UInt64(id.vintage), first.rawValue)
    }

    package static func redemption(_ entry: LogIndex) -> StateKey {
        StateKey(.redemption, entry.rawValue)
    }

    package static func retirement(_ entry: LogIndex) -> StateKey {
        StateKey(.retirement, entry.rawValue)
    }

    /// A device's energy from a moment on.
    package static func assignment(_ id: DeviceID, start: UInt64) -> StateKey {
        StateKey(.assignment, id.rawValue, start)
    }

    package static func reservation(_ entry: LogIndex) -> StateKey {
        StateKey(.reservation, entry.rawValue)
    }

    package static func intake(_ entry: LogIndex) -> StateKey { StateKey(.intake, entry.rawValue) }

    package static func evidence(_ entry: LogIndex) -> StateKey {
        StateKey(.evidence, entry.rawValue)
    }

    package static func parameters(effective: UInt64) -> StateKey {
        StateKey(.parameters, effective)
    }

    package static func yield(_ country: CountryCode, effective: UInt64) -> StateKey {
        StateKey(.yield, country.word, effective)
    }

    package static func authorities(_ epoch: Epoch) -> StateKey {
        StateKey(.authorities, epoch.rawValue)
    }

    /// A hole in a series' axis, by the offset where it begins.
    package static func frozen(_ id: SeriesID, offset: UInt64) -> StateKey {
        StateKey(.frozen, id.project.rawValue, UInt64(id.vintage), offset)
    }

    package static func routePolicy(effective: UInt64) -> StateKey {
        StateKey(.routePolicy, effective)
    }

    package static func programme(_ number: UInt64, effective: UInt64) -> StateKey {
        StateKey(.programme, number, effective)
    }

    package static func attestor(_ id: AccountID) -> StateKey { StateKey(.attestor, id.rawValue) }

    package static func verification(_ entry: LogIndex) -> StateKey {
        StateKey(.verification, entry.rawValue)
    }

    /// EACs that were requested or issued together, by the first.
    package static func certificate(_ id: SeriesID, first: UInt64) -> StateKey {
        StateKey(.certificate, id.project.rawValue, UInt64(id.vintage), first)
    }

    package static func registryRetirement(_ id: SeriesID, first: UInt64) -> StateKey {
        StateKey(.registryRetirement, id.project.rawValue, UInt64(id.vintage), first)
    }

    /// A registry's number in one of its blocks: three words of the block's hash, and the number.
    package static func registryNumber(_ block: Digest, _ number: UInt64) -> StateKey {
        StateKey(.registryNumber, block.word0, block.word1, block.word2, number)
    }

    package static func facility(_ hash: Digest) -> StateKey { StateKey(.facility, words: hash) }

    package static func offer(_ entry: LogIndex) -> StateKey { StateKey(.offer, entry.rawValue) }

    package static func balance(_ id: AccountID) -> StateKey { StateKey(.balance, id.rawValue) }

    package static let supply = StateKey(.supply)

    /// Four words of an id that is 32 bytes long.
    private init(_ kind: StateKind, words: Digest) {
        self.init(kind, words.word0, words.word1, words.word2, words.word3)
    }

    /// The series that a series, segment, lot or frozen key belongs to.
    package var series: SeriesID {
        SeriesID(project: PoolID(word0), vintage: UInt32(truncatingIfNeeded: word1))
    }
}

extension CountryCode {
    /// The three letters as the low bytes of a word.
    package var word: UInt64 { bytes.reduce(0) { $0 << 8 | UInt64($1) } }

    /// The country of a state key's word; nil for what ``word`` never gives.
    package init?(word: UInt64) {
        guard word < 1 << 24 else { return nil }
        let bytes = [16, 8, 0].map { UInt8(truncatingIfNeeded: word >> UInt64($0)) }
        guard let code = CountryCode(String(decoding: bytes, as: UTF8.self)) else { return nil }
        self = code
    }
}
