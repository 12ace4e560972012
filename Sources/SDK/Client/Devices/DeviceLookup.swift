import Intake
import LedgerSchema
import Primitives
import Wire

/// Requests the devices and twins of a batch of rows together.
struct DeviceLookup: Sendable {
    struct Found: Sendable {
        /// Nil for a name that is not registered.
        var devices: [ExternalID: V1.Device?] = [:]
        var twins: [PlantLikeness: [DeviceTwins.Twin]] = [:]
    }

    private let client: NodeClient
    private let owner: AccountID
    private let rows: [(name: ExternalID, likeness: PlantLikeness?)]

    /// - Parameter isWanted: whether the devices of a likeness are needed.
    init(_ rows: [DeviceRow], _ signer: Signer, isWanted: (PlantLikeness) -> Bool) {
        client = signer.client
        owner = signer.account
        self.rows = rows.map { row in
            (
                row.externalID,
                PlantLikeness(row.details).flatMap { isWanted($0) ? $0 : nil }
            )
        }
    }

    func run() async throws -> Found {
        var found = Found()
        let known = try await client.devices(named: rows.map(\.name), of: owner)
        let devices = try await client.devices(known.values.map(\.id))
        var likenesses: Set<PlantLikeness> = []
        for (name, likeness) in rows {
            if let id = known[name]?.id {
                guard let device = devices[id] else { continue }
                found.devices[name] = device
                if let likeness, likeness != device.details.flatMap(PlantLikeness.init) {
                    likenesses.insert(likeness)
                }
            } else {
                found.devices[name] = .some(nil)
                if let likeness { likenesses.insert(likeness) }
            }
        }
        found.twins = try await client.resolve(Array(likenesses))
        return found
    }
}
