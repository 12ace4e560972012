import Client
package import Connectors
import Foundation
import GRDB
package import PortalCore

extension Site {
    /// Parts of the names of counters that rise while a battery discharges. The first three are the
    /// output of Growatt's and Sungrow's inverters, whatever their names suggest.
    fileprivate static let dischargeNames: [String] = [
        "pvenergytotal", "eactotal", "total_power_yields", "discharg",
    ]

    /// Only meaningful for an inbox's series.
    package var mayIncludeDischarge: Bool {
        let name: String = title.lowercased()
        return Self.dischargeNames.contains { name.contains($0) }
    }
}

extension Connection {
    /// Whether the energy that it fetches from its vendor may include a battery's discharge.
    package func mayIncludeDischarge(_ connector: Connector, _ portalKey: [UInt8]) -> Bool {
        connector.mayIncludeDischarge(answers: secrets(portalKey)?.answers ?? [:])
    }
}

extension PortalStore {
    /// Whether a proposed counter of an inbox may include a battery's discharge.
    package func proposesDischarge(in inbox: Int64) async throws -> Bool {
        let tests: [SQL] = Site.dischargeNames.map { "instr(lower(title), \($0))" }
        let named: SQL = tests.joined(separator: " OR ")
        return try await count(
            "site WHERE connection = \(inbox) AND stage = 'proposed' AND (\(named))") > 0
    }
}
