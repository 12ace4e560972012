import Foundation
import GRDB
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// What lineage asks of an entry. One may have moved a thousand lots of which a question meets two,
/// and decoding the others would be most of the answer's cost.
struct LineageEntry {
    let id: Digest
    let index: LogIndex
    let height: Height
    let time: Timestamp
    let account: AccountID
    let channel: ProtoChannel
    let events: [ProtoEvent]
}

extension ChainAccess {
    /// An entry with those of its lots that meet one of some parts; nil where there is none.
    func lineageEntry(at index: LogIndex, meeting parts: [DRECRange]) throws -> LineageEntry? {
        guard index.rawValue <= maximumRow else { return nil }
        let statement = try direct(.lineageEntry)
        statement.bind(1, index.rawValue)
        return try statement.first { row in
            guard let id = Digest(bytes: row.bytes(0)), let signed = Submitted(row.bytes(2)),
                let outcome = Outcome(row.bytes(3), meeting: parts)
            else { throw StoreError.damaged("entry \(index)") }
            return LineageEntry(
                id: id, index: index, height: Height(row.number(1)), time: outcome.time,
                account: signed.account, channel: signed.channel, events: outcome.events)
        }
    }
}

/// Who acted, and how it was recorded.
private struct Submitted {
    let account: AccountID
    let channel: ProtoChannel

    init?(_ bytes: UnsafeRawBufferPointer) {
        var envelope = MessageReader(bytes)
        guard let body = envelope.content(1) else { return nil }
        var reader = MessageReader(body)
        guard reader.number(1) > 0, reader.content(2) != nil else { return nil }
        account = AccountID(reader.number(3))
        while reader.content(4) != nil {}
        guard account.rawValue > 0, reader.number(5) > 0,
            let channel = ProtoChannel(rawValue: Int(clamping: reader.number(6)))
        else { return nil }
        self.channel = channel
    }
}

/// What came of it.
private struct Outcome {
    let time: Timestamp
    let events: [ProtoEvent]

    /// - Returns: nil where the bytes are no canonical receipt.
    init?(_ receipt: UnsafeRawBufferPointer, meeting parts: [DRECRange]) {
        var reader = MessageReader(receipt)
        _ = (reader.number(1), reader.number(2))
        time = Timestamp(reader.number(3))
        var events: [ProtoEvent] = []
        while let content = reader.content(4) {
            guard let event = ProtoEvent(content, meeting: parts) else { return nil }
            events.append(event)
        }
        // The first step of an operation's later round names the round before.
        _ = reader.number(5)
        guard reader.isComplete else { return nil }
        self.events = events
    }
}

extension ProtoEvent {
    fileprivate init?(_ bytes: UnsafeRawBufferPointer, meeting parts: [DRECRange]) {
        var reader = MessageReader(bytes)
        let moved = reader.message(12) { ProtoLotsMoved(&$0, meeting: parts) }
        if let moved {
            guard reader.isComplete else { return nil }
            self = .with { $0.lotsMoved = moved }
        } else if let other = try? ProtoEvent(serializedBytes: Data(bytes)) {
            self = other
        } else {
            return nil
        }
    }
}

extension ProtoLotsMoved {
    fileprivate init(_ reader: inout MessageReader, meeting parts: [DRECRange]) {
        self.init()
        let number = reader.number(1, atMost: 1 << 31)
        action = ProtoLotsAction(rawValue: Int(clamping: number)) ?? action
        while let lot = reader.message(2, { ProtoLotRecord(&$0, meeting: parts) }) {
            if let lot { consumed.append(lot) }
        }
        while let lot = reader.message(3, { ProtoLotRecord(&$0, meeting: parts) }) {
            if let lot { created.append(lot) }
        }
    }
}

extension ProtoLotRecord {
    /// - Returns: nil where no part meets it; it is read to its end all the same.
    fileprivate init?(_ reader: inout MessageReader, meeting parts: [DRECRange]) {
        let range = reader.message(1) { reader in
            (reader.number(1), reader.number(2), reader.number(3), reader.number(4))
        }
        let (owner, state, entry) = (
            reader.number(2), reader.number(3, atMost: 1 << 31), reader.number(4)
        )
        guard let (project, vintage, first, last) = range,
            parts.contains(where: { part in
                part.series.project.rawValue == project && part.series.vintage == vintage
                    && part.first.rawValue <= last && part.last.rawValue >= first
            })
        else { return nil }
        self.init()
        self.range = .with {
            $0.project = project
            $0.vintage = UInt32(truncatingIfNeeded: vintage)
            $0.first = first
            $0.last = last
        }
        self.owner = owner
        self.entry = entry
        status = ProtoLotStatus(rawValue: Int(state)) ?? status
    }
}
