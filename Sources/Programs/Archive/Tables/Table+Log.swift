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
            .text("data", isOptional: true) { entry in
                // It would repeat the table of devices at many times its size.
                if case .registerDevices = entry.body.action { return nil }
                return entry.body.action.map { text(CanonicalJSON($0)) }
            },
        ], rows: { [$0] })

    static let events: Table = Table(
        "events",
        [
            Column<(offset: Int, element: ProtoEvent.OneOf_Event)>.number("position") { $0.offset },
            .text("kind") { $0.element.described.name.rawValue },
            .text("data") { text(CanonicalJSON($0.element)) },
        ], rows: { Array($0.events.enumerated()) })

    private static func text(_ json: CanonicalJSON) -> String {
        String(decoding: json.canonicalBytes, as: UTF8.self)
    }
}
