import Foundation
package import Ledger
package import Localization
package import Primitives
package import SwiftProtobuf
import Wire

/// Records that a list has: how it is called and narrowed down, and where its items are.
package protocol Listed: Described {
    /// Where a list goes on; addresses of pages have its description.
    associatedtype Position: Comparable, Hashable, CustomStringConvertible, Sendable

    static var list: ListDescription<Self> { get }
    /// Whether the latest item comes first.
    static var isDescending: Bool { get }
    var position: Position { get }
    /// As cursors have it; nil for text that is none.
    static func position(_ text: String) -> Position?
    static func text(of position: Position) -> String
    /// A page of a list; however rare an item is, it takes a bounded number of looks.
    static func page(
        _ query: ListQuery<Self>, behind position: Position?, limit: Int,
        from records: some RecordReader
    ) throws -> ListPage<Self, Position>
    /// How many items a list has, counted up to a limit.
    static func count(
        _ query: ListQuery<Self>, upTo limit: Int, in records: some RecordReader
    ) throws -> ListCount
}

/// What people and programs know of a list.
package struct ListDescription<Item>: Sendable {
    /// In its address, its cursors and its file: `retirements`.
    package let name: String
    package let title: Phrase
    /// `3 devices`
    package let count: @Sendable (UInt64) -> Phrase
    /// What lists them on the command line: `retirement list`.
    package let verb: String
    /// What has to be known to read it.
    package let note: Phrase?
    /// Whether it is a part of the history, of which a node may hold the end alone.
    package let isHistory: Bool
    package let filters: [Filter<Item>]
    /// Of its JSON and CSV.
    package var path: String { "/v1/" + name }

    package init(
        _ name: String, _ title: Phrase, verb: String,
        count: @escaping @Sendable (UInt64) -> Phrase,
        note: Phrase? = nil, isHistory: Bool = false, filters: [Filter<Item>]
    ) {
        self.name = name
        self.title = title
        self.count = count
        self.verb = verb
        self.note = note
        self.isHistory = isHistory
        self.filters = filters
    }
}

/// Items that are found by a number.
package protocol NumberedItem: Listed where Position == UInt64 {
    static var numbers: ItemNumbers { get }
    /// Nil where there is none.
    static func read(_ number: UInt64, from records: some RecordReader) throws -> Self?
}

/// Which numbers a list's items have, and how cursors write them.
package enum ItemNumbers: Sendable {
    /// `A17`, ascending.
    case accounts
    case devices
    case projects
    /// Entries of the log that are here, the latest first.
    case entries
    /// Leaves of the state by the entry that made them, the latest first.
    case leaves(StateKind)

    package var isDescending: Bool {
        switch self {
        case .accounts, .devices, .projects: false
        case .entries, .leaves: true
        }
    }
}

extension NumberedItem {
    package static var isDescending: Bool { numbers.isDescending }

    package static func position(_ text: String) -> UInt64? {
        switch (numbers, Identifier(text)) {
        // Addresses of pages may have the plain number.
        case (.accounts, .block(let number)), (.devices, .block(let number)),
            (.projects, .block(let number)):
            number.rawValue
        case (.accounts, .account(let id)): id.rawValue
        case (.devices, .device(let id)): id.rawValue
        case (.projects, .project(let id)): id.rawValue
        case (.entries, _), (.leaves, _): UInt64(decimal: text)
        default: nil
        }
    }

    package static func text(of position: UInt64) -> String {
        switch numbers {
        case .accounts: AccountID(position).description
        case .devices: DeviceID(position).description
        case .projects: PoolID(position).description
        case .entries, .leaves: String(position)
        }
    }

    package static func page(
        _ query: ListQuery<Self>, behind position: UInt64?, limit: Int,
        from records: some RecordReader
    ) throws -> ListPage<Self, UInt64> {
        try records.page(query, behind: position, limit: limit)
    }

    package static func count(
        _ query: ListQuery<Self>, upTo limit: Int, in records: some RecordReader
    ) throws -> ListCount {
        try records.count(query, upTo: limit)
    }
}

/// What records are put together from: the state, and what a store keeps beside it.
package protocol RecordReader {
    var time: Timestamp { get }
    var state: any StateReader { get }
    func oversight(of subject: OversightSubject) throws -> Oversight
    func message<Value: Message>(_ type: Value.Type, for key: StateKey) throws -> Value?
    /// Nil where the entry itself is not held.
    func transactionID(at entry: LogIndex) throws -> Digest?
    func transaction(at entry: LogIndex) throws -> TransactionRecord?
    /// A device as it is now.
    func device(_ id: DeviceID) throws -> DeviceRecord?
    func project(_ id: PoolID) throws -> PoolRecord?
    /// The facts about a lot beyond its status.
    func findings(about lot: LotRecord) throws -> [Standing.Fact]
    func refills(in range: DRECRange) throws -> [RefillRecord]
    /// The D-RECs that an entry retired because their registry had; nil if there are none.
    func registryRetirement(at entry: LogIndex) throws -> RetirementRecord?

    func page<Item: NumberedItem>(
        _ query: ListQuery<Item>, behind number: UInt64?, limit: Int
    ) throws -> ListPage<Item, UInt64>
    func count<Item: NumberedItem>(
        _ query: ListQuery<Item>, upTo limit: Int
    ) throws -> ListCount
    func lots(
        _ query: ListQuery<LotRecord>, behind position: LotPosition?, limit: Int
    ) throws -> ListPage<LotRecord, LotPosition>
    func certificates(
        _ query: ListQuery<CertificateRecord>, behind position: LotPosition?, limit: Int
    ) throws -> ListPage<CertificateRecord, LotPosition>
}
