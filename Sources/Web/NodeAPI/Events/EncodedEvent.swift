import Gateway
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// One event, ready to be told: the same bytes for every listener.
package struct EncodedEvent: Sendable {
    package let kind: EventKind
    package let place: EventPlace
    /// When it happened, by its block: RFC 3339.
    package let time: String
    /// Canonical JSON.
    package let json: [UInt8]
    /// Whom and what it concerns.
    let accounts: Set<AccountID>
    let devices: Set<DeviceID>

    /// As the receiver of a webhook gets it: the envelope of Standard Webhooks.
    package var message: [UInt8] {
        Array(#"{"data":"#.utf8) + json
            + Array(#","timestamp":"\#(time)","type":"drec.\#(kind.rawValue)"}"#.utf8)
    }

    /// As the stream has it: `id`, `event`, `data` and an empty line.
    func frame(in network: Digest) -> [UInt8] {
        let id = EventID(place, of: network).text
        return Array("id: \(id)\nevent: \(kind.rawValue)\ndata: ".utf8) + json + [10, 10]
    }

    /// That a block is final.
    init(_ block: BlockRecord) {
        kind = .block
        place = .block(block.height)
        accounts = []
        devices = []
        let moment = CanonicalJSON.time(milliseconds: block.header.timeMilliseconds)
        time = moment.string ?? ""
        json =
            CanonicalJSON.object([
                "kind": .string(kind.rawValue), "block": .unsigned(block.header.height),
                "hash": .id(block.hash), "time": moment,
                "firstEntry": .unsigned(block.firstEntry.rawValue),
                "transactionCount": .unsigned(block.transactionCount),
                "logSize": .unsigned(block.header.logSize), "logRoot": .hex(block.header.logRoot),
            ]).canonicalBytes
    }

    /// One of the events of a transaction.
    ///
    /// - Parameters:
    ///   - number: which one, from 0.
    ///   - devices: those whose reads the transaction has.
    init(
        _ event: ProtoEvent.OneOf_Event, number: UInt64, of record: TransactionRecord,
        devices: Set<DeviceID>
    ) {
        kind = event.described.kind
        place = .event(record.index, number: number)
        accounts = event.accounts.union([AccountID(record.body.account)])
        self.devices = kind == .reads || kind == .mint ? devices : event.devices
        let moment = CanonicalJSON.time(record.receipt.time)
        time = moment.string ?? ""
        json =
            CanonicalJSON.object([
                "kind": .string(kind.rawValue), "block": .unsigned(record.height.rawValue),
                "entry": .unsigned(record.index.rawValue), "number": .unsigned(number),
                "time": moment, "transaction": .id(record.id),
                "account": .account(record.body.account), "event": CanonicalJSON(event),
            ]).canonicalBytes
    }
}

/// The events of one final block, the block itself last.
package struct EncodedBlock: Sendable {
    package let height: Height
    /// Entries of the log up to and with this block.
    let logSize: UInt64
    package let events: [EncodedEvent]
    /// Bytes that it holds, more or less.
    let size: Int

    init(_ block: BlockRecord, events: [EncodedEvent]) {
        height = block.height
        logSize = block.header.logSize
        self.events = events + [EncodedEvent(block)]
        size = self.events.reduce(0) {
            $0 + $1.json.count + 8 * ($1.accounts.count + $1.devices.count) + 128
        }
    }
}

extension ProtoEvent.OneOf_Event {
    /// The accounts that it names.
    fileprivate var accounts: Set<AccountID> {
        Set(ids { if case .account(let id) = $0, id.rawValue != 0 { id } else { nil } })
    }

    /// The devices that it names, but for those of reads.
    fileprivate var devices: Set<DeviceID> {
        if case .devicesRegistered(let value) = self {
            let (end, isOver) = value.first.addingReportingOverflow(UInt64(value.count))
            return isOver ? [] : Set((value.first..<end).map { DeviceID($0) })
        }
        return Set(ids { if case .device(let id) = $0 { id } else { nil } })
    }

    /// What its fields and those of the records in them name.
    private func ids<ID>(_ read: (FieldValue) -> ID?) -> [ID] {
        var found: [ID] = []
        func look(at values: [FieldValue]) {
            for value in values {
                switch value {
                case .record(_, let values), .list(let values): look(at: values)
                default: if let id = read(value) { found.append(id) }
                }
            }
        }
        look(at: described.values())
        return found
    }
}
