import AccountPages
import FleetPages
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// The first page after login: how is the account doing, and what needs the user?
struct OverviewView {
    private static let clientRows = 8

    let model: OverviewModel
    var notice: HTML = .empty
    private var totals: AccountTotals { model.totals }

    var page: PortalPage {
        let balance = BalanceView(
            totals: totals, own: model.clients.isEmpty ? nil : model.account.totals)
        let hasChart = totals.devices.lastReadingDay != nil
        let main =
            hasChart ? GenerationChart(totals: totals, now: model.now).card : balance.byVintage
        let year = FormValues(encoded: "year=\(totals.year)")
        let waiting: WaitingView = .init(model: model)
        let sections: [HTML] = [
            notice, otherClients, .stats(figures),
            AttentionList(model: model).cards(around: model.checklist.card, beside: waiting.card),
            waiting.devices, model.news?.card ?? .empty,
            totals.vintages.isEmpty ? main : .split(main, aside: balance.card),
            ClientTable(model.clients, year, excerpt: Self.clientRows).card,
            history(hasChart ? .stats(fleetFigures + [redeemed]) + balance.byVintage : .empty),
        ]
        return PortalPage(
            Phrase("Overview"), menu: .overview, subtitle: subtitle, actions: actions,
            body: "\(sections)")
    }

    private var otherClients: HTML {
        guard model.otherWaitingClients > 0 else { return .empty }
        let text: HTML = tr(
            "Energy of {count} other client waits for you. Your own account shows the steps.",
            plural:
                "Energy of {count} other clients waits for you. Your own account shows the steps.",
            count: model.otherWaitingClients)
        return .notice(text, .neutral)
    }

    /// Folded, so that the next step stays the page's subject.
    private func history(_ figures: HTML) -> HTML {
        let cards: [HTML] = [
            figures, model.files.map { JobListView(model: $0).card } ?? .empty,
            model.activity.map { ActivityView(model: $0).card } ?? .empty,
        ]
        guard cards.contains(where: { !$0.isEmpty }) else { return .empty }
        return .folded(tr("More figures and the latest activity"), "\(cards)")
    }

    private var subtitle: HTML {
        let clients = model.clients.count
        let devices = totals.devices.active
        let parts: [HTML?] = [
            HTML(user: model.account.name),
            clients > 0 ? tr("{count} client", plural: "{count} clients", count: clients) : nil,
            model.generates ? tr("{count} device", plural: "{count} devices", count: devices) : nil,
            totals.devices.lastReadingDay.map { tr("Last reading: {day}", ["day": CivilDay($0)]) },
        ]
        return parts.compactMap(\.self).joined(by: " · ")
    }

    private var actions: HTML {
        let roles = model.account.roles ?? []
        var buttons: [(path: PortalURL, label: HTML, icon: Icon)] = []
        if model.account.kind.mayOwnDevices {
            if roles.contains(.devices) {
                buttons.append((.devices.at("more"), tr("Add devices"), .plus))
            }
            if roles.contains(.metering), totals.devices.active > 0 {
                buttons.append((.readings, tr("Upload readings"), .upload))
            }
        } else if roles.contains(.trading) {
            if model.duties.isEmpty { buttons.append((.market, tr("Buy certificates"), .tag)) }
            if model.account.totals.held(.available) > 0 {
                buttons.append((.certificates, tr("Redeem certificates"), .check))
            }
        }
        return buttons.map {
            .linkButton($0.path, $0.label, icon: $0.icon)
        }.joined(by: .empty)
    }

    // MARK: Figures

    private var figures: [HTML] {
        if model.network != nil, model.progress.devices.isEmpty {
            return networkFigures
                + [figure(.pendingAccounts), .stat(tr("Proposals to vote on"), "\(model.votes)")]
                .compactMap(\.self)
        }
        guard model.duties.isEmpty else { return reviewFigures + model.duties.compactMap(figure) }
        let available = energy(
            model.clients.isEmpty ? tr("Available") : tr("Available, with clients"),
            totals.held(.available), note: availability)

        guard model.generates else {
            let number = HTML.stat(
                tr("Account number"), HTML(model.account.id.description),
                note: tr("Sellers transfer certificates to it"))
            return [available, redeemed, number]
        }
        return WaitingView(model: model).figures + [available]
    }

    private var redeemed: HTML {
        energy(tr("Redeemed"), totals.held(.redeemed), note: tr("All years"))
    }

    private var reviewFigures: [HTML] {
        guard model.duties.contains(.papersToReview) else { return [] }
        let devices: Int = model.papersToDecide.reduce(0) { $0 + $1.devices.count }
        let energy: UInt64 = model.papersToDecide.reduce(0) { $0 + $1.wattHours }
        return [
            .stat(
                .link(.reviews, tr("Devices to approve")), "\(grouped: UInt64(devices))",
                note: tr("{energy} kWh wait", ["energy": PhraseValue.number(energy.thousandth)]))
        ]
    }

    /// Clients' certificates can be moved only in their own accounts.
    private var availability: HTML {
        guard model.clients.isEmpty else {
            return tr(
                "{amount} kWh in your own account",
                ["amount": model.account.totals.held(.available)])
        }
        let offered = totals.held(.offered)
        return offered == 0
            ? tr("To redeem or transfer")
            : tr("{amount} kWh more for sale or in escrow", ["amount": offered])
    }

    private var fleetFigures: [HTML] {
        let active = totals.devices.active
        let reporting = totals.devices[.reporting]
        let yield = Percentage(totals.generatedWattHours, of: totals.expectedWattHours).map {
            tr("Generation at {share} of expected", ["share": $0])
        }
        let share = Percentage(reporting, of: active).map {
            tr("of {total} ({share})", ["total": active, "share": $0])
        }
        return [
            energy(
                tr("Issued for {year}", ["year": String(totals.year)]),
                totals.issuedWattHours / WattHours.perDREC, note: yield ?? .empty),
            .stat(tr("Devices reporting"), "\(grouped: reporting)", note: share ?? .empty),
        ]
    }

    private var networkFigures: [HTML] {
        guard let network = model.network else { return [] }
        return [
            energy(tr("Issued on this network"), network.certifiedWattHours / WattHours.perDREC),
            .stat(.link("/accounts", tr("Participants")), "\(grouped: network.accounts)"),
            .stat(.link("/devices", tr("Devices")), "\(grouped: network.devices)"),
        ]
    }

    private func figure(_ duty: OpenWork) -> HTML? {
        let label: HTML? =
            switch duty {
            case .verificationsToAttest: tr("Uploads to attest")
            case .attestationsGiven: tr("Attested by you")
            case .reviewsToDecide: tr("Unusual uploads to review")
            case .registryRequests: tr("Requests to answer")
            case .certificatesToRetire: tr("Certificates to retire")
            case .pendingAccounts: tr("Accounts to approve")
            default: nil
            }
        // Applicants wait for the same person, although the ledger does not know them yet.
        let applications = duty == .pendingAccounts ? UInt64(model.applications) : 0
        return label.map { .stat($0, "\(grouped: (totals.work[duty] ?? 0) + applications)") }
    }

    private func energy(_ label: HTML, _ kilowattHours: UInt64, note: HTML = .empty) -> HTML {
        .stat(label, "\(grouped: kilowattHours)", unit: "kWh", note: note)
    }
}
