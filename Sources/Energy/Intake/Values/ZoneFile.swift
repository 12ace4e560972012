import Foundation

/// A file of the system's tzdata (RFC 9636): when a place's clocks changed, and the rule by which
/// they go on.
struct ZoneFile: Sendable {
    /// Moments from which an offset holds, ascending, in seconds since 1970.
    private let changes: [Int]
    /// Seconds east of UTC from each change on.
    private let offsets: [Int]
    /// Before the first change.
    private let first: Int
    /// After the last one; nil where that goes on as it is.
    private let rule: ZoneRule?

    /// Nil where the system has no such zone.
    static func named(_ name: String) -> ZoneFile? {
        let isName = name.utf8.allSatisfy { byte in
            DecimalText.isDigit(byte)
                || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
                || [UInt8(ascii: "/"), UInt8(ascii: "_"), UInt8(ascii: "-"), UInt8(ascii: "+")]
                    .contains(byte)
        }
        guard isName, !name.hasPrefix("/"),
            let data = FileManager.default.contents(atPath: "/usr/share/zoneinfo/\(name)")
        else { return nil }
        return ZoneFile([UInt8](data))
    }

    /// Nil for what is no such file.
    init?(_ bytes: [UInt8]) {
        // The first block has 32-bit times, for programs that know no better; the second is whole.
        guard let old = Header(bytes, at: 0), old.version >= UInt8(ascii: "2"),
            let header = Header(bytes, at: Header.byteCount + old.byteCount(timeSize: 4))
        else { return nil }
        var place = header.end
        let count = header.changes
        let isWhole = bytes.count >= header.end + header.byteCount(timeSize: 8)
        guard isWhole, header.types > 0 else { return nil }
        changes = (0..<count).map { ZoneFile.number(bytes, place + 8 * $0, 8) }
        place += 8 * count
        let kinds = bytes[place..<place + count].map { Int($0) }
        place += count
        let types = (0..<header.types).map { ZoneFile.number(bytes, place + 6 * $0, 4) }
        guard kinds.allSatisfy(types.indices.contains) else { return nil }
        offsets = kinds.map { types[$0] }
        first = types[0]
        let footer = bytes[(header.end + header.byteCount(timeSize: 8))...]
            .split(separator: UInt8(ascii: "\n"), maxSplits: 2)
        rule = footer.first.flatMap { ZoneRule(String(decoding: $0, as: UTF8.self)) }
    }

    func offset(at seconds: Int) -> Int {
        guard let last = changes.last, seconds < last else {
            return rule?.offset(at: seconds) ?? offsets.last ?? first
        }
        var (low, high) = (0, changes.count)
        while low < high {
            let middle = (low + high) / 2
            if changes[middle] <= seconds { low = middle + 1 } else { high = middle }
        }
        return low > 0 ? offsets[low - 1] : first
    }

    /// A signed number, the most significant byte first.
    private static func number(_ bytes: [UInt8], _ place: Int, _ size: Int) -> Int {
        let value = bytes[place..<place + size].reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
        return size == 8 ? Int(Int64(bitPattern: value)) : Int(Int32(truncatingIfNeeded: value))
    }

    private struct Header {
        static let byteCount = 44

        let version: UInt8
        /// Numbers of: UT marks, standard marks, leap seconds, changes, types, letters of names.
        private let counts: [Int]
        /// Where the block's data begins.
        let end: Int

        init?(_ bytes: [UInt8], at start: Int) {
            guard bytes.count >= start + Header.byteCount,
                bytes[start..<start + 4].elementsEqual("TZif".utf8)
            else { return nil }
            version = bytes[start + 4]
            counts = (0..<6).map { ZoneFile.number(bytes, start + 20 + 4 * $0, 4) }
            end = start + Header.byteCount
            guard counts.allSatisfy({ (0...100_000).contains($0) }) else { return nil }
        }

        var changes: Int { counts[3] }
        var types: Int { counts[4] }

        func byteCount(timeSize: Int) -> Int {
            counts[3] * (timeSize + 1) + counts[4] * 6 + counts[5] + counts[2] * (timeSize + 4)
                + counts[1] + counts[0]
        }
    }
}
