import Catalogue
import Client
import Ledger
import Markup
import Primitives

/// Energy that is promised, vouched for and sold.
extension EntrySentences {
    /// Nil for what is none of that.
    mutating func sale(_ entry: CanonicalJSON) async throws -> HTML? {
        let action = entry["action"] ?? .null
        let isOwn = entry.text("account") == "\(account)"
        switch ActionName.allCases.first(where: { "\($0)" == action.text("name") }) {
        case .reserve:
            let target = action.number("targetKilowattHours") ?? 0
            return "Asked for \(target == 0 ? "all energy" : "\(grouped: target) kWh") of devices"
        case .answerReservation:
            let count = DeviceRanges(action.text("devices"))?.count ?? 0
            let verb: HTML = action["declined"] == true ? "Declined" : "Promised"
            return "\(verb) the energy of \(count: count, "device", "devices")"
        case .submitEvidence:
            let energy = EntrySentences.event(.readsAccepted, of: entry)?.number("wattHours") ?? 0
            return "Sent readings of \(decimal: energy.thousandth) kWh to be vouched for"
        case .revokeAttestation: return "Revoked an attestation"
        case .issue:
            let issues = EntrySentences.event(.energyIssued, of: entry)?["issues"]?.array ?? []
            let energy = issues.reduce(0) { $0 + $1.wattHours }
            return "Issued \(decimal: energy.thousandth) kWh of verified energy"
        case .offer:
            return "Offered \(action.text("range")) for \(decimal: action.text("price")) EDM each"
        case .buy:
            let sold = EntrySentences.event(.sold, of: entry)
            let price = sold?.text("gross") ?? ""
            let what: HTML = "\(sold?.text("range") ?? "") for \(decimal: price) EDM"
            return isOwn
                ? "Bought \(what)" : "Sold \(what) to \(try await name(entry.text("account")))"
        case .transferUnits:
            let amount = action.text("amount")
            return isOwn
                ? "Sent \(decimal: amount) EDM to \(try await name(action.text("to")))"
                : "Received \(decimal: amount) EDM from \(try await name(entry.text("account")))"
        default: return nil
        }
    }
}
