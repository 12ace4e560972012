import Catalogue
import Foundation
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// Energy that a buyer secured before it was generated, and how far it has come.
struct ReservationPage: Sendable {
    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        guard let number = UInt64(decimal: asked.id),
            let record: ReservationRecord = try await gateway.item(number)
        else { return Notices.notFound("Reservation \(asked.id)") }
        let now = Timestamp(UInt64(max(0, Date.now.timeIntervalSince1970)))
        var names = AccountNames(gateway)
        let (terms, value) = (record.value.terms, record.value)
        let target = terms.target == 0 ? "all energy" : "\(Digits.grouped(terms.target)) kWh"
        let months = try await gateway.reservedMonths(of: value.projects.map { ProjectID($0) })
        let table = HTML.table(
            "By the month of generation. Late: delivered after the period",
            [.text("Month"), .number("kWh"), .number("Of which late")],
            months.map { row in
                [
                    row.month.ordinal == 0
                        ? "Before this node’s history" : HTML(row.month.words),
                    HTML(Words.kilowattHours(row.energy.rawValue)),
                    HTML(Words.kilowattHours(row.late.rawValue)),
                ]
            })
        let all = try await HTML.facts(of: record, names: &names)
        return Page(
            title: "Reservation \(number)", heading: "Reservation \(number)",
            body: """
                <p class="lead">\(try await names.link(AccountID(value.buyer))) wants \(target) of \
                \(Digits.count(value.devices.count, "device", "devices")), generated \
                \(Words.during(from: Timestamp(terms.start), to: Timestamp(terms.end))). \
                \(grouped: value.completed) kWh have been delivered. \(value.state(at: now))</p>
                <p>\(terms.conditions.joined(separator: " "))</p>
                \(HTML.section("Deliveries", months.isEmpty ? "<p>Nothing yet.</p>\n" : table))
                \(HTML.folded("Its terms in full", all))
                """,
            json: "/v1/reservations/\(number)", path: "/reservations/\(number)",
            commands: ["drec reservation show \(number)"])
    }
}
