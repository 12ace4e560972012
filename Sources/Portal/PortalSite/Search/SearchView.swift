import Client
import FleetPages
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Search results by kind, each with its count and a way to the rest.
struct SearchView {
    let model: SearchModel

    var page: PortalPage {
        let results = clients + devices + files
        let nothing = HTML.notice(
            tr("Nothing was found. Enter a part of the name of a device, client or file."), .neutral
        )
        let ledger = tr(
            "For certificates and other companies, <a>search the public ledger</a>.",
            link: url(PortalURL(publicPage: "/search")))
        return PortalPage(
            Phrase("Search results"), subtitle: HTML(user: model.text),
            body: "\(results.isEmpty ? nothing : results)<p>\(ledger)</p>\n")
    }

    private var clients: HTML {
        let matches = model.clients.filter { $0.matches(model.text) }
        guard !matches.isEmpty else { return .empty }
        let rows = matches.prefix(SearchModel.shown).map { client -> [HTML] in
            [client.heading, "\(grouped: client.totals.devices.active)"]
        }
        return .card(
            tr("{count} client", plural: "{count} clients", count: matches.count),
            actions: .link(url(.clients), tr("Show all matching clients")),
            .table(
                tr("Clients"), [.text(tr("Client")), .number(tr("Devices"))], rows,
                showsCaption: false))
    }

    private var devices: HTML {
        guard let list = model.devices, list.total > 0 else { return .empty }
        return .card(
            tr("{count} device", plural: "{count} devices", count: list.total),
            actions: .link(url(.devices), tr("Show all matching devices")),
            DeviceTable(list: list).table())
    }

    private var files: HTML {
        let (files, total) = model.files
        guard !files.isEmpty else { return .empty }
        let rows = files.map { file -> [HTML] in
            let name = HTML(user: file.name)
            let ofClient = model.clients.first { $0.id == file.account }.map {
                $0.switchButton(name, to: file.path) + .small(HTML(user: $0.name))
            }
            return [ofClient ?? .link(file.path, name), .date(file.uploaded)]
        }
        let shown = model.fileOffset..<model.fileOffset + files.count
        let first = url(.search)
        let pager = HTML.pager(
            shown: (shown, total), first: shown.lowerBound > 0 ? first.text : nil,
            next: shown.upperBound < total ? "\(first)&skip=\(shown.upperBound)" : nil)
        return .card(
            tr("{count} file", plural: "{count} files", count: total),
            .table(
                tr("Files"), [.text(tr("File")), .number(tr("Uploaded"))], rows, showsCaption: false
            ) + pager)
    }

    private func url(_ path: PortalURL) -> PortalURL { path.with([("q", model.text)]) }
}
