import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

extension RecallRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let producer: HTML = try await renderer.name(value.terms.producer)
        var details: [HTML] = [
            tr("Recall {number}", ["number": String(entry.rawValue)]),
            .date(Timestamp(value.opened)),
        ]
        for reviewer in [value.opener, value.confirmer] where reviewer > 0 {
            details.append(try await renderer.other(reviewer))
        }
        if owed > 0 {
            details.append(tr("The producer still owes {amount} kWh.", ["amount": owed]))
        }
        return .item(
            .warning, tone: status.isInForce ? "bad" : "waiting",
            .link(
                "/recalls/\(entry.rawValue)", "\(grouped: ranges.kilowattHours) kWh, \(producer)"),
            details, .badge(status))
    }
}

extension InspectionRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        var details: [HTML] = [
            try await renderer.other(value.inspector), .date(Timestamp(value.drawn)),
        ]
        if let bound, !isVoid {
            details += [
                HTML(value.plan.phrase),
                tr("<b>At most {bound} % is overstated.</b>", ["bound": bound.atMostPercent]),
            ]
        }
        return .item(
            .document,
            .link(
                "/inspections/\(entry.rawValue)",
                tr("Inspection {number}", ["number": String(entry.rawValue)])), details,
            isVoid ? .badge(tr("Does not count"), .bad) : .badge(status))
    }
}
