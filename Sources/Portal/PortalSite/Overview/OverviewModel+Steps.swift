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

/// The steps that are the user's to take, and those that are somebody else's.
extension OverviewModel {
    /// Without the devices that lack an approval which nothing requires.
    var waitingGroups: [WaitingGroup] {
        progress.groups.filter { $0.wattHours > 0 || progress.needsApprovals }.map {
            WaitingGroup(group: $0, model: self)
        }
    }

    var papersToDecide: [FleetProgress.Group] {
        reviewed.groups.filter { $0.reason == .withReviewer }
    }

    func name(of device: DeviceID) -> String { deviceNames[device, default: device.description] }

    /// The steps for which another account waits.
    var answers: [Attention] {
        var steps: [Attention] = sales.compactMap(\.step)
        steps += papersToDecide.prefix(1).map { group in
            Attention(
                .scales, .waiting,
                Phrase(
                    "Approve {count} device of {name}?",
                    plural: "Approve {count} devices of {name}?", count: group.devices.count,
                    ["name": PhraseValue.user(names[group.owner])]),
                Phrase(
                    "{energy} kWh wait for this step.",
                    ["energy": PhraseValue.number(group.wattHours.thousandth)]),
                Phrase("Check the papers"), to: group.subject.map { .paper($0) } ?? .reviews)
        }
        steps += duties.filter { $0 != .papersToReview || papersToDecide.isEmpty }.compactMap {
            kind in
            totals.work[kind].flatMap { Attention.duty(kind, $0) }
        }
        if votes > 0 {
            steps.append(
                Attention(
                    .globe, .waiting, NoticeKind.votingOpen.sentence(amount: UInt64(votes)),
                    Phrase("A proposal lapses without enough votes."), Phrase("View proposals"),
                    to: .network))
        }
        return steps.map(\.asStep)
    }

    /// Energy that waits does not hold up a first sale.
    private var dueStep: Checklist.Step? {
        var step: Checklist.Step? = checklist.current
        if generates, totals.held(.available) > 0,
            !progress.groups.contains(where: { $0.reason == .withReviewer })
        {
            step = checklist.steps.first { !$0.isDone && $0.page != nil }
        }
        return step
    }

    var isAboutToPublish: Bool { dueStep?.publishes == true }

    /// The checklist's step, if it is this user's.
    var nextOfChecklist: Attention? { dueStep.flatMap(attention) }

    /// Publishing, while an earlier step is open for other devices.
    var publishing: Attention? {
        guard generates, totals.held(.available) > 0 else { return nil }
        return checklist.steps.first { !$0.isDone && $0.publishes }.flatMap(attention)
    }

    private func attention(for step: Checklist.Step) -> Attention? {
        guard let page = step.page, account.roles?.isSuperset(of: step.roles) == true else {
            return nil
        }
        return Attention(.check, .good, step.title, step.detail, step.title, to: page)
    }

    /// The turn of somebody else, for a user who has no step.
    var othersTurn: (title: Phrase, detail: Phrase) {
        let colleague = Phrase(
            "Your roles do not allow this step. Ask one of the account’s administrators.")
        if let sale = sales.first(where: { $0.work == nil && $0.stage != .agreed }) {
            return (
                Phrase("It is the turn of {name}", ["name": PhraseValue.user(names[sale.other])]),
                Phrase(
                    "Sale {number}: {stage}",
                    ["number": sale.number.urlText, "stage": sale.stage.phrase])
            )
        }
        if let waiting = waitingGroups.first {
            if let step = waiting.step { return (step.title, colleague) }
            guard waiting.group.reason == .withReviewer else {
                return (waiting.group.reason.phrase, waiting.explanation)
            }
            return (
                Phrase(
                    "It is the turn of {name}",
                    ["name": progress.reviewer(of: waiting.group.subject)]), waiting.explanation
            )
        }
        if let asked = reviewed.groups.first(where: { $0.reason == .question }) {
            return (
                Phrase("It is the turn of {name}", ["name": PhraseValue.user(names[asked.owner])]),
                Phrase("You have written about its papers.")
            )
        }
        if milestones.hasOlderPurchases {
            return (
                Phrase("Older purchases are not checked here"),
                Phrase("“Purchases and sales” shows whether their invoices are open.")
            )
        }
        guard let step = checklist.current else {
            return (
                Phrase("Nobody is waiting for you"), Phrase("You are notified when that changes.")
            )
        }
        guard step.page == nil else { return (step.title, colleague) }
        return (Phrase("Still to come: {step}", ["step": step.title]), step.detail)
    }
}

/// One of the account's latest purchases or sales that have not ended.
struct OpenSale: Sendable {
    let number: LogIndex
    let stage: Deal.Stage
    let other: AccountID
    /// The kind of work that it is for this account; nil if the ledger does not count it as any.
    let work: OpenWork?
    /// A step that only the documents show, and no count of the ledger.
    let step: Attention?

    init?(_ deal: Deal, of account: AccountID) {
        guard [.requested, .countered, .unpaid, .paid, .agreed].contains(deal.stage) else {
            return nil
        }
        let isBuyer: Bool = deal.buyer == account
        number = deal.thread.number
        stage = deal.stage
        other = isBuyer ? deal.seller : deal.buyer
        let kinds: [Deal.Stage: OpenWork] =
            isBuyer
            ? [.unpaid: .salesToPay] : [.requested: .requestsToAnswer, .paid: .salesToDeliver]
        work = kinds[stage]
        let answer: Attention = .init(
            .money, .good, Phrase("The seller has made a counter-offer"),
            Phrase("Agree to it, or decline it."), Phrase("Open the sale"), to: .sale(number))
        step = isBuyer && stage == .countered ? answer : nil
    }
}
