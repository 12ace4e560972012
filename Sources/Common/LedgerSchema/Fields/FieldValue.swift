package import Foundation
import Ledger
package import Primitives
package import Wire

/// What a field of one record holds.
package indirect enum FieldValue: Sendable {
    case none
    /// Not even a name.
    case absent
    case account(AccountID)
    case device(DeviceID)
    case project(PoolID)
    case series(SeriesID)
    /// As it travels: it may name no range.
    case drecs(ProtoRange)
    case entry(LogIndex)
    case redemption(LogIndex)
    case reservation(LogIndex)
    case verification(LogIndex)
    case offer(LogIndex)
    case block(Height)
    case transaction(Digest)
    case country(String)
    case time(Timestamp)
    case wattHours(UInt64)
    case kilowattHours(UInt64)
    case watts(UInt64)
    case units(UInt64)
    case number(UInt64)
    case small(Int64)
    case flag(Bool)
    case bytes(Data)
    case text(String)
    case code(String)
    case choice(Choice)
    case roles(UInt32)
    case record(RecordType, [FieldValue])
    case list([FieldValue])
}
