import Foundation
import LedgerSchema
package import Primitives
import Wire
package import Workflows

/// The work of a standing order.
package enum OrderTerms: Equatable, Sendable {
    case move(MonthlyOrder)
    /// Requests registry certificates for the whole MWh that a reservation has delivered.
    case request(reservation: UInt64, programme: UInt64, OrderFrequency)
    /// A reviewer's standing approval, which has no schedule.
    case approve(ProductLine)

    package var productLine: ProductLine? {
        if case .approve(let line) = self { line } else { nil }
    }

    var frequency: OrderFrequency {
        if case .request(_, _, let frequency) = self { frequency } else { .monthly }
    }

    package var recipient: AccountID? {
        guard case .move(let order) = self, case .transfer(.account(let id)) = order.destination
        else { return nil }
        return id
    }
}

extension OrderTerms: Codable {
    /// The stored form, unchanged since 0.6.0, which stored a form's fields as they were typed.
    private struct Stored: Codable {
        static let redeem: String = "use"
        static let transfer: String = "transfer"

        var deed: String?
        var share: String?
        var most: String?
        var made: String?
        var madeFor: String?
        var madeBy: String?
        var minGrade: String?
        var beneficiary: String?
        var location: String?
        var purpose: String?
        var to: String?
        var reservation: String?
        var programme: String?
        var issuance: String?
        var anyYear: String?
        var line: ProductLine?
    }

    package init(from decoder: any Decoder) throws {
        let stored = try Stored(from: decoder)
        if let line = stored.line {
            self = .approve(line)
            return
        }
        func number(_ text: String?) -> UInt64? { text.flatMap { UInt64(decimal: $0) } }
        if let reservation = number(stored.reservation), let programme = number(stored.programme),
            let frequency = stored.issuance.flatMap(OrderFrequency.init(rawValue:))
        {
            self = .request(reservation: reservation, programme: programme, frequency)
            return
        }
        var destination = MonthlyOrder.Destination.transfer(Recipient(stored.to ?? ""))
        if stored.deed == Stored.redeem {
            guard let country = stored.location.flatMap(Country.named) else {
                throw CocoaError(.coderReadCorrupt)
            }
            destination = .redeem(
                Claim(
                    beneficiary: stored.beneficiary ?? "", location: country.code,
                    purpose: stored.purpose ?? ""))
        }
        var origin = EnergyOrigin()
        origin.country = stored.made.flatMap(Country.named)?.code
        origin.offTaker = stored.madeFor.flatMap(ProtoOffTaker.init(word:))
        origin.kind = stored.madeBy.flatMap(ProtoDeviceKind.init(word:))
        origin.minGrade = stored.minGrade.flatMap(ProtoGrade.init(word:))
        var order: MonthlyOrder = .init(
            destination, percent: number(stored.share) ?? 100, maximum: number(stored.most),
            origin: origin)
        order.takesAnyYear = stored.anyYear == "yes"
        self = .move(order)
    }

    package func encode(to encoder: any Encoder) throws {
        var stored: Stored
        switch self {
        case .approve(let line): stored = Stored(line: line)
        case .request(let reservation, let programme, let frequency):
            stored = Stored(
                deed: "request", reservation: "\(reservation)", programme: "\(programme)",
                issuance: frequency.rawValue)
        case .move(let order):
            switch order.destination {
            case .redeem(let claim):
                stored = Stored(
                    deed: Stored.redeem, beneficiary: claim.beneficiary,
                    location: claim.location.description, purpose: claim.purpose)
            case .transfer(let recipient):
                stored = Stored(deed: Stored.transfer, to: recipient.text)
            }
            if stored.deed == Stored.redeem { stored.anyYear = order.takesAnyYear ? "yes" : "no" }
            stored.share = "\(order.percent)"
            stored.most = order.maximum.map { "\($0)" }
            stored.made = order.origin.country?.description
            stored.madeFor = order.origin.offTaker.map { "\($0)" }
            stored.minGrade = order.origin.minGrade.map { "\($0)" }
            stored.madeBy = order.origin.kind.map { "\($0)" }
        }
        try stored.encode(to: encoder)
    }
}
