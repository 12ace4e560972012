import Client
import Foundation
import Intake
import Ledger
import Markup
import Primitives
import Wire

/// An attestor's own file beside the readings that were sent: only what agrees is signed.
struct ComparisonPage: Sendable {
    private let routes: PortalRoutes
    private let visitor: Visitor
    private let job: Job
    private let evidence: LogIndex

    init(_ routes: PortalRoutes, _ visitor: Visitor, _ job: Job, of evidence: LogIndex) {
        self.routes = routes
        self.visitor = visitor
        self.job = job
        self.evidence = evidence
    }

    private var back: String { "\(AttestationsPage.place)/\(evidence.rawValue)" }

    func page(_ values: FormValues) async throws -> PortalAnswer {
        guard job.state == .preview else { return .redirect(back) }
        let choices = ReadChoices(values, else: job.choices)
        let preview = ReadingOptionsView(job: job, choices: choices)
        let body: HTML
        do {
            let (reads, compared) = try await compare(choices)
            let isOwner = reads.owner == visitor.account
            body = """
                \(HTML.section("Device by device", devices(compared)))\
                \(compared.differingCount == 0
                    ? isOwner ? ComparisonPage.same : agreement(choices, of: compared.names)
                    : differences(in: compared, isOwner ? choices : nil))\
                <section><details><summary>Was your file misread?</summary>
                \(preview.form)</details></section>

                """
        } catch let problem as ImportProblem {
            body = preview.unread(problem, back: back)
        }
        return .page(
            title: "Both readings", heading: HTML(user: job.name), place: AttestationsPage.place,
            body: body)
    }

    private func compare(
        _ choices: ReadChoices
    ) async throws -> (VerifiedReads, ComparisonFindings) {
        let reads = try await VerifiedReads(evidence, routes.client)
        let compared = try await routes.jobs.reader.comparison(
            at: routes.jobs.files.file(job.id), with: reads, choices, for: visitor.account)
        return (reads, compared)
    }

    private func devices(_ compared: ComparisonFindings) -> HTML {
        let rows = compared.devices.map { device -> [HTML] in
            [
                HTML.link("/devices/\(device.id)", HTML(device.id)),
                "\(decimal: device.recorded.thousandth)", "\(decimal: device.own.thousandth)",
                "\(grouped: device.agreeing) of \(grouped: device.rows)",
            ]
        }
        return HTML.table(
            "Both readings side by side",
            [.text("Device"), .number("Sent, kWh"), .number("Yours, kWh"), .number("Rows agree")],
            rows)
    }

    private func agreement(_ choices: ReadChoices, of names: [String]) -> HTML {
        """
        <section><p class="lead">All readings agree.</p>
        <p>Your file covers <strong>\(user: names.joined(separator: ", "))</strong>: is \
        that this plant?</p>
        <p>Your decision is recorded publicly on the ledger. You can revoke it.</p>
        \(HTML.form(
            "/my/jobs/\(job.id)", "Vouch for them", PortalRoutes.number + choices.hidden))\
        </section>

        """
    }

    private static let same: HTML = """
        <section><p class="lead">These are the readings that you have sent.</p></section>

        """

    /// - Parameter correction: how the file is read, if it may take the readings' place.
    private func differences(in compared: ComparisonFindings, _ correction: ReadChoices?) -> HTML {
        let rows = compared.differences.map { row -> [HTML] in
            [
                HTML(row.device), HTML.time(Timestamp(row.start)), HTML.time(Timestamp(row.end)),
                "\(decimal: row.recorded.thousandth)",
                row.own.map { "\(decimal: $0.thousandth)" } ?? "nothing",
            ]
        }
        let rest = compared.differingCount - rows.count
        let names = compared.names
        let table = HTML.table(
            "\(compared.differingCount) of \(compared.rowCount.counted("reading"))",
            [
                .text("Device"), .text("From"), .text("Until"), .number("Sent, kWh"),
                .number("Yours, kWh"),
            ], rows)
        let advice: HTML =
            !compared.overlaps
            ? """
            <p>Your file has no readings for these devices and times. It covers \
            \(user: names.joined(separator: ", ")): is it for another plant or another \
            month?</p>

            """
            : correction.map { choices in
                HTML.form(
                    "/my/jobs/\(job.id)", "Replace them with yours",
                    PortalRoutes.number + choices.hidden)
            } ?? """
                <p>Ask the owner to correct them, or check your own: nothing is signed until they \
                all agree.</p>

                """
        return """
            <section><h2>Where they differ</h2>
            \(advice)\(table)\(rest > 0 ? "<p>and \(rest) more</p>\n" : .empty)\
            <p><a class="button" href="\(back)">Choose another file</a></p></section>

            """
    }

    /// Signs what agrees, compared once more: the file and the readings are not believed to be
    /// those that were shown.
    func attest(_ values: FormValues) async throws -> PortalAnswer {
        guard job.state == .preview else { return .redirect(back) }
        let notice: HTML
        do {
            let choices = ReadChoices(values, else: job.choices)
            let (reads, compared) = try await compare(choices)
            if reads.owner == visitor.account {
                guard compared.corrects else {
                    throw ClientFailure.refused("Your file makes no corrections to them.")
                }
                try await routes.jobs.start(job.id, visitor.key, choices, replaces: false)
                return .redirect("/my/jobs/\(job.id)")
            }
            notice = try await routes.once(values) {
                guard compared.differingCount == 0 else {
                    throw ClientFailure.refused("The readings differ, so nothing was signed.")
                }
                _ = try await reads.attest(
                    routes.jobs.signer(visitor.account, visitor.key), channel: .web)
                try? FileManager.default.removeItem(atPath: routes.jobs.files.file(job.id))
                try await routes.store.end(job.id, .done, at: Entrance.now)
                return .done("You vouch for these readings now.")
            }
        } catch ClientFailure.refused(let reason) {
            notice = PortalPage.refusal(reason.localized)
        } catch let problem as ImportProblem {
            notice = PortalPage.refusal(problem.description)
        }
        return try await AttestationsPage(routes, visitor)
            .page(of: "\(evidence.rawValue)", notice: notice)
    }
}
