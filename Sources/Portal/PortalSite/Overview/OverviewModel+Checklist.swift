import Client
import FleetPages
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The steps of each role.
extension OverviewModel {
    private typealias Step = Checklist.Step

    var checklist: Checklist {
        if isMember && progress.devices.isEmpty || account.kind == .initiative {
            return Checklist(title: Phrase("Getting the network ready"), steps: governing)
        }
        return switch account.kind {
        case .buyer, .intermediary:
            Checklist(title: Phrase("From the market to your report"), steps: buying)
        case .registry:
            Checklist(title: Phrase("Towards your first certificate"), steps: registering)
        case .auditor, .meteringOperator:
            Checklist(title: Phrase("Towards your first approval"), steps: reviewing)
        default:
            Checklist(
                title: Phrase("From your devices to your first sale"),
                steps: generates ? recording + approving + selling : [])
        }
    }

    private var recording: [Step] {
        let count: Int = progress.devices.count

        let fleet = Phrase(
            "{count} device with {capacity} kW",
            plural: "{count} devices with {capacity} kW in all", count: count,
            ["capacity": PhraseValue.number(progress.watts.thousandth)])

        let recorded = Phrase(
            "{energy} kWh are recorded.",
            ["energy": PhraseValue.number(progress.recorded.thousandth)])
        let hasReadings: Bool = progress.recorded > 0
        let clients: Step = .init(
            Phrase("Register your clients"), Phrase("Skip this if all devices are your own."),
            isDone: milestones.hasSponsored || totals.clients > 0 || count > 0, at: .clients,
            roles: .admin)
        return (account.kind == .aggregator ? [clients] : []) + [
            Step(
                Phrase("Add your devices"),
                count > 0 ? fleet : Phrase("One by one, or from a table."), isDone: count > 0,
                at: .devices.at("more"), roles: .devices),
            Step(
                Phrase("Upload readings"),
                hasReadings ? recorded : Phrase("As your logger or spreadsheet saves them."),
                isDone: hasReadings, at: .readings, roles: .metering),
        ]
    }

    private var approving: [Step] {
        func count(where test: (WaitingReason) -> Bool) -> Int {
            progress.groups.filter { test($0.reason) }.reduce(0) { $0 + $1.devices.count }
        }
        let total: Int = progress.devices.count
        let unsent: Int = count(where: \.needsPapers)
        let undecided: Int = unsent + count { $0 == .withReviewer || $0 == .question }
        let approved: Int = progress.approvedCount
        let issue: Step = .init(
            Phrase("Certificates are issued"),
            progress.issued == 0
                ? Phrase("Each kWh becomes one certificate.")
                : Phrase(
                    "{energy} kWh are issued so far.",
                    ["energy": PhraseValue.number(progress.issued.thousandth)]),
            isDone: progress.issued > 0 && progress.waiting == 0,
            at: count { $0 == .ready } > 0 ? .overview.at("next") : nil)
        guard progress.needsApprovals else { return [issue] }
        let isAsked: Bool = waitingGroups.contains { $0.group.reason == .question && $0.isAllowed }
        let later = Phrase("Once your devices are added.")
        return [
            Step(
                Phrase("Send each device’s papers"),
                total == 0
                    ? later
                    : Phrase(
                        "Done for {part} of {total}.", ["part": total - unsent, "total": total]),
                isDone: total > 0 && unsent == 0, at: .papers, roles: .devices),
            Step(
                Phrase("A reviewer approves the devices"),
                total == 0
                    ? later
                    : Phrase("Done for {part} of {total}.", ["part": approved, "total": total]),
                isDone: total > 0 && undecided == 0, at: isAsked ? .overview.at("next") : nil,
                roles: .devices),
            issue,
        ]
    }

    private var selling: [Step] {
        // An owner may also use its certificates itself.
        let hasPassedOn: Bool = milestones.hasSold || totals.held(.redeemed) > 0
        let maySell: Bool =
            clients.isEmpty || account.totals.devices.active > 0
            || clients.contains { $0.roles?.contains(.trading) == true }
        guard maySell, !isClient || account.roles?.contains(.trading) == true else {
            return [sellingByClients(isDone: hasPassedOn)]
        }
        return [
            Step(
                Phrase("Publish a project"),
                Phrase("Buyers find your energy by its page and price."),
                isDone: milestones.hasProject || milestones.sellsThroughSponsor || hasPassedOn,
                at: milestones.hasProject ? .projects : .project(nil), roles: [.devices, .trading]),
            Step(
                Phrase("A buyer orders and pays"),
                milestones.sellsThroughSponsor && !milestones.hasProject
                    ? Phrase("Your share then appears under Earnings.")
                    : Phrase("You are notified of each request."),
                isDone: hasPassedOn),
        ]
    }

    /// A client without a login can neither sell nor give access, so its invitation comes first.
    private func sellingByClients(isDone: Bool) -> Step {
        guard clients.contains(where: { $0.invitation != nil }) else {
            return Step(
                Phrase("Your clients sell, or let you sell"), Sales.sellingAdvice, isDone: isDone
            )
        }
        return Step(
            Phrase("Invite your clients"),
            Phrase(
                """
                You may not sell for them yet. Send each one its invitation link. It then gives \
                you access to its certificates, or sells them itself.
                """
            ), isDone: isDone, at: .clients, roles: .admin)
    }

    private var buying: [Step] {
        let hasBought: Bool = !totals.vintages.isEmpty
        let isOrdered: Bool = hasBought || !sales.isEmpty
        let isInvoiced: Bool = hasBought || sales.contains { [.unpaid, .paid].contains($0.stage) }
        let isPaid: Bool = hasBought || sales.contains { $0.stage == .paid }
        return [
            Step(
                Phrase("Choose certificates on the market"),
                Phrase("Ask a project for the amount that you need."), isDone: isOrdered,
                at: .market, roles: .trading),
            Step(
                Phrase("The seller sends an invoice"),
                Phrase("The certificates are then held for you."), isDone: isInvoiced),
            Step(
                Phrase("Pay the invoice"), Phrase("You pay the seller directly."), isDone: isPaid,
                at: .sales, roles: .trading),
            Step(
                Phrase("The seller delivers"), Phrase("The certificates then belong to you."),
                isDone: hasBought),
            Step(
                Phrase("Make your report"),
                Phrase("It matches the certificates with your consumption, and redeems them."),
                isDone: milestones.hasReport || totals.held(.redeemed) > 0
                    || hasBought && account.kind == .intermediary, at: .reports, roles: .trading),
        ]
    }

    private var admission: Step {
        Step(
            Phrase("The network approves your account"),
            Phrase("The initiative or the members decide."), isDone: account.status != .pending)
    }

    private var reviewing: [Step] {
        let hasWorked: Bool = milestones.hasReviewed || totals.work[.attestationsGiven] != nil
        return [
            admission,
            Step(
                Phrase("An owner sends you papers"),
                Phrase("Owners choose you from the list of reviewers."),
                isDone: hasWorked || reviewed.groups.contains { $0.subject != nil }),
            Step(
                Phrase("Decide on the devices"),
                Phrase("Your approval issues the energy that waits."), isDone: hasWorked,
                at: papersToDecide.isEmpty ? nil : .reviews, roles: .attesting),
        ]
    }

    private var registering: [Step] {
        let isAnswered: Bool = milestones.hasAnsweredRequest
        return [
            admission,
            Step(
                Phrase("Ask to be named as a registrar"),
                Phrase("The initiative must add your account to your programmes."),
                isDone: milestones.isRegistrar, at: .help.at("contact")),
            Step(
                Phrase("An owner requests certificates"),
                Phrase("You are notified of each request."),
                isDone: isAnswered || totals.work[.registryRequests] != nil),
            Step(
                Phrase("Answer the request"), Phrase("Record the registry’s numbers here."),
                isDone: isAnswered, at: milestones.isRegistrar ? .registry : nil,
                roles: .attesting),
        ]
    }

    private var governing: [Step] {
        let admission: Step = .init(
            Phrase("Admit participants"),
            Phrase("Answer applications, or register accounts yourself."),
            isDone: milestones.hasSponsored, at: .clients, roles: .admin)
        return (account.kind.maySponsor ? [admission] : []) + [
            Step(
                Phrase("Approve a first reviewer"),
                Phrase(
                    "Without an auditor or a metering operator, most devices cannot be approved."),
                isDone: milestones.networkHasReviewer, at: .network, roles: .admin),
            Step(
                Phrase("Certificates are issued"),
                Phrase("Owners upload readings, and reviewers approve their devices."),
                isDone: network?.certifiedWattHours != 0),
        ]
    }
}
