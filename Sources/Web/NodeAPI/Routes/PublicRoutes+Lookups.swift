import Gateway
import Ledger
import LedgerSchema
import Primitives

/// Lists of the records that the query names, so that a client needs no request per table row.
extension PublicRoutes {
    /// A page of summaries ends after this many readings, which bounds the work of one request.
    private static let readsPerPage = 2 * LedgerLimits.readsPerTransaction

    static let suspendedDevices: Fields<[DeviceID]> = Fields("SuspendedDevices") {
        Field("devices", .list(.device)) { $0.map(\.rawValue) }
    }

    func addLookups(to table: inout RouteTable) {
        table.read(
            "/v1/suspended-devices", "The `devices` that are suspended, or whose owners are.",
            as: Self.suspendedDevices, taking: ["devices"]
        ) { try await gateway.suspended(among: $0.devices()) }
        table.list(
            "/v1/keys", "The keys that `ids` names.", of: KeyRecord.fields, taking: ["ids"]
        ) { asked in
            let keys = try asked.ids(.key) ?? []
            return .lookup("keys", keys, budget: .max) { (try await gateway.key($0), 0) }
        }
        table.list(
            "/v1/read-summaries", "The period and energy of the readings of the entries `ids`.",
            of: ReadSummary.fields, taking: ["ids"]
        ) { asked in
            let entries = try asked.ids(.entry) ?? []
            return .lookup("read-summaries", entries, budget: PublicRoutes.readsPerPage) { entry in
                let reads =
                    try await gateway.reads(
                        by: entry, from: 0, limit: LedgerLimits.readsPerTransaction) ?? []
                return (ReadSummary(reads), reads.count)
            }
        }
    }
}
