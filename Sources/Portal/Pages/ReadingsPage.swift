import Client
import Foundation
import HTTPTypes
import Ledger
import Markup
import Primitives

/// Where files of readings are handed in, and what became of earlier ones.
struct ReadingsPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    /// A reading that somebody types in: it goes the way of a file with one row.
    func take(_ values: FormValues) async throws -> PortalAnswer {
        let one = OneReading(values)
        guard let table = one.table else { return try await page(one: one) }
        guard visitor.roles.contains(.metering) else { return Upload.forbidden }
        let path = routes.jobs.files.temporary()
        defer { try? FileManager.default.removeItem(atPath: path) }
        try UploadFiles.create(path).write(contentsOf: Data(table.utf8))
        let id = try await routes.jobs.add(
            path, named: "\(values["device"]), \(values["from"])", .reads, for: visitor.account,
            visitor.key.publicKey, ReadChoices())
        return .redirect("/my/jobs/\(id)")
    }

    func page(
        problem: String? = nil, one: OneReading = OneReading(FormValues())
    ) async throws -> PortalAnswer {
        let jobs = try await routes.store.jobs(of: visitor.account, openTo: visitor.roles)
            .filter { $0.kind != .devices }
        let names = try await routes.store.suggestions(for: visitor.account)
        let form: HTML =
            visitor.roles.contains(.metering)
            ? """
            <section><h2>Send readings</h2>
            <p>Take the file as your portal, logger or spreadsheet saves it: CSV, .xlsx, .gz or \
            .zip. You see a preview first; nothing is recorded until you confirm.</p>
            \(HTML.form(
                "/my/upload", "Preview", files: true,
                HTML.hidden("kind", "reads")
                    + HTML.field(.init("file", "File", .input("file"), problem: problem))
                    + HTML.field(
                        .init(
                            "device", "Your name for the device",
                            hint: "Only where the file names none.", isRequired: false,
                            suggestions: names))))
            \(HTML.folded(
                "Type one in", isOpen: !one.problems.isEmpty,
                HTML.form("/my/readings", "Preview", one.fields(names))))</section>

            """
            : "<p>Your key may not send readings. An administrator can change that.</p>\n"
        return .page(
            PortalPage(
                title: "Readings", heading: "Readings",
                body: """
                    \(form)\
                    \(jobs.isEmpty ? .empty : HTML.section("Earlier files", JobPage.list(jobs)))
                    """,
                status: problem == nil && one.problems.isEmpty ? .ok : .unprocessableContent,
                place: "/my/readings"))
    }
}
