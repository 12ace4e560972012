import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Readings that were submitted to attestors: their energy, owner and attestations.
struct EvidencePage: Sendable {
    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        guard let number = UInt64(decimal: asked.id),
            let record: AttestedSubmission = try await gateway.item(number)
        else {
            return Notices.notFound(
                Phrase("Readings {number}", ["number": PhraseValue.user(asked.id)]))
        }
        var names = AccountNames(gateway)
        let value = record.value
        let pool: ProtoProjectValue? = try await gateway.project(PoolID(value.project))?.value
        let facility: String = pool?.facility ?? ""
        let path = "/verifications/\(number)"
        let all = try await HTML.facts(of: record, names: &names)
        let claims = ClaimTable(
            readings: try await gateway.reads(
                by: record.entry, from: 0, limit: ClaimTable.limit + 1)?
                .map(\.window) ?? [], network: gateway.network.hash,
            countries: [pool?.country ?? ""])
        let parts: [Standing.Part] = try await gateway.standing(of: record)
        let owner = try await names.link(AccountID(value.account))
        let day = HTML.date(Timestamp(value.time))
        let sent =
            facility.isEmpty
            ? tr(
                "{owner} sent {count} reading on {day}.",
                plural: "{owner} sent {count} readings on {day}.", count: value.count,
                ["owner": owner, "day": day])
            : tr(
                "{owner} sent {count} reading of {facility} on {day}.",
                plural: "{owner} sent {count} readings of {facility} on {day}.", count: value.count,
                ["owner": owner, "facility": HTML(user: facility), "day": day])
        return Page(
            title: Phrase("Readings {number}", ["number": String(number)]),
            heading: tr("{energy} of solar energy", ["energy": Words.energy(value.wattHours)])
                + " \(record.badge(parts))",
            body: """
                \(HTML.lead(sent, EvidencePage.meaning(of: record, parts)))\
                \(HTML.warning(parts))\
                \(HTML.section(tr("Attestations"), try await attestors(value, &names)))
                \(claims.html(all: "/v1/entries/\(number)/reads"))\
                \(HTML.folded(tr("Hashes and entries"), all))
                """,
            json: "/v1\(path)", path: path)
    }

    private static func meaning(of record: AttestedSubmission, _ parts: [Standing.Part]) -> HTML {
        switch record.status {
        case .open: tr("There are no certificates for them yet.")
        case .issued: use(of: parts)
        case .frozen:
            tr(
                """
                An attestation was revoked: the certificates cannot be sold or redeemed until \
                others attest the readings.
                """
            )
        case .corrected:
            tr(
                "They were wrong: <a>others</a> replaced them.",
                link: "/verifications/\(record.value.correctedBy)")
        }
    }

    /// The use that can still be made of the D-RECs. The warning explains any faults.
    private static func use(of parts: [Standing.Part]) -> HTML {
        guard !parts.isEmpty, parts.faults.isEmpty else { return .empty }
        guard !parts.areSellable else { return tr("The certificates can be sold and redeemed.") }
        let amounts: [PhraseValue] =
            parts.amounts.map { parts.label(of: $0, kilowattHours: $1).phraseValue }
        let all: Phrase = .init("In all: {amounts}.", ["amounts": PhraseValue.list(amounts)])
        return .sentences([HTML(all)] + HTML.notes(parts).map { "\($0)." })
    }

    private func attestors(
        _ value: ProtoVerificationValue, _ names: inout AccountNames
    ) async throws -> HTML {
        var items: [HTML] = []
        for attestation in value.attestations {
            let isRevoked = attestation.revokedAt > 0
            let entry = isRevoked ? attestation.revokedAt - 1 : attestation.entry
            let kind = try await gateway.account(AccountID(attestation.account))?.value.kind.label
            let listing: AttestorRecord? = try await gateway.item(attestation.account)
            let mark =
                isRevoked ? tr("Revoked") : listing?.value.bannedAt ?? 0 > 0 ? tr("Banned") : nil
            items.append(
                HTML.item(
                    mark == nil ? .check : .cross, tone: mark == nil ? .empty : "bad",
                    try await names.link(AccountID(attestation.account)),
                    [HTML(kind ?? ""), HTML.entry(LogIndex(entry))],
                    mark.map { HTML.badge($0, .bad) } ?? .empty))
        }
        return items.isEmpty
            ? HTML.paragraph(tr("Nobody yet. An auditor and a metering operator must attest them."))
            : HTML.feed(items)
    }
}
