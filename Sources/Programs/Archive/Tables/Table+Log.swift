import Ledger
import LedgerSchema
import NodeAPI
import Primitives
import Wire

/// These two cover every kind of transaction, including future ones.
extension Table {
    static let entries: Table = Table(
        "entries",
        [
            Column<ArchiveEntry>.number("block") { $0.receipt.height },
            .time("time") { $0.receipt.time },
            .number("account") { $0.body.account },
            .word("action") { $0.body.action.map { ActionName($0) } },
            .text("id") { $0.transaction.id.hex },
            .word("channel") { $0.body.channel },
            .text("data", isOptional: true) { data(of: $0).map(text) },
        ], rows: { [$0] })

    static let events: Table = Table(
        "events",
        [
            Column<(offset: Int, element: ProtoEvent.OneOf_Event)>.number("position") { $0.offset },
            .text("kind") { $0.element.described.name.rawValue },
            .text("data") { text(CanonicalJSON($0.element)) },
        ], rows: { Array($0.events.enumerated()) })

    /// The action, and the members that only steps and rounds have. No action has members of those
    /// names, and entries from before rules 11 have none, so their rows stay as they were.
    private static func data(of entry: ArchiveEntry) -> CanonicalJSON? {
        var members: [String: CanonicalJSON] =
            CanonicalJSON(entry.record, as: TransactionRecord.stepFields).object ?? [:]
        switch entry.body.action {
        // It would repeat the table of devices at many times its size.
        case .registerDevices, nil: break
        case .some(let action): members.merge(CanonicalJSON(action).object ?? [:]) { $1 }
        }
        return members.isEmpty ? nil : .object(members)
    }

    private static func text(_ json: CanonicalJSON) -> String {
        String(decoding: json.canonicalBytes, as: UTF8.self)
    }
}
