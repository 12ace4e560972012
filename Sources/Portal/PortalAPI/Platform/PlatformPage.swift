import Intake

/// A page of a list, numbered from 1.
struct PlatformPage: Sendable {
    static let sizeLimit: Int = 10_000
    private static let numberLimit: UInt64 = 1_000_000_000

    let number: Int
    let size: Int

    init(_ query: PlatformFields, size: Int) throws {
        let number: UInt64 = query["pagenumber"] == nil ? 1 : try query.number("pagenumber")
        guard (1...Self.numberLimit).contains(number) else {
            throw query.problem("pagenumber", "must be 1 to \(Self.numberLimit)")
        }
        self.number = Int(number)
        self.size = size
    }

    /// The query's `limit` sets the size, unless it is missing or 0.
    init(_ query: PlatformFields, usualSize: Int) throws {
        let limit: UInt64 = query["limit"] == nil ? 0 : try query.number("limit")
        guard limit <= Self.sizeLimit else {
            throw query.problem("limit", "must be at most \(Self.sizeLimit)")
        }
        try self.init(query, size: limit == 0 ? usualSize : Int(limit))
    }

    var rows: Range<Int> { (number - 1) * size..<number * size }

    func items<Item>(of all: [Item]) -> [Item] { Array(all[rows.clamped(to: all.indices)]) }

    func count(for total: Int) -> PlatformJSON { .number((total + size - 1) / size) }

    func json(_ name: String, _ items: [PlatformJSON], total: Int) -> PlatformJSON {
        [
            name: .array(items), "currentPage": .number(number), "totalPages": count(for: total),
            "totalCount": .number(total),
        ]
    }
}
