import AccountPages
import FleetPages
import LedgerSchema
import Localization
import Markup
import PortalCore
import Primitives

/// The card "Needs attention", with failures first.
struct AttentionList {
    /// Further entries about clients are summed up in one that leads to the list of clients.
    private static let clientLimit = 5

    private typealias Entry = (item: Attention, client: FleetAccount?)

    let model: OverviewModel

    /// Empty if nothing needs attention.
    var card: HTML {
        let duties = model.duties.compactMap { kind in
            model.totals.work[kind].flatMap { Attention.duty(kind, $0) }
        }
        let own = access + duties + Attention.items(of: model.account) + silence + trading
        let others = failuresFirst(
            model.clients.flatMap { client in Attention.items(of: client).map { ($0, client) } })
        var entries = failuresFirst(own.map { ($0, nil) } + others.prefix(Self.clientLimit))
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
        return .card(tr("Needs attention"), .tasks(entries.map { $0.item.html(for: $0.client) }))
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
            to: .clients)
        let address: Attention? = model.unconfirmedAddress.map {
            Attention(
                .bell, .neutral, Phrase("Confirm your email address"), EmailView.pending($0),
                Phrase("Email settings"), to: .email)
        }
        return model.reminders + (model.hasUnprintedSheet ? [sheet] : [])
            + (model.applications > 0 ? [applications] : []) + (address.map { [$0] } ?? [])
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
