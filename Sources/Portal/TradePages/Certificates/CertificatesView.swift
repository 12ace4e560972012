import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// An account's balance and lots, with the forms that redeem or transfer them.
struct CertificatesView {
    let model: CertificatesModel
    let mayTrade: Bool
    var form = FormState()
    var showsRegistries: Bool = false

    var page: PortalPage {
        let registry: HTML = .linkButton(.registryCertificates, tr("Registry certificates"))
        let sell: HTML =
            model.holder.kind.mayOwnDevices
            ? .linkButton(.sell, tr("Sell certificates"), icon: .tag) : .empty
        return PortalPage(
            Phrase("Certificates"), menu: .certificates,
            subtitle: tr("Each certificate is 1 kWh of solar energy."),
            actions: sell
                + .linkButton(.orders, tr("Monthly orders"), icon: .clock)
                + (showsRegistries ? registry : .empty),
            hasProblems: form.hasProblems,
            body: "\(form.notice)\(form.alert("drecs"))\(figures)\(faults)\(forms)\(lots)")
    }

    private var figures: HTML {
        func stat(_ label: HTML, _ state: HoldingState) -> HTML {
            .stat(label, "\(grouped: model.totals.held(state))", unit: "kWh")
        }
        var stats: [HTML] = [
            stat(tr("Available"), .available),
            stat(.link(.market, tr("For sale or in escrow")), .offered),
        ]
        if showsRegistries {
            stats.append(stat(.link(.registryCertificates, tr("At a registry")), .atRegistry))
        }
        return .stats(stats + [stat(.link(.statements, tr("Redeemed")), .redeemed)])
    }

    /// The totals do not tell the causes of a fault apart, so each notice names all of them.
    private var faults: [HTML] {
        let frozen = Phrase(
            "Frozen energy was recalled or lacks valid evidence. It cannot be sold or redeemed.")
        let doubted = Phrase(
            """
            Doubted energy is affected by an undecided recall, a suspension or a ban, or was \
            counted before. It must not be sold or redeemed.
            """)
        let kinds: [(Standing.Verdict, HoldingState, Phrase)] = [
            (.frozen, .frozen, frozen), (.doubted, .doubted, doubted),
        ]
        return kinds.compactMap { verdict, state, reason in
            let count = model.totals.held(state)
            guard count > 0 else { return nil }
            return .notice(
                "\(verdict.sentence(kilowattHours: count, of: count)) \(reason)", .waiting)
        }
    }

    private var forms: HTML {
        guard mayTrade else {
            return .notice(
                tr(
                    "You may not redeem or transfer certificates. An administrator can change that."
                ), .neutral)
        }
        guard let year = model.suggestedYear else { return form.alert("amount") + sources }
        let oldest = amount(anyVintage: Phrase("Oldest first"))
        let redeem =
            amount(anyVintage: Phrase("The year of consumption"))
            + CertificateForm.claimFields(for: model.holder) + [CertificateForm.periodField(year)]
        let withdraw = HTML.folded(
            tr("Write off"), isOpen: CertificateForm(form.values) == .withdraw,
            CertificateForm.withdraw.html(form, oldest))
        return CertificateForm.cards(
            redeem: CertificateForm.redeem.html(form, redeem),
            transfer: CertificateForm.transfer.html(form, oldest + [CertificateForm.recipientField])
                + withdraw)
    }

    private func amount(anyVintage: Phrase) -> [HTML.FormField] {
        let vintages = model.available.map {
            (String($0.vintage), "\($0.vintage) (\(Digits.grouped($0[.available])) kWh)")
        }
        return [
            .init("amount", tr("Amount, kWh")),
            .init(
                "year", tr("Year generated"), .choice([("", anyVintage.localized)] + vintages),
                isRequired: false),
        ]
    }

    private var sources: HTML {
        let issue = HTML.task(
            .sun, .sun, tr("Generate them"),
            tr("Certificates are issued for the readings of your devices."),
            action: .linkButton(.readings, tr("Upload readings")))
        let others: [HTML] = [
            .task(
                .inbox, .good, tr("Reserve future energy"),
                tr("Ask owners for the energy of their devices."),
                action: .linkButton(.reservations, tr("Make a reservation"))),
            .task(
                .tag, .good, tr("Buy certificates"),
                tr("Sellers offer them on the market."),
                action: .linkButton(.market, tr("See offers"))),
            .task(
                .transfer, .good, tr("Receive a transfer"),
                tr(
                    "Give the seller your account number, {account}.",
                    ["account": model.holder.id.description])),
        ]
        return .card(
            tr("No certificates are available"),
            .tasks((model.holder.kind.mayOwnDevices ? [issue] : []) + others))
    }

    private var lots: HTML {
        guard !model.lots.isEmpty || !model.available.isEmpty else { return .empty }
        let years = model.totals.vintages.reversed().map {
            (String($0.vintage), String($0.vintage))
        }
        let filters: [HTML.FormField] = [
            .init(
                "vintage", tr("Year generated"),
                .choice([("", Phrase("All years").localized)] + years)),
            .init(
                "kind", tr("Device type"),
                .choice(of: ProtoDeviceKind.self, or: Phrase("All device types").localized)),
            .init(
                "offTaker", tr("Off-taker"),
                .choice(of: ProtoOffTaker.self, or: Phrase("All off-takers").localized)),
        ]
        let columns = [
            model.lots.column(.text(tr("Origin")), by: .origin),
            model.lots.column(.number("kWh"), by: .amount), .text(tr("Certificates")),
        ]
        let list = HTML.card(
            tr("Your lots"),
            actions: model.lots.filterBar(
                .certificates.at("lots"), form.values.filling(filters, [:])),
            id: "lots",
            model.lots.table(
                tr("Your lots"), columns,
                model.lots.items.map(row), empty: tr("No lot matches these filters.")))
        let balance = HTML.amounts(
            model.available.map { ("\($0.vintage)", "\(grouped: $0[.available]) kWh") },
            total: (tr("Total"), "\(grouped: model.totals.held(.available)) kWh"))
        return .split(list, aside: .card(tr("Available by year"), balance))
    }

    private func row(_ lot: V1.Lot) -> [HTML] {
        let name = lot.range.description
        let series = lot.range.series
        let project = model.projects[series.project]
        var links = [HTML.link("/drecs/\(name)", HTML(name)) + .faults(lot.parts)]
        if mayTrade, project?.kind == .attested, lot.parts.faults.isEmpty {
            links += [
                .link(.sellOffer(range: name), tr("Sell")),
                .link(
                    .registryCertificates.with("due", "\(series)"),
                    tr("Request registry certificates")),
            ]
        } else if mayTrade, showsRegistries,
            project?.facility != nil || ![lot.range].wholeMegawattHours.isEmpty,
            lot.parts.faults.isEmpty
        {
            links.append(
                .link(
                    .registryCertificates.with("due", "\(series)"),
                    tr("Request registry certificates")))
        }
        return [
            .origin(of: series, project), "\(grouped: lot.kilowattHours)", links.joined(by: " · "),
        ]
    }
}
