import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// Readings that others vouch for: how much, whose, and who does.
struct EvidencePage: Sendable {
    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        guard let number = UInt64(decimal: asked.id),
            let record: VerificationRecord = try await gateway.item(number)
        else { return Notices.notFound("Readings \(asked.id)") }
        var names = AccountNames(gateway)
        let value = record.value
        let plant = try await gateway.project(ProjectID(value.project))?.value.facility ?? ""
        let path = "/verifications/\(number)"
        let all = try await HTML.facts(of: record, names: &names)
        let claims = ClaimTable(
            readings: try await gateway.reads(
                by: record.entry, from: 0, limit: ClaimTable.limit + 1)?
                .map(\.window) ?? [], network: gateway.network.hash)
        let doubted = try await doubted(of: value)
        let badge = doubted.isEmpty ? record.badge : HTML.badge(doubted)
        return Page(
            title: "Readings \(number)",
            heading: "\(HTML(Words.energy(value.wattHours))) of solar energy \(badge)",
            body: """
                <p class="lead">\(try await names.link(AccountID(value.account))) sent \
                \(count: UInt64(value.count), "reading", "readings")\
                \(plant.isEmpty ? .empty : " of \(user: plant)") on \
                \(HTML.date(Timestamp(value.time))).\
                \(doubted.isEmpty ? EvidencePage.meaning(of: record) : .empty)</p>
                \(HTML.warning(doubted))\
                \(HTML.section("Who vouches for them", try await attestors(value, &names)))
                \(claims.html(all: "/v1/entries/\(number)/reads"))\
                \(HTML.folded("Hashes and entries", all))
                """,
            json: "/v1\(path)", path: path)
    }

    /// The doubted D-RECs that lie wholly in its energy. Doubt applies to all of them or to none,
    /// so one of each place is enough to ask for.
    private func doubted(of value: ProtoVerificationValue) async throws -> [Standing.Part] {
        var parts: [Standing.Part] = []
        for place in value.standing {
            let first = DRECSerial((place.offset + WattHours.perDREC - 1) / WattHours.perDREC + 1)
            let last = DRECSerial((place.offset + place.length) / WattHours.perDREC)
            let series = SeriesID(project: ProjectID(value.project), vintage: place.vintage)
            guard let range = DRECRange(series: series, first: first, last: last),
                let one = DRECRange(series: series, first: first, last: first),
                let lots = try await gateway.lots(holding: one),
                Standing(of: one, in: lots).worst == .doubted
            else { continue }
            parts += Standing(of: range, facts: [.verdict(.doubted, range)]).parts
        }
        return parts
    }

    private static func meaning(of record: VerificationRecord) -> HTML {
        switch record.status {
        case .open: " There are no certificates for them yet."
        case .issued: " The certificates can be sold and used."
        case .frozen:
            " An attestation was revoked: the certificates cannot be sold or used until others "
                + "vouch for the readings."
        case .corrected:
            """
             They were wrong: \
            \(HTML.link("/verifications/\(record.value.correctedBy)", "others")) replaced them.
            """
        }
    }

    private func attestors(
        _ value: ProtoVerificationValue, _ names: inout AccountNames
    ) async throws -> HTML {
        var items: [HTML] = []
        for attestation in value.attestations {
            let isBack = attestation.revokedAt > 0
            let entry = isBack ? attestation.revokedAt - 1 : attestation.entry
            let kind = try await gateway.account(AccountID(attestation.account))?.value.kind.label
            let listing: AttestorRecord? = try await gateway.item(attestation.account)
            let mark = isBack ? "Taken back" : listing?.value.bannedAt ?? 0 > 0 ? "Banned" : nil
            items.append(
                HTML.item(
                    mark == nil ? .check : .cross, tone: mark == nil ? .empty : "bad",
                    try await names.link(AccountID(attestation.account)),
                    [HTML(kind ?? ""), HTML.link("/entries/\(entry)", "entry \(entry)")],
                    mark.map { HTML.badge($0, .bad) } ?? .empty))
        }
        return items.isEmpty
            ? "<p>Nobody yet. An auditor and a metering operator must attest them.</p>\n"
            : HTML.feed(items)
    }
}
