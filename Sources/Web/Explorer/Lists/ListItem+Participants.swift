import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

extension AccountRecord: ListItem {
    /// `Buyer, Germany`
    var inWords: HTML {
        let country = value.country.isEmpty ? "" : ", \(Words.country(value.country))"
        return "\(value.kind.label)\(country)"
    }

    func html(by renderer: inout ListRenderer) async throws -> HTML {
        HTML.item(
            .people, HTML.link("/accounts/\(id)", try await renderer.name(id.rawValue)),
            [inWords, HTML(id.description)],
            value.status == .active ? .empty : HTML.badge(value.status))
    }
}

extension AttestorRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        HTML.item(
            .check, HTML.link("/accounts/\(id)", try await renderer.name(id.rawValue)),
            [tr("may attest readings until {day}", ["day": HTML.date(Timestamp(value.until))])],
            value.bannedAt == 0 ? .empty : HTML.badge(tr("Banned"), .bad))
    }
}

extension DeviceRecord: ListItem {
    /// `Rooftop of 240 kW, Kenya`
    var inWords: HTML { "\(value.details.summary), \(Words.country(value.details.country))" }

    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let details = value.details
        let since = String(CivilDay(Timestamp(details.commissioned)).year)
        let how: HTML =
            details.source == .paymentEvent
            ? tr("derived from payments so far") : tr("generated so far")
        return HTML.item(
            .device, tone: value.status == .active ? .empty : "spent",
            HTML.link("/devices/\(id)", inWords),
            [
                HTML(details.offTaker.label), tr("since {year}", ["year": since]),
                try await renderer.other(value.owner), HTML(id.description),
                value.status == .active ? .empty : HTML.badge(value.status),
            ], "\(Words.about(energy.rawValue)) <small>\(how)</small>")
    }
}

extension TransactionRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        try await renderer.feed.entry(self)
    }
}

extension ReviewRecord: ListItem {
    func html(by renderer: inout ListRenderer) async throws -> HTML {
        HTML.item(
            .clock, tone: value.review == .held ? "waiting" : .empty,
            HTML.link(
                "/entries/\(entry.rawValue)",
                tr("Readings of {owner}", ["owner": try await renderer.name(value.account)])),
            [
                tr("{count} reading", plural: "{count} readings", count: value.count),
                tr("sent on {day}", ["day": HTML.date(Timestamp(value.time))]),
            ], HTML.badge(HTML(value.review.phrase), value.review == .held ? .waiting : .good))
    }
}

extension AttestedSubmission: ListItem {
    /// How far they are, in a word, unless their D-RECs have a fault.
    func badge(_ parts: [Standing.Part]) -> HTML {
        switch status {
        case .issued where parts.worst.isFault: HTML.badge(parts)
        case .open: HTML.badge(tr("Not issued yet"), .waiting)
        case .issued: HTML.badge(tr("Verified"), .good)
        case .frozen: HTML.badge(tr("Frozen"), .bad)
        case .corrected: HTML.badge(tr("Corrected"), .spent)
        }
    }

    func html(by renderer: inout ListRenderer) async throws -> HTML {
        var names: [HTML] = []
        for attestation in value.attestations where attestation.revokedAt == 0 {
            names.append(try await renderer.name(attestation.account))
        }
        let energy = Words.about(value.wattHours)
        let parts: [Standing.Part] = try await renderer.standing(of: self)
        let hasFault: Bool = status == .frozen || parts.worst.isFault
        return HTML.item(
            hasFault ? .cross : status == .open ? .clock : .check,
            tone: hasFault ? "bad" : status == .open ? "waiting" : .empty,
            HTML.link(
                "/verifications/\(entry.rawValue)",
                tr(
                    "{energy} of {owner}",
                    ["energy": energy, "owner": try await renderer.name(value.account)])),
            [
                tr("sent on {day}", ["day": HTML.date(Timestamp(value.time))]),
                names.isEmpty
                    ? tr("not attested yet")
                    : tr("attested by {attestors}", ["attestors": names.joined(by: ", ")]),
            ], badge(parts))
    }
}
