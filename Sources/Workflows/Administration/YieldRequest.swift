import Catalogue
package import Client
package import Primitives
import SwiftProtobuf
package import Wire

/// A new annual yield for a country, which keeps its distribution over the months.
package struct YieldRequest: Equatable, Sendable {
    /// The yield in force, in kWh per kWp and year.
    package enum Current: Equatable, Sendable {
        case own(UInt64)
        case networkDefault(UInt64)
    }

    package let country: CountryCode
    package let kilowattHours: UInt64
    package let source: String
    /// Nil for the earliest time that the network permits.
    package let effective: Timestamp?

    package init(country: CountryCode, kilowattHours: UInt64, source: String, effective: Timestamp?)
    {
        self.country = country
        self.kilowattHours = kilowattHours
        self.source = source
        self.effective = effective
    }

    package func preview(_ client: NodeClient) async throws -> (
        current: Current, action: ProtoTransactionBody.OneOf_Action
    ) {
        let yields = try await client.all(.yields(country: country))
        let change = ProtoSetYield.with {
            $0.country = country.description
            $0.effective = effective?.rawValue ?? 0
            $0.yield.kwhPerKwp = kilowattHours
            $0.yield.source = source
            $0.yield.monthFactorsPpm = yields.last?.monthFactorsPPM ?? []
        }
        if let own = yields.first(where: { $0.status == .inForce }) {
            return (.own(own.kilowattHoursPerKilowattPeak), .setYield(change))
        }
        let parameters = try await client.all(.parameters).first { $0.status == .inForce }?
            .parameters
        return (.networkDefault(parameters?.defaultYieldKwhPerKwp ?? 0), .setYield(change))
    }
}
