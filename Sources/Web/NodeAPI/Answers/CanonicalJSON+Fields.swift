import Ledger
import LedgerSchema
import Primitives
package import Wire

/// Records as the catalogue describes them.
extension CanonicalJSON {
    init<Record: Described>(_ record: Record) { self.init(record, as: Record.fields) }

    init<Record>(_ record: Record, as fields: Fields<Record>) {
        self = CanonicalJSON(fields.type, fields.values(of: record))
    }

    /// The same with what devices, reads and transactions have besides their fields.
    ///
    /// - Parameter network: the network's hash, which a device's DID and a claim's names cover.
    init<Record>(_ record: Record, as fields: Fields<Record>, network: Digest) {
        self =
            switch record {
            case let device as DeviceRecord:
                CanonicalJSON(device).with(["did": .id(DeviceDID(device.id, network: network))])
            case let read as ReadRecord:
                CanonicalJSON(read).with(
                    CanonicalJSON(claimOf: read.window, network: network).object ?? [:])
            case let transaction as TransactionRecord: CanonicalJSON(final: transaction)
            default: CanonicalJSON(record, as: fields)
            }
    }

    static func history(after base: FinalHeader?) -> CanonicalJSON {
        CanonicalJSON(base.map(ChainAnswers.history.value) ?? FieldValue.none)
    }

    init(final record: TransactionRecord) {
        self = CanonicalJSON(record).with([
            "status": "final",
            "action": record.body.action.map { CanonicalJSON($0) } ?? .null,
            "events": .array(record.receipt.events.compactMap(\.event).map { CanonicalJSON($0) }),
        ])
    }

    init(_ value: FieldValue) {
        self =
            switch value {
            case .none, .absent: .null
            case .account(let id): .id(id)
            case .device(let id): .id(id)
            case .project(let id): .id(id)
            case .series(let id): .id(id)
            case .drecs(let range): CanonicalJSON(range)
            case .entry(let index), .redemption(let index), .reservation(let index),
                .verification(let index), .offer(let index):
                .unsigned(index.rawValue)
            case .block(let height): .unsigned(height.rawValue)
            case .transaction(let id): .id(id)
            case .country(let text), .text(let text), .code(let text): .string(text)
            case .time(let time): .id(time)
            case .wattHours(let number), .kilowattHours(let number), .watts(let number),
                .number(let number):
                .unsigned(number)
            case .units(let micro): .string(micro.millionth)
            case .small(let number): .integer(number)
            case .flag(let flag): .boolean(flag)
            case .bytes(let bytes): .hex(bytes)
            case .choice(let choice):
                choice.name.map { .string($0) } ?? .integer(Int64(choice.number))
            case .roles(let bits): .roles(bits)
            case .record(let type, let values): CanonicalJSON(type, values)
            case .list(let values): .array(values.map { CanonicalJSON($0) })
            }
    }

    private init(_ type: RecordType, _ values: [FieldValue]) {
        var members: [String: CanonicalJSON] = [:]
        members.reserveCapacity(values.count + 3)
        for (field, value) in zip(type.fields, values) {
            if case .absent = value { continue }
            members[field.name] = CanonicalJSON(value)
        }
        self = .object(members)
    }

    /// What a transaction asks for: its name and its fields.
    package init(_ action: ProtoTransactionBody.OneOf_Action) {
        let (name, action) = (ActionName(action), action.described)
        self = CanonicalJSON(action.type, action.values()).with(["name": .string("\(name)")])
    }

    /// What a transaction caused: the event's name and its fields.
    package init(_ event: ProtoEvent.OneOf_Event) {
        let event = event.described
        self = CanonicalJSON(event.type, event.values()).with(["name": .string(event.name.rawValue)]
        )
    }

    /// The names of a read's claim, which anybody can compute from its other members.
    init(claimOf window: ReadWindow, network: Digest) {
        let evidence = window.evidenceHash(network: network)
        self = [
            "evidenceHash": .id(evidence),
            "claimId": .id(window.claimID(network: network, evidence: evidence)),
            "methodId": .string(window.methodID),
        ]
    }
}
