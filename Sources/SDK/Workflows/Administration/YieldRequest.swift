package import Client
import LedgerSchema
package import Primitives
import SwiftProtobuf
package import Wire

/// A new annual yield for a country.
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
    /// In parts per million, January first. Empty for equal months; nil to keep the country's own.
    package let monthFactors: [UInt64]?

    package init(
        country: CountryCode, kilowattHours: UInt64, source: String, effective: Timestamp?,
        monthFactors: [UInt64]? = nil
    ) {
        self.country = country
        self.kilowattHours = kilowattHours
        self.source = source
        self.effective = effective
        self.monthFactors = monthFactors
    }

    /// The transaction, and the yield that it replaces.
    package struct Preview: Sendable {
        package let current: Current
        package let action: ProtoTransactionBody.OneOf_Action
        /// Whether the country has month factors, and would lose them.
        package let discardsMonthFactors: Bool
    }

    package func preview(_ client: NodeClient) async throws -> Preview {
        let yields = try await client.all(.yields(country: country))
        let latestFactors: [UInt64] = yields.last?.monthFactorsPPM ?? []
        let change = ProtoSetYield.with {
            $0.country = country.description
            $0.effective = effective?.rawValue ?? 0
            $0.yield.kwhPerKwp = kilowattHours
            $0.yield.source = source
            $0.yield.monthFactorsPpm = monthFactors ?? latestFactors
        }
        return Preview(
            current: try await current(among: yields, client), action: .setYield(change),
            discardsMonthFactors: !latestFactors.isEmpty && change.yield.monthFactorsPpm.isEmpty)
    }

    private func current(among yields: [V1.Yield], _ client: NodeClient) async throws -> Current {
        if let own = yields.first(where: { $0.status == .inForce }) {
            return .own(own.kilowattHoursPerKilowattPeak)
        }
        let parameters = try await client.all(.parameters).first { $0.status == .inForce }?
            .parameters
        return .networkDefault(parameters?.defaultYieldKwhPerKwp ?? 0)
    }
}
