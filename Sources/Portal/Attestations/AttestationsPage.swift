import Catalogue
import Client
import HTTPTypes
import Ledger
import Markup
import Primitives
import Wire

/// Readings of attested projects: auditors and operators compare them with their own, vouch for
/// them, and take that back.
struct AttestationsPage: VisitorPage {
    static let place = "/my/attestations"
    private static let shown = 25

    let routes: PortalRoutes
    let visitor: Visitor

    /// What waits for the visitor.
    func news() async throws -> [HTML] {
        var news: [HTML] = []
        if visitor.isAttestor, !(try await waiting(limit: 1)).isEmpty {
            news.append(
                "<a href=\"\(AttestationsPage.place)\">Readings are awaiting your attestation</a>.")
        }
        let own = "/v1/verifications?account=\(visitor.account)&status="
        if try await routes.client.all(own + "open", limit: 20).contains(where: \.hasTwoAttestors) {
            news.append(
                """
                <a href="/my/market">Your readings are verified</a>: issue their certificates.
                """)
        }
        if !(try await routes.client.all(own + "frozen", limit: 1)).isEmpty {
            news.append(
                """
                <a href="/my/market">Some of your certificates are frozen</a>: somebody revoked an \
                attestation of their readings.
                """)
        }
        return news
    }

    /// What an attestor's day begins with.
    func numbers() async throws -> HTML {
        let waiting = try await waiting(limit: AttestationsPage.shown).count
        let own = try await vouched().count
        return """
            \(HTML.number(
                "\(waiting)",
                "<a href=\"\(AttestationsPage.place)\">to compare with your own readings</a>"))\
            \(HTML.number("\(own)", "that you vouch for"))
            """
    }

    private func vouched() async throws -> [CanonicalJSON] {
        try await routes.client.all(
            "/v1/verifications?attestor=\(visitor.account)", limit: AttestationsPage.shown
        ).filter { isVouchedFor($0) }
    }

    /// Readings without a quorum, or without certificates, that the visitor has not vouched for.
    private func waiting(limit: Int) async throws -> [CanonicalJSON] {
        var found: [CanonicalJSON] = []
        for status in ["open", "frozen"] {
            try await routes.client.forEach("/v1/verifications?status=\(status)") { item in
                if item.text("account") != "\(visitor.account)", !isVouchedFor(item) {
                    found.append(item)
                }
                return found.count < limit
            }
        }
        return found
    }

    /// Whether the visitor's word stands.
    private func isVouchedFor(_ item: CanonicalJSON) -> Bool {
        item.standingAttestors.contains("\(visitor.account)")
    }

    func page() async throws -> PortalAnswer {
        let waiting = try await waiting(limit: AttestationsPage.shown)
        let own = try await vouched()
        return .page(
            title: "Attestations", place: AttestationsPage.place,
            body: """
                <p>These readings become certificates when an auditor and a metering operator have \
                confirmed them against their own records.</p>
                \(HTML.section(
                    "For you to compare",
                    waiting.isEmpty ? "<p>Nothing is pending.</p>\n" : try await table(waiting)))\
                \(own.isEmpty
                    ? .empty : HTML.section("You vouch for these", try await table(own)))
                """)
    }

    private func table(_ items: [CanonicalJSON]) async throws -> HTML {
        var rows: [[HTML]] = []
        for item in items {
            let entry = item.text("entry")
            let period = try await routes.periods.period(of: LogIndex(item.number("entry") ?? 0))
            var names: [HTML] = []
            for account in item.standingAttestors {
                names.append(HTML(user: try await routes.client.name(of: account)))
            }
            rows.append([
                HTML.link(
                    "\(AttestationsPage.place)/\(entry)", HTML(user: try await plant(of: item))),
                HTML(user: try await routes.client.name(of: item.text("account"))),
                HTML.day(period.lowerBound), HTML.day(period.upperBound),
                "\(decimal: item.wattHours.thousandth)",
                names.isEmpty ? "nobody yet" : names.joined(by: ", "),
            ])
        }
        return HTML.table(
            "Newest first",
            [
                .text("Plant"), .text("Owner"), .text("From"), .text("Until"), .number("kWh"),
                .text("Vouched for by"),
            ], rows)
    }

    /// What the registry calls it.
    private func plant(of item: CanonicalJSON) async throws -> String {
        let project = item.text("project")
        let facility = try await routes.client.json("/v1/projects/\(project)").text("facility")
        return facility.isEmpty ? project : facility
    }

    // MARK: One submission

    func page(
        of id: String, problem: String? = nil, notice: HTML = .empty
    ) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            let item = try await routes.client.jsonIfPresent("/v1/verifications/\(entry)")
        else {
            return .problem("No such readings", "<p>No plant has sent them.</p>", .notFound)
        }
        let plant = try await plant(of: item)
        let owner = try await routes.client.name(of: item.text("account"))
        let period = try await routes.periods.period(of: LogIndex(entry))
        return .page(
            PortalPage(
                title: "Readings of \(plant)", heading: "Readings of \(user: plant)",
                body: """
                    \(notice)<section class="narrow"><p class="lead">\
                    \(decimal: item.wattHours.thousandth) kWh from \
                    \(HTML.day(period.lowerBound)) until \(HTML.day(period.upperBound)), in \
                    \(count: item.number("readsCount") ?? 0, "reading", "readings"), sent by \
                    \(user: owner).</p>
                    \(choice(item, entry, problem))</section>

                    """, status: problem == nil ? .ok : .unprocessableContent,
                place: AttestationsPage.place))
    }

    /// What the visitor can do about them.
    private func choice(_ item: CanonicalJSON, _ entry: UInt64, _ problem: String?) -> HTML {
        if item.text("status") == "corrected" {
            let next = item.text("correctedBy")
            return """
                <p>They have been replaced: \
                \(HTML.link("\(AttestationsPage.place)/\(next)", "see those")).</p>

                """
        }
        if item.text("account") == "\(visitor.account)", visitor.roles.contains(.metering) {
            return """
                <p>An auditor and a metering operator compare them with their own. Were they
                wrong? Send all readings of that time again: they replace these, whose \
                certificates are frozen until the right ones are vouched for.</p>
                \(HTML.form(
                    "/my/upload", "Preview the changes", files: true,
                    HTML.hidden("evidence", "\(entry)")
                        + HTML.field(
                            .init("file", "The right readings", .input("file"), problem: problem))))
                """
        }
        guard visitor.isAttestor, item.text("account") != "\(visitor.account)" else {
            return "<p>An auditor and a metering operator compare them with their own.</p>\n"
        }
        return isVouchedFor(item) ? withdrawal(entry) : upload(entry, problem)
    }

    private func upload(_ entry: UInt64, _ problem: String?) -> HTML {
        """
        <p>Upload your own meter’s file for that period, as your portal, logger or spreadsheet \
        saves it:
        energy of the same times, or the counter. It is compared and not recorded.</p>
        \(HTML.form(
            "/my/upload", "Compare", files: true,
            HTML.hidden("evidence", "\(entry)")
                + HTML.field(.init("file", "Your own readings", .input("file"), problem: problem))))
        """
    }

    private static let reasons: [(value: String, name: String)] = [
        ("", "Please choose"), ("dataMismatch", "the readings are wrong"),
        ("clerical", "I made a clerical error"),
        ("fraud", "fraud"), ("keyCompromised", "my key was compromised"),
    ]

    private func withdrawal(_ entry: UInt64) -> HTML {
        """
        <p>You vouch for them. If you revoke that and no other attestor covers them, their
        certificates are frozen, whoever has them.</p>
        \(HTML.form(
            "\(AttestationsPage.place)/\(entry)", "Revoke attestation", isGrave: true,
            PortalRoutes.number
                + HTML.field(.init("reason", "Why", .choice(AttestationsPage.reasons)))))
        """
    }

    func revoke(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            let reason = ProtoRevocationReason(
                word: values["reason"])
        else { return .redirect(AttestationsPage.place) }
        do {
            let notice = try await routes.once(values) {
                var action = ProtoRevokeAttestation()
                action.attestor = visitor.account.rawValue
                action.verifications = [entry]
                action.reason = reason
                let receipt = try await signed(.revokeAttestation(action))
                let effect: HTML =
                    receipt.event("energyFrozen") == nil
                    ? .empty : " Their certificates are frozen until somebody vouches again."
                return .done("You revoked your attestation.\(effect)")
            }
            return try await page(of: id, notice: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, notice: PortalPage.refusal(reason.localized))
        }
    }
}
