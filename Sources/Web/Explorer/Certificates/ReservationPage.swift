import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Energy that a buyer secured before it was generated, and how far it has come.
struct ReservationPage: Sendable {
    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        guard let number = UInt64(decimal: asked.id),
            let record: ReservationRecord = try await gateway.item(number)
        else {
            return Notices.notFound(
                Phrase("Reservation {number}", ["number": PhraseValue.user(asked.id)]))
        }
        let now = Timestamp(UInt64(max(0, Date.now.timeIntervalSince1970)))
        var names = AccountNames(gateway)
        let (terms, value) = (record.value.terms, record.value)
        let buyer = try await names.link(AccountID(value.buyer))
        let during = Words.during(from: Timestamp(terms.start), to: Timestamp(terms.end))
        let request =
            terms.target == 0
            ? tr(
                "{buyer} wants all energy of {count} device, generated {during}.",
                plural: "{buyer} wants all energy of {count} devices, generated {during}.",
                count: value.devices.count, ["buyer": buyer, "during": during])
            : tr(
                "{buyer} wants {amount} kWh of {count} device, generated {during}.",
                plural: "{buyer} wants {amount} kWh of {count} devices, generated {during}.",
                count: value.devices.count,
                ["buyer": buyer, "amount": terms.target, "during": during])
        let delivered = tr(
            "{count} kWh has been delivered.", plural: "{count} kWh have been delivered.",
            count: value.completed)
        let months = try await gateway.reservedMonths(of: value.projects.map { PoolID($0) })
        let table = HTML.table(
            tr("By the month of generation. Late: delivered after the period"),
            [.text(tr("Month")), .number("kWh"), .number(tr("Of which late"))],
            months.map { row in
                [
                    row.month.ordinal == 0
                        ? tr("Before this node’s history")
                        : HTML(Language.current.month(row.month)),
                    HTML(Words.kilowattHours(row.energy.rawValue)),
                    HTML(Words.kilowattHours(row.late.rawValue)),
                ]
            })
        let all = try await HTML.facts(of: record, names: &names)
        var deliveries = months.isEmpty ? HTML.paragraph(tr("Nothing yet.")) : table
        if let waiting = try await gateway.market?.waiting(for: record.entry, of: nil).explanation {
            deliveries += .notice(HTML(waiting), .waiting)
        }
        return Page(
            title: Phrase("Reservation {number}", ["number": String(number)]),
            body: """
                \(HTML.lead(request, delivered, HTML(value.state(at: now))))\
                <p>\(Phrase(sentences: terms.conditions))</p>
                \(HTML.section(tr("Deliveries"), deliveries))
                \(HTML.folded(tr("Its terms in full"), all))
                """,
            json: "/v1/reservations/\(number)", path: "/reservations/\(number)",
            commands: ["drec reservation show \(number)"])
    }
}
