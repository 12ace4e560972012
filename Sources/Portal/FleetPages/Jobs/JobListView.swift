import Client
import Localization
package import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// The list of an account's files.
package struct JobListView {
    package let model: JobListModel

    package init(model: JobListModel) { self.model = model }

    var page: PortalPage {
        let query = model.query
        let size = JobListModel.pageSize
        var reversed = query
        reversed.isOldestFirst.toggle()
        let time = HTML.Column.text(tr("Uploaded")).sorted(
            by: url(reversed), query.isOldestFirst ? .ascending : .descending)
        let end = model.offset + model.jobs.count
        let pager = HTML.pager(
            shown: (model.offset..<end, model.total),
            previous: model.offset > 0 ? url(query, offset: model.offset - size) : nil,
            next: end < model.total ? url(query, offset: end) : nil)
        return PortalPage(
            Phrase("Files"), menu: query.kind == .devices ? .devices : .readings,
            body: .card(
                tr("{count} file", plural: "{count} files", count: model.total), actions: filters,
                Self.table(model.jobs, time: time) + pager))
    }

    /// The latest files with a link to all of them, for other pages.
    package var card: HTML {
        guard model.total > 0 else { return .empty }
        return .card(
            tr("Earlier files"), note: .abridged(model.jobs.count, of: model.total),
            actions: .link(url(model.query), tr("All files")), Self.table(model.jobs))
    }

    static func table(_ jobs: [Job], time: HTML.Column = .text(tr("Uploaded"))) -> HTML {
        let rows = jobs.map { job -> [HTML] in
            let tone: Tone =
                switch job.state {
                case .preview, .waiting: .neutral
                case .done: job.counts.refused == 0 ? .good : .waiting
                case .stopped: .bad
                }
            // A file that is only compared records nothing.
            let counts = [job.counts.recorded, job.counts.known, job.counts.refused].map {
                job.kind != .comparison && job.state != .preview ? HTML(count: $0) : .empty
            }
            return [
                .link(job.url, HTML(user: job.name)), .minute(Timestamp(job.made)),
                .status(job.status, tone),
            ] + counts
        }
        return .table(
            tr("Files"),
            [
                .text(tr("File")), time, .text(tr("Status")),
                .number(tr("Recorded", context: "rows")),
                .number(tr("Already recorded", context: "rows")),
                .number(tr("Refused", context: "rows")),
            ],
            rows, showsCaption: false, empty: tr("No file matches."))
    }

    private var filters: HTML {
        let query = model.query
        let kinds: [(Job.Kind?, Phrase)] = [
            (nil, Phrase("All files")), (.reads, Phrase("Readings")), (.devices, Phrase("Devices")),
            (.comparison, Phrase("Comparisons")),
        ]
        let states =
            [("", Phrase("Any status").localized)]
            + Job.State.allCases.map { ("\($0)", $0.label.localized) }
        return .filterBar(
            .jobs,
            [
                .init("q", tr("File name"), .input("search"), value: query.text),
                .init(
                    "kind", tr("Contents"), .choice(kinds.map { (name($0) ?? "", $1.localized) }),
                    value: name(query.kind) ?? ""),
                .init("state", tr("Status"), .choice(states), value: name(query.state) ?? ""),
            ], kept: query.isOldestFirst ? .hidden("order", "oldest") : .empty,
            export: url(query, at: .jobs.csv))
    }

    private func name(_ value: (some CaseIterable)?) -> String? { value.map { "\($0)" } }

    private func url(_ query: JobQuery, at path: PortalURL = .jobs, offset: Int = 0) -> String {
        path.with([
            ("q", query.text.isEmpty ? nil : query.text), ("kind", name(query.kind)),
            ("state", name(query.state)), ("order", query.isOldestFirst ? "oldest" : nil),
            ("offset", offset > 0 ? String(offset) : nil),
        ]).text
    }
}
