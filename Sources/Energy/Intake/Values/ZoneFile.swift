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
        guard
            name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "/_-+".contains($0)) }),
            !name.hasPrefix("/"),
            let data = FileManager.default.contents(atPath: "/usr/share/zoneinfo/\(name)")
        else { return nil }
        return ZoneFile([UInt8](data))
    }

    /// Nil for what is no such file.
    init?(_ bytes: [UInt8]) {
        // The first block has 32-bit times, for programs that know no better; the second is whole.
        guard let old = Block(bytes, at: 0, timeSize: 4), bytes[4] >= UInt8(ascii: "2"),
            let block = Block(bytes, at: old.data.upperBound, timeSize: 8), block.types > 0
        else { return nil }
        var place = block.data.lowerBound
        let count = block.changes
        changes = (0..<count).map { ZoneFile.number(bytes, place + 8 * $0, 8) }
        place += 8 * count
        let kinds = bytes[place..<place + count].map { Int($0) }
        place += count
        let types = (0..<block.types).map { ZoneFile.number(bytes, place + 6 * $0, 4) }
        guard kinds.allSatisfy(types.indices.contains) else { return nil }
        offsets = kinds.map { types[$0] }
        first = types[0]
        let footer = bytes[block.data.upperBound...].split(
            separator: UInt8(ascii: "\n"), maxSplits: 2)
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

    private struct Block {
        let changes: Int
        let types: Int
        /// Where the bytes behind its header are.
        let data: Range<Int>

        init?(_ bytes: [UInt8], at start: Int, timeSize: Int) {
            let body: Int = start + 44
            guard bytes.count >= body, bytes[start...].starts(with: "TZif".utf8) else { return nil }
            // Numbers of: UT marks, standard marks, leap seconds, changes, types, letters of names.
            let counts: [Int] = (0..<6).map { ZoneFile.number(bytes, start + 20 + 4 * $0, 4) }
            guard counts.allSatisfy({ (0...100_000).contains($0) }) else { return nil }
            let sizes: [Int] = [1, 1, timeSize + 4, timeSize + 1, 6, 1]
            changes = counts[3]
            types = counts[4]
            data = body..<zip(counts, sizes).map(*).reduce(body, +)
            guard data.upperBound <= bytes.count else { return nil }
        }
    }
}
