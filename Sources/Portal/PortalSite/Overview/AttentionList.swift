import AccountPages
import FleetPages
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// The one next step, and the list of all else that needs attention, with failures first.
struct AttentionList {
    /// Further entries about clients are summed up in one that leads to the list of clients.
    private static let clientLimit = 5

    private typealias Entry = (item: Attention, client: FleetAccount?)

    let model: OverviewModel

    /// The user's own entries, and then those about clients.
    private var all: [Entry] {
        let own: [Attention] =
            model.answers + access + Attention.items(of: model.account) + facility + silence
            + trading
        let energy: [Entry] = model.waitingGroups.filter(\.isAllowed).compactMap { group in
            // The readings come first, since the reviewer's first day follows from them.
            guard model.progress.recorded > 0 || group.group.reason != .noPapers else { return nil }
            return group.step.map { ($0, group.client) }
        }
        let clients: [Entry] = model.clients.flatMap { client in
            Attention.items(of: client).map { ($0, client) }
        }
        return failuresFirst(own.map { ($0, nil) } + energy + clients)
    }

    /// - Parameters:
    ///   - checklist: comes below the list if that has failures, and otherwise above it.
    ///   - aside: a card for a second column, which the list then joins unless it has failures.
    func cards(around checklist: HTML, beside aside: HTML) -> HTML {
        var entries: [Entry] = all
        var next: HTML = .empty
        if model.account.status == .active {
            if let index = entries.firstIndex(where: \.item.isStep) {
                next = Self.card(for: entries.remove(at: index))
                if let step = model.publishing { entries.append((step, nil)) }
            } else if let step = model.nextOfChecklist {
                next = Self.card(for: (step, nil), or: sellingThroughOther)
            } else if !entries.contains(where: { $0.item.tone == .bad }) {
                let turn: (title: Phrase, detail: Phrase) = model.othersTurn
                next = Self.card(
                    model.isClient
                        ? tr("Nothing to do for this client yet") : tr("Nothing to do yet"),
                    HTML(turn.title), turn.detail)
            }
        }
        let isUrgent: Bool = next.isEmpty || entries.contains { $0.item.tone == .bad }
        let urgent: HTML = isUrgent ? list(tr("Needs attention"), entries) : .empty
        let others: HTML = isUrgent ? .empty : list(tr("Also to do"), entries)
        guard !aside.isEmpty else { return next + urgent + checklist + others }
        return .split(
            next + urgent + checklist, aside: "<div class=\"stack\">\(aside)\(others)</div>")
    }

    private var sellingThroughOther: HTML {
        guard let name = model.possibleSeller else { return .empty }
        let label: HTML = tr("Or let {name} sell for you", ["name": HTML(user: name)])
        return " " + .linkButton(.people.at("delegates"), label)
    }

    private static func card(for entry: Entry, or alternative: HTML = .empty) -> HTML {
        card(
            tr("Your next step"), entry.item.heading(for: entry.client), entry.item.detail,
            entry.item.button(for: entry.client, isPrimary: true) + alternative)
    }

    private static func card(
        _ label: HTML, _ title: HTML, _ detail: Phrase, _ button: HTML = .empty
    ) -> HTML {
        """
        <section id="next" class="turn\(button.isEmpty ? "" : " yours")"><b>\(label)</b>
        <h2>\(title)</h2> <p class="soft">\(detail)</p> \(button)</section>

        """
    }

    private func list(_ heading: HTML, _ all: [Entry]) -> HTML {
        let others: [Entry] = all.filter { $0.client != nil }
        var entries = failuresFirst(
            all.filter { $0.client == nil } + others.prefix(Self.clientLimit))
        if case let rest = others.count - Self.clientLimit, rest > 0 {
            let more = Attention(
                .people, .neutral,
                Phrase(
                    "{count} more item concerns your clients",
                    plural: "{count} more items concern your clients", count: rest),
                Phrase("Open a client to see all of its items."), Phrase("View clients"),
                to: .clients.with("status", "attention"))
            entries.append((more, nil))
        }
        guard !entries.isEmpty else { return .empty }
        return .card(heading, .tasks(entries.map { $0.item.html(for: $0.client) }))
    }

    private func failuresFirst(_ entries: [Entry]) -> [Entry] {
        entries.filter { $0.item.tone == .bad } + entries.filter { $0.item.tone != .bad }
    }

    private var access: [Attention] {
        let sheet = Attention(
            .document, .waiting, Phrase("Your recovery sheet is not printed yet"),
            Phrase("It lets you in when all passwords are lost."),
            Phrase("Print the recovery sheet"), to: .recoverySheet)
        let applications = Attention(
            .people, .good,
            Phrase(
                "{count} person has applied for an account",
                plural: "{count} people have applied for an account", count: model.applications),
            Phrase("Applicants cannot start until you admit them."), Phrase("Review applications"),
            to: .clients
        ).asStep
        let address: Attention? = model.unconfirmedAddress.map {
            Attention(
                .bell, .neutral, Phrase("Confirm your email address"), EmailView.pending($0),
                Phrase("Email settings"), to: .email)
        }
        return model.reminders + (model.hasUnprintedSheet ? [sheet] : [])
            + (model.applications > 0 ? [applications] : []) + (address.map { [$0] } ?? [])
    }

    private var facility: [Attention] {
        guard model.offersFacilities, model.generates, model.progress.issued == 0 else { return [] }
        return [
            Attention(
                .device, .neutral, Phrase("Do you want to sell I-RECs?"),
                Phrase("Then add their facility before you send papers or readings."),
                Phrase("Facilities"), to: .facilities)
        ]
    }

    private var silence: [Attention] {
        let count = model.totals.devices[.silent]
        guard count > 0 else { return [] }
        var sentences = [
            Phrase(
                "No reading covers the last {days} days.", ["days": TotalsQuery.defaultSilentDays])
        ]
        let worst = model.clients.filter { $0.totals.devices[.silent] > 0 }
            .sorted { $0.totals.devices[.silent] > $1.totals.devices[.silent] }
        sentences += worst.prefix(2).map {
            Phrase(
                "{count} belongs to {client}.", plural: "{count} belong to {client}.",
                count: $0.totals.devices[.silent], ["client": PhraseValue.user($0.name)])
        }
        let title = Phrase(
            "{count} device has gone silent", plural: "{count} devices have gone silent",
            count: count)
        return [
            Attention(
                .clock, .waiting, title, Phrase(sentences: sentences), Phrase("View devices"),
                to: .devices.with("status", "silent"))
        ]
    }

    private var trading: [Attention] {
        let orders = model.orders.map { order in
            Attention(
                order.hasFailed ? .cross : .transfer, order.hasFailed ? .bad : .neutral,
                order.hasFailed
                    ? Phrase("A monthly order has failed") : Phrase("A monthly order has run"),
                order.note, Phrase("View orders"), to: .orders)
        }
        let reservations = model.endedReservations.map { entry, state in
            Attention(
                .inbox, .neutral, Phrase("Your reservation delivers no more energy"), state,
                Phrase("View reservation"), to: .reservation(entry))
        }
        return orders + reservations
    }
}
