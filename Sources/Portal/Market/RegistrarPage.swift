import Client
import Foundation
import Hummingbird
import Ledger
import Markup
import Primitives
import Wire

/// Where those who speak for a registry say what it answered and what it has retired.
struct RegistrarPage: VisitorPage {
    static let place = "/my/registry"

    let routes: PortalRoutes
    let visitor: Visitor

    private static let stranger = PortalAnswer.problem(
        "Not a registrar", "<p>The initiative names who speaks for a registry.</p>", .forbidden)

    /// Certificates of the visitor's programmes that wait for a word of the registry.
    func news() async throws -> [HTML] {
        guard visitor.isRegistry else { return [] }
        let waiting = try await RegistryWork(of: visitor.account, routes.client)
        var news: [HTML] = []
        if !waiting.asked.isEmpty {
            news.append(
                "<a href=\"\(RegistrarPage.place)\">The registry has requests</a> to answer.")
        }
        if !waiting.used.isEmpty {
            news.append(
                "<a href=\"\(RegistrarPage.place)\">Certificates were used</a>: retire them.")
        }
        return news
    }

    func page(notice: HTML = .empty) async throws -> PortalAnswer {
        let work = try await RegistryWork(of: visitor.account, routes.client)
        guard !work.programmes.isEmpty else { return RegistrarPage.stranger }
        let used: HTML =
            work.used.isEmpty
            ? .empty
            : HTML.section(
                "Used here, and not yet retired there",
                HTML.table(
                    "Nobody can use them again here",
                    [.text("Certificates"), .text("Registry’s numbers")],
                    work.used.map { [link(to: $0.range), HTML($0.numbers)] }))
        return .page(
            title: "Registry", place: RegistrarPage.place,
            body: """
                \(notice)\(HTML.section(
                    "Requests to the registry",
                    work.asked.isEmpty
                        ? "<p>Nothing is pending.</p>\n" : try await table(work.asked)))\(used)
                """)
    }

    private func link(to range: DRECRange) -> HTML {
        HTML.link("\(RegistrarPage.place)/\(range.shortName)", HTML(range.shortName))
    }

    private func table(_ asked: [RegistryWork.Asked]) async throws -> HTML {
        var rows: [[HTML]] = []
        for request in asked {
            let project = try await routes.client.json(
                "/v1/projects/\(request.range.series.project)")
            rows.append([
                link(to: request.range) + HTML.faults(request.parts),
                "\(grouped: UInt64(request.range.eacs?.count ?? 0))",
                HTML(user: project.text("facility")),
                HTML(user: try await routes.client.name(of: project.text("owner"))),
                HTML(user: request.programme),
            ])
        }
        return HTML.table(
            "They are locked until you answer",
            [
                .text("Certificates"), .number("MWh"), .text("Plant"), .text("Owner"),
                .text("Programme"),
            ], rows)
    }

    // MARK: One request

    /// - Parameter id: EACs as in ``DRECRange/shortName``.
    func page(
        of id: String, _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let certificate = try await certificate(id)
        guard let certificate, let range = DRECRange(id) else {
            return .problem(
                "Nothing is pending here",
                "<p>These certificates have not been requested from the registry. "
                    + "<a href=\"\(RegistrarPage.place)\">Pending requests</a></p>", .notFound)
        }
        let programmes = try await RegistryWork.programmes(of: visitor.account, routes.client)
        guard programmes[certificate.number("programme") ?? 0] != nil else {
            return RegistrarPage.stranger
        }
        let parts = try await routes.client.jsonIfPresent("/v1/drecs/\(range)")?.standingParts ?? []
        let forms = RegistryForms(range: range, values: values, problems: problems)
        return .page(
            title: range.shortName, place: RegistrarPage.place, problems: problems,
            body: """
                \(notice)\(HTML.warning(parts))<section class="narrow">
                <p>\(HTML.link("/drecs/\(range)", "Their owner and readings"))</p>
                \(certificate["issued"] == .null ? forms.issue : forms.retirement)</section>

                """)
    }

    /// What was asked for or issued together with the certificates.
    private func certificate(_ id: String) async throws -> CanonicalJSON? {
        guard let range = DRECRange(id), range.eacs != nil else { return nil }
        let found = try await routes.client.jsonIfPresent("/v1/eacs/\(range.shortName)")
        return found?["verified"]?["certificates"]?.array?.first
    }

    /// Takes one of the forms above with the registry's document.
    func take(_ id: String, _ request: Request) async throws -> PortalAnswer {
        do {
            return try await Upload.receive(request, in: routes.jobs.folder) { values, file in
                try FormOwner.check(values, visitor, to: .file)
                return try await sign(id, values, file)
            }
        } catch is MultipartReader.Problem {
            return try await page(
                of: id, problems: ["file": "The upload was incomplete. The limit is 100 MB."])
        }
    }

    private func sign(
        _ id: String, _ values: FormValues, _ file: Upload.File?
    ) async throws -> PortalAnswer {
        let answer = RegistryAnswer(
            values, document: file.flatMap { $0.size > 0 ? $0.path : nil })
        guard let action = try answer.action else {
            return try await page(of: id, values, problems: answer.problems)
        }
        do {
            let notice = try await routes.once(values) {
                var signer = signer
                signer.isConfirmed = values["accept"] == "yes"
                _ = try await signer.submit(action, channel: .web)
                return .done("It is on the ledger.")
            }
            return try await page(notice: notice)
        } catch let doubt as Unconfirmed {
            return try await page(of: id, values, problems: ["accept": "\(doubt)"])
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, values, notice: PortalPage.refusal(reason.localized))
        }
    }
}
