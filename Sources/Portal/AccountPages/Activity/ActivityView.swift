import Client
import Ledger
import LedgerSchema
import Localization
package import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// Shows who did what for an account.
package struct ActivityView {
    package let model: ActivityModel

    package init(model: ActivityModel) { self.model = model }

    var page: PortalPage {
        let kinds = ActionName.allCases.filter { $0 != .endRound }.map {
            (value: $0.urlText, name: $0.described.type.phrase.localized)
        }
        let filter = HTML.FormField(
            "action", tr("Action"),
            .choice([("", Phrase("All actions").localized)] + kinds.sorted { $0.name < $1.name }),
            value: model.filter?.urlText ?? "")
        let list = ListResource.transactions(account: model.account, action: model.filter)
        return PortalPage(
            Phrase("Activity"), menu: .activity,
            subtitle: tr("Who did what for this account, newest first."),
            body: .card(
                tr("Transactions"),
                actions: .filterBar(.activity, [filter], export: list.spreadsheet.path),
                (model.entries.isEmpty ? .note(tr("No transactions on this page.")) : feed)
                    + model.links.html))
    }

    /// The overview's excerpt.
    package var card: HTML {
        guard !model.entries.isEmpty else { return .empty }
        return .card(
            tr("Latest activity"), actions: .link(.activity, tr("All activity")), feed)
    }

    private var feed: HTML {
        .feed(
            model.entries.map { entry in
                let sentence = EntrySentence(
                    entry, for: model.account, names: model.names, holders: model.holders)
                let details = [model.actor(of: entry).map(name), HTML(entry.channel.phrase)]
                    .compactMap(\.self)
                return .event(
                    icon(sentence), entry.action.name == .redeem ? Tone.spent.html : .empty,
                    .link("/entries/\(entry.entry.rawValue)", HTML(sentence.phrase)),
                    details.joined(by: " · "), .ago(entry.time))
            })
    }

    private func icon(_ sentence: EntrySentence) -> Icon {
        if sentence.certificates != nil { return .document }
        if sentence.sales != nil { return .money }
        if sentence.readings != nil { return .chart }
        return sentence.accounts == nil ? .check : .people
    }

    private func name(_ actor: ActivityModel.Actor) -> HTML {
        switch actor {
        case .holder(let holder) where holder.isFormer:
            tr("{name}, whose access has ended", ["name": holder.title])
        case .holder(let holder): HTML(holder.title)
        case .account(let id): .account(id, model.names)
        case .keyFile: tr("A key file")
        case .recoverySheet: tr("The recovery sheet")
        }
    }
}
