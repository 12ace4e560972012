import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

extension LotRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let parts = standing.parts
        let (icon, tone): (Icon, HTML) =
            switch parts.worst {
            case .withdrawn, .frozen, .doubted: (.cross, "bad")
            case .retired: (.cross, "waiting")
            case .redeemed: (.document, "spent")
            case .requested, .offered, .available: (.sun, .empty)
            }
        // The badge of a fault would hide that the lot is also used or for sale.
        let uses = Set(parts.faults.map(\.use)).subtracting([.available]).sorted()
        let notes = (uses.map(\.label) + parts.noted.map(\.note.label)).map {
            HTML($0)
        }
        return HTML.item(
            icon, tone: tone,
            HTML.link(
                "/drecs/\(range)",
                "\(grouped: range.count) kWh, \(try await renderer.origin(of: range.series))"),
            [try await renderer.other(owner.rawValue), HTML(range.description)] + notes,
            HTML.badge(parts))
    }
}

extension PoolRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let issued = series.reduce(UInt64(0)) { $0 &+ $1.energy.certifiedWattHours }
        let frozen = series.reduce(UInt64(0)) { $0 &+ $1.energy.frozen }
        let years = series.map { String($0.id.vintage) }
        return HTML.item(
            .sun,
            HTML.link(
                "/projects/\(id)",
                "\(try await renderer.name(value.owner)), \(Words.country(value.country))"),
            [
                HTML(
                    years.count > 3
                        ? "\(years[0])–\(years[years.count - 1])" : Language.current.list(years)),
                HTML(id.description),
                frozen == 0
                    ? .empty
                    : HTML.badge(tr("{amount} kWh recalled or frozen", ["amount": frozen]), .bad),
            ], series.isEmpty ? tr("Nothing yet") : HTML(Words.about(issued)))
    }
}

extension OfferRecord: ListItem {
    var kilowattHours: UInt64 { DRECRange(value.terms.range)?.count ?? 0 }

    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let range = value.terms.range
        let series = SeriesID(project: PoolID(range.project), vintage: range.vintage)
        return HTML.item(
            .transfer,
            HTML.link(
                "/offers/\(entry.rawValue)",
                "\(grouped: kilowattHours) kWh, \(try await renderer.origin(of: series))"),
            [
                try await renderer.other(value.seller),
                value.whole ? Words.registryCertificates(value.units) : .empty,
                HTML.faultBadge(parts),
            ] + HTML.notes(parts),
            HTML(Words.money(value.terms.price))
                + .small(
                    tr("for {amount} kWh", ["amount": value.whole ? WattHours.drecsPerEAC : 1]))
        )
    }
}

extension CertificateRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let count = value.last - first + 1
        let numbers = Words.serials(value.number...value.number + (count - 1))
        let isRetired = retired != nil
        let parts = parts
        let state =
            isRetired
            ? HTML.badge(tr("Retired there"), .spent)
            : value.issued > 0
                ? HTML.badge(tr("Issued"), .good) : HTML.badge(tr("Requested"), .waiting)
        return HTML.item(
            .document, tone: parts.worst.isFault ? "bad" : isRetired ? "spent" : .empty,
            HTML.link(
                DRECRange(range).map { "/drecs/\($0)" } ?? "/eacs",
                "\(Words.registryCertificates(count)), \(try await renderer.origin(of: series))"),
            [
                try await renderer.programme(value.programme),
                value.issued > 0 ? numbers : .empty,
                HTML(series.name(of: first...value.last)),
            ],
            parts.worst.isFault ? HTML.badge(parts) : state)
    }
}

extension ReservationRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let terms = value.terms
        let buyer = try await renderer.name(value.buyer)
        let during = Words.during(from: Timestamp(terms.start), to: Timestamp(terms.end))
        return HTML.item(
            .clock,
            HTML.link(
                "/reservations/\(entry.rawValue)",
                terms.target == 0
                    ? tr("{buyer} wants all energy", ["buyer": buyer])
                    : tr("{buyer} wants {amount} kWh", ["buyer": buyer, "amount": terms.target])),
            [
                tr("generated {during}", ["during": during]),
                tr(
                    "{given} of {count} device committed",
                    plural: "{given} of {count} devices committed",
                    count: value.devices.count, ["given": value.given]),
            ],
            "\(grouped: value.completed) kWh" + .small(tr("delivered")))
    }
}

extension RedemptionRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        try await renderer.feed.use(self)
    }
}

extension RetirementRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        var ranges = value.ranges.prefix(3).map { HTML.link($0) }
        if value.ranges.count > 3 { ranges.append(Words.more(value.ranges.count - 3)) }
        let holder = try await renderer.name(value.account)
        let sentence: HTML =
            registryID == nil
            ? tr("{who} wrote off {amount} kWh", ["who": holder, "amount": count])
            : tr(
                "The registry retired {amount} kWh of {holder}",
                ["amount": count, "holder": holder])
        let reason = registryID.map { HTML(user: $0) } ?? HTML(value.reason.label)
        return HTML.event(
            .cross, "spent", "<strong>\(sentence)</strong> \(HTML.faultBadge(parts))",
            "\(reason) · \(ranges.joined(by: ", ")) · \(HTML.entry(entry))",
            HTML.ago(Timestamp(value.time)))
    }
}
