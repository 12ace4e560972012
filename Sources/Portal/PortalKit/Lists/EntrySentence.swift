package import Client
import Ledger
import LedgerSchema
package import Localization
package import PortalCore
package import Primitives
import Wire

/// Describes a transaction to the users of one account.
package struct EntrySentence {
    let entry: V1.Transaction
    let account: AccountID
    let holders: [PublicKey: KeyHolder]
    private let names: AccountNames

    /// - Parameter names: of the accounts that ``accounts(in:)`` returns.
    package init(
        _ entry: V1.Transaction, for account: AccountID, names: AccountNames,
        holders: [PublicKey: KeyHolder] = [:]
    ) {
        self.entry = entry
        self.account = account
        self.names = names
        self.holders = holders
    }

    /// The accounts that the sentence may mention.
    package static func accounts(in entry: V1.Transaction) -> [AccountID] {
        let other: AccountID? =
            switch entry.action {
            case .trade(let action): action.to
            case .transferUnits(let action): action.to
            case .setAttestor(let action): action.account
            case .approveAccount(let action): action.account
            case .suspendAccount(let action): action.account
            case .changeDelegation(let action): action.delegate
            case .registerAccount: entry.events.first(V1.AccountRegistered.self)?.account
            case .buy: entry.events.first(V1.Sold.self)?.seller
            default: nil
            }
        return [entry.account, other].compactMap(\.self)
    }

    /// A headline without a full stop.
    package var phrase: Phrase {
        let name: Phrase = entry.action.name?.described.type.phrase ?? Phrase("Transaction")
        guard entry.events.first(V1.ProposalChanged.self)?.proposal != entry.entry else {
            return Phrase(
                "{who} proposed: {subject}", ["who": self.name(entry.account), "subject": name])
        }
        return certificates ?? sales ?? readings ?? accounts ?? name
    }

    var isOwn: Bool { entry.account == account }

    func name(_ id: AccountID) -> PhraseValue { .user(names[id]) }

    private func total(_ ranges: [DRECRange]) -> UInt64 { ranges.reduce(0) { $0 + $1.count } }

    /// Fractions matter only for small amounts.
    private func kilowattHours(_ wattHours: UInt64) -> PhraseValue {
        .number(wattHours < 10_000 ? wattHours.thousandth : String(wattHours / WattHours.perDREC))
    }

    package var certificates: Phrase? {
        switch entry.action {
        case .trade(let trade) where trade.to == account:
            return Phrase(
                "Received {amount} kWh from {name}",
                ["amount": total(trade.ranges), "name": name(entry.account)])
        case .trade(let trade):
            return Phrase(
                "Transferred {amount} kWh to {name}",
                ["amount": total(trade.ranges), "name": name(trade.to)])
        case .redeem(let claim):
            return Phrase(
                "Redeemed {amount} kWh for {name}",
                ["amount": total(claim.ranges), "name": PhraseValue.user(claim.beneficiary)])
        case .retire(let action):
            return Phrase("Wrote off {amount} kWh", ["amount": total(action.ranges)])
        case .issue, .mint:
            let issues =
                entry.events.all(V1.EnergyIssued.self).flatMap(\.issues)
                + entry.events.all(V1.EnergyPlaced.self).flatMap(\.issues)
            let amount = kilowattHours(issues.reduce(0) { $0 + $1.wattHours })
            return isOwn
                ? Phrase("Issued certificates for {amount} kWh", ["amount": amount])
                : Phrase(
                    "{name} issued certificates for {amount} kWh",
                    ["name": name(entry.account), "amount": amount])
        case .reserve(let request) where request.targetKilowattHours == 0:
            return Phrase("Asked to reserve all energy of some devices")
        case .reserve(let request):
            return Phrase("Asked to reserve {amount} kWh", ["amount": request.targetKilowattHours])
        case .answerReservation(let answer):
            let count = DeviceRanges(kept: answer.devices).count
            return answer.declined
                ? Phrase(
                    "Declined a reservation for {count} device",
                    plural: "Declined a reservation for {count} devices", count: count)
                : Phrase(
                    "Accepted a reservation for {count} device",
                    plural: "Accepted a reservation for {count} devices", count: count)
        default: return nil
        }
    }

    package var sales: Phrase? {
        switch entry.action {
        case .offer(let offer):
            return Phrase(
                "Offered {amount} kWh at {price} EDM per certificate",
                ["amount": offer.range.count, "price": PhraseValue.number("\(offer.price)")])
        case .buy:
            guard let sold = entry.events.first(V1.Sold.self) else { return nil }
            let amount = sold.range.count
            let price = PhraseValue.number("\(sold.gross)")
            return sold.seller == account
                ? Phrase(
                    "Sold {amount} kWh to {name} for {price} EDM",
                    ["amount": amount, "name": name(sold.buyer), "price": price])
                : Phrase(
                    "Bought {amount} kWh from {name} for {price} EDM",
                    ["amount": amount, "name": name(sold.seller), "price": price])
        case .commitDocument(let document)
        where document.commitment == nil && document.kind == .request:
            // Agreeing to a counter-offer withdraws the earlier request too.
            return Phrase("{name} replaced or withdrew a request", ["name": name(entry.account)])
        case .commitDocument(let document):
            return document.commitment == nil
                ? Phrase(
                    "{document}, withdrawn by {name}",
                    ["document": document.kind.phrase, "name": name(entry.account)])
                : Phrase(
                    "{document} from {name}",
                    ["document": document.kind.phrase, "name": name(entry.account)])
        case .openSale(let sale):
            return Phrase(
                "{name} put {amount} kWh into escrow",
                ["name": name(entry.account), "amount": total(sale.ranges)])
        case .inspect(let action): return action.step.phrase
        case .recall(let action):
            let ranges: [DRECRange] = entry.events.first(V1.RecallChanged.self)?.ranges ?? []
            return Phrase(
                "{step}: {amount} kWh", ["step": action.step.phrase, "amount": total(ranges)])
        case .settleSale(let settlement):
            let statuses: [ProtoSaleStep: ProtoSaleStatus] = [.paid: .paid, .deliver: .delivered]
            let status: Phrase = (statuses[settlement.step] ?? .cancelled).phrase
            // The ledger's entry knows the escrow's number, which is not the sale's.
            guard let sale = entry.events.first(V1.SaleChanged.self) else { return status }
            return Phrase(
                "Sale of {amount} kWh: {status}", ["amount": sale.kilowattHours, "status": status])
        case .transferUnits(let payment):
            let amount = PhraseValue.number("\(payment.amount)")
            return payment.to == account
                ? Phrase(
                    "Received {amount} EDM from {name}",
                    ["amount": amount, "name": name(entry.account)])
                : Phrase(
                    "Sent {amount} EDM to {name}", ["amount": amount, "name": name(payment.to)])
        default: return nil
        }
    }

    package var readings: Phrase? {
        let accepted = entry.events.first(V1.ReadsAccepted.self)
        let amount = kilowattHours(accepted?.wattHours ?? 0)
        return switch entry.action {
        case .registerDevices(let action):
            Phrase(
                "Registered {count} device", plural: "Registered {count} devices",
                count: action.devices.count)
        case .updateDevice(let action):
            Phrase("Changed the device {id}", ["id": "\(action.device)"])
        case .closeDevice(let action): Phrase("Closed the device {id}", ["id": "\(action.device)"])
        case .submitReads:
            Phrase(
                "Recorded {count} reading, {amount} kWh",
                plural: "Recorded {count} readings, {amount} kWh", count: accepted?.count ?? 0,
                ["amount": amount])
        case .submitEvidence:
            Phrase("Submitted readings of {amount} kWh for attestation", ["amount": amount])
        case .withdrawReads:
            Phrase(
                "Withdrew {count} reading", plural: "Withdrew {count} readings",
                count: entry.events.all(V1.ReadsWithdrawn.self).reduce(0) { $0 + $1.count })
        case .reviewEvidence(let review) where review.verdict == .release:
            Phrase("Released held readings")
        case .reviewEvidence:
            entry.events.first(V1.EvidenceReviewed.self)?.owner == entry.account
                ? Phrase("Withdrew held readings") : Phrase("Rejected held readings")
        case .attest: Phrase("Attested readings")
        case .revokeAttestation: Phrase("Revoked an attestation")
        default: nil
        }
    }
}
