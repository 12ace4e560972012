import Catalogue
import Ledger
import Markup
import Primitives
import Wire

extension AccountRecord: ListItem {
    /// `Buyer in Germany`
    var inWords: HTML {
        let country = value.country.isEmpty ? "" : " in \(CountryNames.name(of: value.country))"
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
            ["may vouch for readings until \(HTML.date(Timestamp(value.until)))"],
            value.bannedAt == 0 ? .empty : HTML.badge("Banned", .bad))
    }
}

extension DeviceRecord: ListItem {
    /// `Rooftop of 240 kW in Kenya`
    var inWords: HTML {
        let details = value.details
        return """
            \(details.kind.label) of \(Words.power(details.capacityWatts)) in \
            \(CountryNames.name(of: details.country))
            """
    }

    func html(by renderer: inout ListRenderer) async throws -> HTML {
        let details = value.details
        let since = String(CivilDay(Timestamp(details.commissioned)).year)
        let how: HTML = details.source == .paymentEvent ? "derived from payments" : "generated"
        return HTML.item(
            .device, tone: value.status == .active ? .empty : "spent",
            HTML.link("/devices/\(id)", inWords),
            [
                HTML(details.offTaker.label), "since \(since)",
                try await renderer.other(value.owner), HTML(id.description),
                value.status == .active ? .empty : HTML.badge(value.status),
            ], "\(Words.about(energy.rawValue)) <small>\(how) so far</small>")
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
                "Readings of \(try await renderer.name(value.account))"),
            [
                HTML(Digits.count(UInt64(value.count), "reading", "readings")),
                "sent on \(HTML.date(Timestamp(value.time)))",
            ], HTML.badge(value.review.label, value.review == .held ? .waiting : .good))
    }
}

extension VerificationRecord: ListItem {
    /// How far they are, in a word.
    var badge: HTML {
        switch status {
        case .open: HTML.badge("Not certified yet", .waiting)
        case .issued: HTML.badge("Verified", .good)
        case .frozen: HTML.badge("Frozen", .bad)
        case .corrected: HTML.badge("Corrected", .spent)
        }
    }

    func html(by renderer: inout ListRenderer) async throws -> HTML {
        var names: [HTML] = []
        for attestation in value.attestations where attestation.revokedAt == 0 {
            names.append(try await renderer.name(attestation.account))
        }
        let energy = Words.about(value.wattHours)
        return HTML.item(
            status == .open ? .clock : .check,
            tone: status == .frozen ? "bad" : status == .open ? "waiting" : .empty,
            HTML.link(
                "/verifications/\(entry.rawValue)",
                "\(energy) of \(try await renderer.name(value.account))"),
            [
                "sent on \(HTML.date(Timestamp(value.time)))",
                names.isEmpty
                    ? "nobody vouches for them yet"
                    : "vouched for by \(names.joined(by: ", "))",
            ], badge)
    }
}
