import Client
import Intake
package import Primitives

/// The device of a row in an uploaded table.
package struct NumberedDevice: Codable, Sendable {
    let line: Int
    private let name: String
    private let id: String
    private let owner: String

    init?(_ outcome: DeviceOutcome, owner: AccountID) {
        guard let device = outcome.device, let row = outcome.row else { return nil }
        line = outcome.line
        name = row.writtenName
        id = device.description
        self.owner = owner.description
    }

    package var json: CanonicalJSON {
        [
            "line": .integer(Int64(line)), "externalId": .string(name), "id": .string(id),
            "owner": .string(owner),
        ]
    }
}
