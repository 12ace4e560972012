import ArgumentParser
import Client
import Primitives

/// A command that acts on part of an offer. The ledger counts that part in the offer's unit.
protocol OfferQuantityCommand: ActionOptionsCommand, OperationCommand {}

extension OfferQuantityCommand {
    static var ownHelp: [String: String] {
        ["units": "Energy, such as 500kWh or 2MWh. A plain number is in the offer's unit."]
    }

    func actionInUnits() async throws -> Value {
        guard let kilowattHours = try CertificateArguments.count([given.texts["units"] ?? ""]),
            let entry = LogIndex(argument: typedSubject)
        else { return try filledAction() }
        let offer: V1.Offer = try await signing.client.get(.offer(entry))
        let unit: UInt64 = offer.unit == .eac ? WattHours.drecsPerEAC : 1
        guard kilowattHours.isMultiple(of: unit) else {
            throw ClientFailure.refused("--quantity: this offer is sold in whole MWh")
        }
        return try filledAction(with: ["units": String(kilowattHours / unit)])
    }
}
