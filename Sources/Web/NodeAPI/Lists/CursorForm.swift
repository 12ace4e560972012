import LedgerSchema
import Primitives

/// How cursors write a place in a list.
struct CursorForm<Position: Sendable>: Sendable {
    /// Nil for text that is none.
    let read: @Sendable (String) -> Position?
    let write: @Sendable (Position) -> String
}

extension CursorForm where Position: CustomStringConvertible {
    /// As people write it.
    static func text(_ read: @escaping @Sendable (String) -> Position?) -> Self {
        Self(read: read, write: \.description)
    }
}

extension CursorForm where Position: Numbered {
    static var number: Self {
        Self(read: { UInt64(decimal: $0).map { Position($0) } }, write: { String($0.rawValue) })
    }
}

extension CursorForm<CivilMonth> {
    static let ordinal = Self(
        read: {
            UInt64(decimal: $0).flatMap { UInt32(exactly: $0) }.map { CivilMonth(ordinal: $0) }
        },
        write: { String($0.ordinal) })
}

extension CursorForm<YieldRecord.Position> {
    /// `KEN/1700000000`
    static let yield = Self(
        read: { text in
            let parts = text.split(separator: "/", omittingEmptySubsequences: false)
            guard parts.count == 2, let country = CountryCode(parts[0]),
                let effective = UInt64(decimal: parts[1])
            else { return nil }
            return YieldRecord.Position(country: country, effective: Timestamp(effective))
        }, write: { "\($0.country)/\($0.effective.rawValue)" })
}

extension CursorForm<DoubleVoteRecord.Position> {
    /// `3/1`
    static let doubleVote = Self(
        read: { text in
            let parts = text.split(separator: "/", omittingEmptySubsequences: false)
            guard parts.count == 2, let epoch = UInt64(decimal: parts[0]),
                let seat = UInt64(decimal: parts[1])
            else { return nil }
            return DoubleVoteRecord.Position(epoch: Epoch(epoch), seat: seat)
        }, write: { "\($0.epoch.rawValue)/\($0.seat)" })
}
