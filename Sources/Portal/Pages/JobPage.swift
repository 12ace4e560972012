import Client
import Foundation
import HTTPTypes
import Intake
import Ledger
import Markup
import Primitives

/// One file: what it says before it is recorded, how far it is, and what became of its rows.
struct JobPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    static func list(_ jobs: [Job]) -> HTML {
        HTML.table(
            "Newest first",
            [
                .text("File"), .text("When"), .text("State"), .number("Recorded"),
                .number("Already known"), .number("Refused"),
            ],
            jobs.map { job in
                [
                    "<a href=\"/my/jobs/\(job.id)\">\(user: job.name)</a>",
                    HTML.ago(Timestamp(job.made)), HTML(state(of: job)),
                ]
                    + [job.counts.recorded, job.counts.known, job.counts.refused].map {
                        // What is compared is not recorded.
                        job.evidence == nil ? HTML("\($0)") : .empty
                    }
            })
    }

    private static func state(of job: Job) -> String {
        switch job.state {
        case .preview: "previewed only"
        case .waiting: "in work"
        case .done: job.counts.refused == 0 ? "done" : "done, some rows refused"
        case .stopped: "stopped"
        }
    }

    private func job(_ id: String) async throws -> Job? {
        guard let number = Int64(id), let job = try await routes.store.job(number),
            job.account == visitor.account, job.isOpen(to: visitor.roles)
        else { return nil }
        return job
    }

    /// Deletes the upload and its refused rows.
    static func forget(_ job: Job) -> HTML {
        HTML.button("Discard upload", "/my/jobs/\(job.id)", ["do": "forget"])
    }

    private static let unknown = PortalAnswer.problem(
        "No such file",
        "<p>It was deleted or has expired, or belongs to another account or role.</p>", .notFound)

    func page(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let job = try await job(id) else { return JobPage.unknown }
        if let evidence = job.evidence {
            // What its owner has sent in their place is a file like others.
            let isSent = job.state == .preview ? false : try await isOwn(evidence)
            if !isSent {
                return try await ComparisonPage(routes, visitor, job, of: evidence).page(values)
            }
        }
        if job.state == .preview {
            guard job.kind == .reads else {
                return .page(
                    title: "Devices", heading: HTML(user: job.name), place: "/my/devices",
                    body: try await devices(job))
            }
            return .page(
                try await ReadsPreview(
                    routes: routes, visitor: visitor, job: job,
                    choices: ReadChoices(values, else: job.choices),
                    names: try await routes.store.suggestions(for: visitor.account)
                ).page())
        }
        let total = max(job.size, 1)
        let isOver = job.state != .waiting
        var body: HTML = """
            <section><h2>\(JobPage.state(of: job).beginningSentence)</h2>
            \(isOver ? .empty : "<progress max=\"\(total)\" value=\"\(job.done)\"></progress>\n")\
            <p>\(job.counts.recorded) recorded, \(job.counts.known) already known, \
            \(job.counts.refused) refused.</p>

            """
        if !job.reason.isEmpty { body += "<p class=\"problem\">\(user: job.reason)</p>\n" }
        if isOver, FileManager.default.fileExists(atPath: routes.jobs.files.refusals(job.id)) {
            body += """
                \(HTML.lines(try reasons(job).map { HTML(user: $0) }))
                <p><a class="button" href="/my/jobs/\(job.id)/refused.csv">Refused rows, with \
                reasons</a></p><p>Correct them there and upload that file, or the whole one again: \
                what is recorded stays as it is. Of payments, always upload the whole file.</p>

                """
        }
        if job.state == .done, job.kind == .reads { body += try await fate(of: job) }
        if job.state == .stopped || isOver && job.counts.refused > 0 { body += JobPage.forget(job) }
        if !isOver { body += "<p>You can close this page: processing continues.</p>\n" }
        return .page(
            PortalPage(
                title: "File", heading: HTML(user: job.name), body: body + "</section>\n",
                place: job.kind == .reads ? "/my/readings" : "/my/devices",
                refresh: isOver ? nil : 2))
    }

    /// Why rows were refused, as far as a few words tell it, each with one of them.
    private func reasons(_ job: Job) throws -> [String] {
        var records = try TableFile(path: routes.jobs.files.refusals(job.id)).records()
        var (reasons, lines): (Set<String>, [String]) = ([], [])
        for case .success(let record) in try records.next()?.dropFirst() ?? [] {
            guard let reason = record.fields.last, !reason.isEmpty,
                reasons.insert(reason).inserted
            else { continue }
            guard lines.count < 5 else { return lines + ["…"] }
            let cells = record.fields.dropLast().filter { !$0.isEmpty }.prefix(4)
            lines.append("\(cells.joined(separator: ", ")): \(reason)")
        }
        return lines
    }

    private func isOwn(_ evidence: LogIndex) async throws -> Bool {
        try await routes.client.json("/v1/verifications/\(evidence.rawValue)").text("account")
            == "\(visitor.account)"
    }

    /// What comes of the rows that were recorded, now or before.
    private func fate(of job: Job) async throws -> HTML {
        guard job.counts.recorded > 0 || job.counts.known > 0 else { return .empty }
        let held = try await heldReads(around: job)
        var body = HTML.empty
        if let sentence = try await attestorsSay() {
            body += "<p>\(sentence)</p>\n"
        } else if job.counts.recorded > 0 {
            body += "<p>\(outcome(job, waiting: held.since))</p>\n"
        }
        if job.counts.known > 0 { body += stillHeld(held.before) }
        return body
    }

    /// How many of the account's readings wait for a review, by when they were sent.
    private func heldReads(around job: Job) async throws -> (before: UInt64, since: UInt64) {
        let path = "/v1/reviews?status=held&account=\(visitor.account)"
        var held: (before: UInt64, since: UInt64) = (0, 0)
        for review in try await routes.client.all(path, limit: ReadImport.heldLimit) {
            let count = review.number("readsCount") ?? 0
            if review.time("submitted").rawValue < job.made {
                held.before += count
            } else {
                held.since += count
            }
        }
        return held
    }

    /// Rows that are already known need not be certificates.
    private func stillHeld(_ waiting: UInt64) -> HTML {
        guard waiting > 0 else { return .empty }
        return """
            <p>Of what you sent earlier, \(count: waiting, "reading is", "readings are") still \
            held for a <a href="/my/reviews">review</a>. Sending them again does not release \
            them: wait for a reviewer, or take them back there first.</p>

            """
    }

    /// Nil where none of the account's readings wait for attestors.
    private func attestorsSay() async throws -> HTML? {
        let path = "/v1/verifications?status=open&account=\(visitor.account)"
        guard try await !routes.client.all(path, limit: 1).isEmpty else { return nil }
        return """
            Readings of official plants become certificates when an auditor and a metering \
            operator have vouched for them: see <a href="/my/market">their progress</a>.
            """
    }

    /// What comes of readings; some wait for others' eyes.
    private func outcome(_ job: Job, waiting: UInt64) -> HTML {
        let review: HTML = """
            <strong>\(count: waiting, "reading waits", "readings wait") for a
            <a href="/my/reviews">review</a></strong>: more energy than such a device is expected to
            give becomes certificates when a reviewer has released it.
            """
        if waiting >= job.counts.recorded { return review }
        return """
            \(waiting == 0 ? "" : review + " ")Each whole kWh\(waiting == 0 ? "" : " of the others")
            is a certificate now: see <a href="/my/certificates">what you hold</a>.
            """
    }

    func refused(_ id: String) async throws -> PortalAnswer {
        guard let job = try await job(id),
            let bytes = try? KeyFile.readFile(
                routes.jobs.files.refusals(job.id), limit: 2 * Upload.byteLimit)
        else { return JobPage.unknown }
        return .file(bytes, name: "refused-\(job.id).csv")
    }

    func start(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let job = try await job(id) else { return JobPage.unknown }
        if values["do"] == "forget" {
            guard job.state != .waiting else { return .redirect("/my/jobs/\(job.id)") }
            try await routes.jobs.discard(job.id)
            return .redirect(job.kind == .devices ? "/my/devices" : "/my/readings")
        }
        if let evidence = job.evidence {
            return try await ComparisonPage(routes, visitor, job, of: evidence).attest(values)
        }
        let choices = ReadChoices(values, else: job.choices)
        try await routes.jobs.start(
            job.id, visitor.key, choices, replaces: values["replace"] == "yes")
        return .redirect("/my/jobs/\(job.id)")
    }

    // MARK: Before anything is recorded

    /// What was understood of a table of devices, or why nothing was.
    private func devices(_ job: Job) async throws -> HTML {
        let understood: HTML
        do {
            let found = try await routes.jobs.reader.devices(
                at: routes.jobs.files.file(job.id), of: job.account)
            understood = DevicesPreview(found: found).html
        } catch FileProblem.missingColumns(let columns, _) {
            let names = DevicesPage.labels(of: columns)
            return """
                <div class="notice bad" role="alert"><p>No column is called \
                \(names.joined(by: ", ")), or anything similar. Add these headers to the matching \
                columns, and choose the file again.</p></div>
                <p><a class="button" href="/my/devices">Choose another file</a></p>

                """
        } catch let problem as FileProblem {
            return ReadsPreview(routes: routes, visitor: visitor, job: job, choices: ReadChoices())
                .unread(problem, back: "/my/devices")
        }
        return """
            \(understood)<section><p>Each row becomes a device, or gets a reason. What is
            registered stays as it is, unless you say otherwise.</p>
            \(HTML.form(
                "/my/jobs/\(job.id)", "Register these devices",
                HTML.field(
                    .init(
                        "replace", "Rows that differ from a device, or look implausible",
                        .choice([("", "refuse them"), ("yes", "record them as they are")]),
                        isRequired: false))))\(JobPage.forget(job))</section>

            """
    }
}
