import Catalogue
import Ledger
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
        let notes = (uses.map { $0.label.lowercased() } + parts.noted.map(\.note.label)).map {
            HTML($0)
        }
        return HTML.item(
            icon, tone: tone,
            HTML.link(
                "/drecs/\(range)",
                "\(grouped: range.count) kWh \(try await renderer.origin(of: range.series))"),
            [try await renderer.other(owner.rawValue), HTML(range.description)] + notes,
            HTML.badge(parts))
    }
}

extension ProjectRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let issued = series.reduce(UInt64(0)) { $0 &+ $1.energy.certifiedWattHours }
        let frozen = series.reduce(UInt64(0)) { $0 &+ $1.energy.frozen }
        let years = series.map { String($0.id.vintage) }
        return HTML.item(
            .sun,
            HTML.link(
                "/projects/\(id)",
                """
                \(try await renderer.name(value.owner)) in \(CountryNames.name(of: value.country))
                """),
            [
                HTML(
                    years.count > 3
                        ? "\(years[0]) to \(years[years.count - 1])" : Words.list(years)),
                HTML(id.description),
                frozen == 0 ? .empty : HTML.badge("\(Digits.grouped(frozen)) kWh frozen", .bad),
            ], series.isEmpty ? "Nothing yet" : HTML(Words.about(issued)))
    }
}

extension OfferRecord: ListItem {
    /// How much a unit has: a whole official certificate, or a kWh.
    var unit: (one: String, many: String) {
        value.whole ? ("official certificate", "official certificates") : ("kWh", "kWh")
    }
    var kilowattHours: UInt64 { DRECRange(value.terms.range)?.count ?? 0 }

    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let range = value.terms.range
        let series = SeriesID(project: ProjectID(range.project), vintage: range.vintage)
        return HTML.item(
            .transfer,
            HTML.link(
                "/offers/\(entry.rawValue)",
                "\(grouped: kilowattHours) kWh \(try await renderer.origin(of: series))"),
            [
                try await renderer.other(value.seller),
                value.whole ? HTML(Digits.count(value.units, unit.one, unit.many)) : .empty,
                HTML.faultBadge(parts),
            ] + HTML.notes(parts),
            """
            \(value.terms.price.millionth) EDM <small>for \(value.whole ? "1000" : "1") kWh</small>
            """
        )
    }
}

extension CertificateRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let count = value.last - first + 1
        let numbers =
            count == 1
            ? "number \(value.number)" : "numbers \(value.number) to \(value.number + (count - 1))"
        let isRetired = retired != nil
        let parts = parts
        let state =
            isRetired
            ? HTML.badge("Retired there", .spent)
            : value.issued > 0 ? HTML.badge("Issued", .good) : HTML.badge("Requested", .waiting)
        return HTML.item(
            .document, tone: parts.worst.isFault ? "bad" : isRetired ? "spent" : .empty,
            HTML.link(
                DRECRange(range).map { "/drecs/\($0)" } ?? "/eacs",
                """
                \(Digits.count(count, "official certificate", "official certificates")) \
                \(try await renderer.origin(of: series))
                """),
            [
                try await renderer.programme(value.programme),
                value.issued > 0 ? HTML(numbers) : .empty,
                HTML(series.name(of: first...value.last)),
            ],
            parts.worst.isFault ? HTML.badge(parts) : state)
    }
}

extension ReservationRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let terms = value.terms
        let target: HTML = terms.target == 0 ? "all energy" : "\(grouped: terms.target) kWh"
        return HTML.item(
            .clock,
            HTML.link(
                "/reservations/\(entry.rawValue)",
                "\(try await renderer.name(value.buyer)) wants \(target)"),
            [
                "generated \(Words.during(from: Timestamp(terms.start), to: Timestamp(terms.end)))",
                """
                \(grouped: UInt64(value.given)) of \
                \(count: UInt64(value.devices.count), "device", "devices") given
                """,
            ], "\(grouped: value.completed) kWh <small>delivered</small>")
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
        if value.ranges.count > 3 { ranges.append("and \(value.ranges.count - 3) more") }
        let holder = try await renderer.name(value.account)
        let sentence: HTML =
            registryID == nil
            ? "\(holder) retired \(grouped: count) kWh"
            : "The registry retired \(grouped: count) kWh of \(holder)"
        let reason = registryID.map { HTML(user: $0) } ?? HTML(value.reason.label)
        return HTML.event(
            .cross, "spent", "<strong>\(sentence)</strong> \(HTML.faultBadge(parts))",
            """
            \(reason) · \(ranges.joined(by: ", ")) · \
            \(HTML.link("/entries/\(entry.rawValue)", "entry \(entry.rawValue)"))
            """, HTML.ago(Timestamp(value.time)))
    }
}
