import Client
import Foundation
import Intake
import Ledger
import Markup
import Primitives
import Wire

/// An attestor's own file beside the readings that were sent: only what agrees is signed.
struct ComparisonPage: Sendable {
    /// Rows that are shown where many differ.
    private static let shown = 100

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
        let preview = ReadsPreview(routes: routes, visitor: visitor, job: job, choices: choices)
        let body: HTML
        do {
            let (reads, compared, names) = try await compare(choices)
            let isOwner = reads.owner == visitor.account
            body = """
                \(HTML.section("Device by device", devices(compared)))\
                \(compared.differing.isEmpty
                    ? isOwner ? ComparisonPage.same : agreement(choices, of: names)
                    : differences(in: compared, file: names, isOwner ? choices : nil))\
                <section><details><summary>Was your file misread?</summary>
                \(preview.ways())</details></section>

                """
        } catch let problem as ReadChoices.Problem {
            body = preview.question("\(problem)")
        } catch let error as IntakeError {
            body = preview.unread(error, back: HTML(back))
        }
        return .page(
            title: "Both readings", heading: HTML(user: job.name), place: AttestationsPage.place,
            body: body)
    }

    private func compare(
        _ choices: ReadChoices
    ) async throws -> (VerifiedReads, ReadComparison, names: [String]) {
        let reads = try await VerifiedReads(evidence, routes.client)
        var seen = RecordedReads(client: routes.client, owner: reads.owner)
        seen.unnamed = reads.onlyDevice.flatMap { ExternalID("\($0)") }
        let file = try await seen.open(
            TableFile(path: routes.jobs.file(job.id)), try choices.options())
        let compared = try await reads.compared(with: file, &seen)
        return (reads, compared, file.series.keys.sorted().map(\.text))
    }

    private func devices(_ compared: ReadComparison) -> HTML {
        var rows: [[HTML]] = []
        let devices = Dictionary(grouping: compared.rows, by: \.recorded.device)
        for (device, found) in devices.sorted(by: { $0.key < $1.key }).prefix(ComparisonPage.shown)
        {
            var (sent, own, agreeing): (UInt64, UInt128, UInt64) = (0, 0, 0)
            for row in found {
                sent += row.recorded.energy.rawValue
                own += UInt128(row.own?.rawValue ?? 0)
                if row.agrees { agreeing += 1 }
            }
            rows.append([
                HTML.link("/devices/\(device)", HTML(device.description)),
                "\(decimal: sent.thousandth)",
                "\(decimal: UInt64(clamping: own).thousandth)",
                "\(grouped: agreeing) of \(grouped: UInt64(found.count))",
            ])
        }
        return HTML.table(
            "Both readings side by side",
            [.text("Device"), .number("Sent, kWh"), .number("Yours, kWh"), .number("Rows agree")],
            rows)
    }

    private func agreement(_ choices: ReadChoices, of names: [String]) -> HTML {
        """
        <section><p class="lead">All readings agree.</p>
        <p>Your file covers <strong>\(user: names.prefix(5).joined(separator: ", "))</strong>: is \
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

    /// - Parameters:
    ///   - names: what the file calls its devices.
    ///   - correction: how it is read, where it may take their place.
    private func differences(
        in compared: ReadComparison, file names: [String], _ correction: ReadChoices?
    ) -> HTML {
        let differing = compared.differing
        var rows: [[HTML]] = []
        for row in differing.prefix(ComparisonPage.shown) {
            let read = row.recorded
            let own: HTML = row.own.map { "\(decimal: $0.rawValue.thousandth)" } ?? "nothing"
            rows.append([
                HTML(read.device.description), HTML.time(read.start), HTML.time(read.end),
                "\(decimal: read.energy.rawValue.thousandth)", own,
            ])
        }
        let rest = differing.count - rows.count
        let table = HTML.table(
            "\(differing.count) of \(compared.rows.count.counted("reading"))",
            [
                .text("Device"), .text("From"), .text("Until"), .number("Sent, kWh"),
                .number("Yours, kWh"),
            ], rows)
        let advice: HTML =
            compared.rows.allSatisfy { $0.own == nil }
            ? """
            <p>Your file has no readings for these devices and times. It covers \
            \(user: names.prefix(5).joined(separator: ", ")): is it for another plant or another \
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
            let (reads, compared, _) = try await compare(choices)
            if reads.owner == visitor.account {
                guard compared.rows.contains(where: { $0.own != nil && !$0.agrees }) else {
                    throw ClientFailure.refused("Your file makes no corrections to them.")
                }
                try await routes.jobs.start(job.id, visitor.key, choices, replaces: false)
                return .redirect("/my/jobs/\(job.id)")
            }
            notice = try await routes.once(values) {
                let (reads, compared, _) = try await compare(choices)
                guard compared.differing.isEmpty else {
                    throw ClientFailure.refused("The readings differ, so nothing was signed.")
                }
                _ = try await reads.attest(
                    routes.jobs.signer(visitor.account, visitor.key), channel: .web)
                try? FileManager.default.removeItem(atPath: routes.jobs.file(job.id))
                try await routes.store.end(job.id, .done, reason: "", at: Entrance.now)
                return .done("You vouch for these readings now.")
            }
        } catch ClientFailure.refused(let reason) {
            notice = PortalPage.refusal(reason)
        }
        return try await AttestationsPage(routes, visitor)
            .page(of: "\(evidence.rawValue)", notice: notice)
    }
}
