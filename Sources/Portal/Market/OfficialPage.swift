import Catalogue
import Client
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// Official certificates of an account: those that it can ask a registry for, and those that it
/// holds, to use, to sell or to pass on.
struct OfficialPage: VisitorPage {
    static let place = "/my/official"
    /// What a form of them has.
    static let names = ["deed", "drecs", "beneficiary", "location", "purpose", "period", "to"]

    let routes: PortalRoutes
    let visitor: Visitor

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let held = try await held()
        let due = try await due()
        let issued = held.filter(\.isUsable).map(\.name)
        return .page(
            title: "Official certificates", place: "/my/market", problems: problems,
            body: """
                \(notice)<p>A state’s registry issues them for verified energy, 1 MWh each. They \
                can only be transferred whole.</p>
                \(due.isEmpty ? .empty : HTML.section("You can request these", table(due)))\
                \(HTML.section(
                    "You have these",
                    held.isEmpty
                        ? "<p>None. They come from <a href=\"/my/market\">the market</a>, or "
                            + "from your own plants, once others vouch for their readings. The "
                            + "initiative knows how a plant takes part.</p>\n"
                        : try await table(held)))\
                \(isTrader && !issued.isEmpty ? forms(values, problems, issued) : .empty)
                """)
    }

    // MARK: What there is

    /// Certificates of one owner that a registry was asked for together.
    private struct Held {
        let range: DRECRange
        let parts: [Standing.Part]
        /// The registry's number of the first; nil where it has not answered.
        let number: UInt64?

        var name: String { range.shortName }
        var isUsable: Bool { number != nil && parts.faults.isEmpty }
    }

    private func held() async throws -> [Held] {
        var held: [Held] = []
        let parts = try await routes.client.parts(of: visitor.account, .official)
        let bySeries = Dictionary(grouping: parts, by: \.range.series).sorted { $0.key < $1.key }
        for (series, parts) in bySeries {
            // Certificates move whole, so one frozen D-REC holds back its whole EAC.
            let (own, faults) = (parts.map(\.range).merged, parts.faults)
            let blocked = faults.compactMap {
                DRECRange(series: series, eacs: $0.range.touchedEACs)
            }
            for record in try await routes.client.all("/v1/eacs?series=\(series)") {
                guard let run = DRECRange(record.text("range")) else { continue }
                let number = record["issued"] == .null ? nil : record.number("number")
                for whole in own.compactMap({ $0.intersection(run) }) {
                    let pieces = Standing(of: whole, facts: blocked.map { .verdict(.frozen, $0) })
                    held += pieces.parts.map(\.range).map { range in
                        let facts = faults.map { Standing.Fact.verdict($0.verdict, $0.range) }
                        let skipped = range.touchedEACs.lowerBound - run.touchedEACs.lowerBound
                        return Held(
                            range: range, parts: Standing(of: range, facts: facts).parts,
                            number: number.map { $0 + skipped })
                    }
                }
            }
        }
        return held
    }

    private func table(_ held: [Held]) async throws -> HTML {
        var rows: [[HTML]] = []
        for part in held {
            let country = try await routes.origins.country(of: part.range.series.project)
            let sell: HTML =
                isTrader && part.isUsable
                ? HTML.link("/my/market?range=\(part.name)", "Sell") : .empty
            rows.append([
                HTML.link("/drecs/\(part.range.description)", HTML(part.name))
                    + HTML.faults(part.parts),
                "\(country?.name ?? ""), \("\(part.range.series.vintage)")",
                part.number.map { "its number \($0)" } ?? "requested, no answer yet", sell,
            ])
        }
        return HTML.table(
            "Each 1 MWh",
            [.text("Certificates"), .text("Made in"), .text("Registry"), .text("Sell")], rows)
    }

    /// Those whose month is over, of programmes that the account's plants are in.
    private func due() async throws -> [DueCertificates.Run] {
        guard isTrader else { return [] }
        var programmes: Set<UInt64> = []
        let sent = try await routes.client.all(
            "/v1/verifications?account=\(visitor.account)&status=issued", limit: 200)
        for project in Set(sent.map { $0.text("project") }) {
            let found = try await routes.client.json("/v1/projects/\(project)")
            if let number = found.number("programme") { programmes.insert(number) }
        }
        var runs: [DueCertificates.Run] = []
        for programme in programmes.sorted() {
            runs += try await DueCertificates(
                of: visitor.account, programme: programme, at: Timestamp(Entrance.now),
                routes.client
            ).runs
        }
        return runs
    }

    private func table(_ runs: [DueCertificates.Run]) -> HTML {
        let rows = runs.map { run -> [HTML] in
            let name = run.series.name(of: run.eacs)
            return [
                HTML(name), "\(grouped: UInt64(run.eacs.count))",
                HTML(user: run.programme.title),
                HTML.form(
                    OfficialPage.place, "Request them",
                    HTML.hidden("programme", String(run.programme.number))
                        + HTML.fields(
                            [.init("range", "Which, from the first one on", value: name)],
                            of: name)),
            ]
        }
        return HTML.table(
            "They are locked until the registry has answered",
            [.text("Certificates"), .number("MWh"), .text("Programme"), .text("Ask")], rows)
    }

    func ask(_ values: FormValues) async throws -> PortalAnswer {
        guard let range = DRECRange(values["range"]), let eacs = range.eacs,
            let programme = UInt64(decimal: values["programme"])
        else { return .redirect(OfficialPage.place) }
        do {
            try await routes.client.requireUsable([range])
            try await signed(
                .requestCertificates(
                    .with {
                        $0.project = range.series.project.rawValue
                        $0.vintage = range.series.vintage
                        ($0.first, $0.last) = (eacs.lowerBound, eacs.upperBound)
                        $0.programme = programme
                    }))
        } catch ClientFailure.refused(let reason) {
            return try await page(notice: PortalPage.refusal(reason.localized))
        }
        return try await page(notice: .done("Your request is recorded."))
    }

    // MARK: What can be done with them

    /// They go the way of all certificates: a look at what will happen, and the signature.
    private func forms(
        _ values: FormValues, _ problems: [String: String], _ names: [String]
    ) -> HTML {
        let which = HTML.FormField(
            "drecs", "Which certificates", value: names[0],
            hint: "All of a run, or some, such as EAC104-2026-1..2.", suggestions: names)
        func form(_ deed: CertificateDeed.Kind, _ button: HTML, _ fields: [HTML.FormField]) -> HTML
        {
            let isAsked = values["deed"] == deed.rawValue
            let all = isAsked ? values.filling([which] + fields, problems) : [which] + fields
            return HTML.form(
                "/my/certificates/review", button, isQuestion: true,
                PortalRoutes.number + HTML.hidden("deed", deed.rawValue)
                    + HTML.fields(all, of: deed.rawValue))
        }
        return """
            <section><h2>Use them</h2>
            \(form(.use, "Preview the statement", CertificateDeed.fieldsOfUse))
            \(HTML.folded(
                "Transfer them", isOpen: values["deed"] == CertificateDeed.Kind.transfer.rawValue,
                form(.transfer, "Preview the transfer", CertificateDeed.fieldsOfTransfer)))\
            </section>

            """
    }
}
