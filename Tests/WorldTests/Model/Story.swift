import Foundation
import Mutations

/// One random sequence of actions. Its seed decides the plants, the weather and every choice.
struct Story: Sendable {
    struct Step: Sendable {
        let action: Action
        let seed: UInt64
    }

    let seed: UInt64
    /// The number of actions before the recovery.
    var length = 40
    /// The rules in the network's genesis file. Those that clients work under are voted in first.
    var rules = 11
    /// Whether the newest rules are voted in midway.
    var switches = false
    /// Whether it takes place during the winter of its readings, and not in hindsight. Only then
    /// do vendors and loggers report the same days as files.
    var isLive = false
    /// The actions to choose from.
    var actions = Action.allCases.filter { !(Action.fraud + Action.signing).contains($0) }
    /// Takes the actions in their order instead, and tries each until it is accepted.
    var isTour = false
    /// Replaces the random choice of actions, to repeat a part of a story.
    var steps: [Step]?

    /// The beginning of a live story, and of any other. Both are shortly before New Year.
    static let winter = Plant.roof.midnight(month: 12, day: 23).startOfDay + World.morning
    static let hindsight = Plant.roof.midnight(month: 24, day: 23).startOfDay + World.morning

    /// A story with fraud is inspected after so many steps.
    private static let stepOfInspection = 12

    /// The actions of sales by invoice and of suspensions.
    private static let business: [Action] = [
        .publishPage, .requestSale, .negotiate, .openSale, .misuseEscrow, .settleDishonestly,
        .cancelSale, .openSaleInterrupted, .paySale, .suspendDevice, .deliverSale, .reinstateDevice,
        .settleDishonestly, .pay, .openSaleTwice, .arbitrate, .approve, .sellForward,
        .invoiceForward, .transferMoney, .giveDiscount, .correctInvoice, .refund, .askDeposit,
    ]

    /// A production network with dishonest actors, whose recalls meet sales, corrections, sanctions
    /// and deadlines.
    static func fraud(seed: UInt64, length: Int) -> Story {
        let others: [Action] = [
            .submit, .submitDeferred, .submitInterrupted, .exaggerate, .release, .mint, .replace,
            .withdraw, .trade, .trade, .tradeAmount, .tradeAmount, .giveBack, .redeem, .retire,
            .giveUp, .reserve, .approveDevice, .suspend, .approve, .suspendDevice, .reinstateDevice,
            .openSale, .paySale, .deliverSale, .cancelSale, .cancelLateSale, .arbitrate,
            .misuseEscrow, .sellForward, .invoiceForward, .passMonth, .passMonth, .restore,
        ]
        return Story(seed: seed, length: length, actions: Action.fraud + others)
    }

    /// Stories that have every action between them.
    static let tours = [
        Story(
            seed: 100,
            actions: [
                .submit, .attest, .completeQuorum, .issue, .submitTwice, .submitInterrupted,
                .attestAndIssue, .attestAndIssue, .request, .refuse, .request, .anchor, .cancel,
                .request, .anchor, .request, .misspellSerial, .retireAtRegistry, .offer,
                .withdrawOffer, .offer, .buy, .approve, .revoke, .attestAndIssue, .correct,
                .correctTwice, .correctInterrupted, .suspend, .approve, .delegate, .endDelegation,
                .setBond, .spendBond, .banInterrupted, .ban, .replaceMeter, .sell, .takeOver,
                .pay,
            ] + business, isTour: true),
        Story(
            seed: 101, rules: 6,
            actions: [
                .exaggerate, .reject, .exaggerate, .release, .mint, .submit, .switchRules, .replace,
                .replaceTwice, .replaceInterrupted, .withdraw, .submitDeferred, .reserve,
                .releaseDevice,
                .submit, .trade, .tradeAmount, .giveBack, .redeem, .retire, .giveUp,
                .registerDeemed, .handOver, .close, .register, .pay, .assignKit,
            ] + business, isTour: true),
        Story(
            seed: 111, isLive: true,
            actions: [
                .upload, .replaceByUpload, .submitByToken, .replaceByToken,
                .submitToPlatform, .transferByToken, .connectVendor, .connectLogger, .openSale,
                .sellForward, .orderTransfer, .orderRedemption, .restore, .passDays,
                .invoiceForward,
                .payIntoInbox, .passDeadline, .cancelLateSale, .endOrder, .disconnect, .disconnect,
                .passMonth, .passDeadline, .submitByToken, .transferMoney,
            ], isTour: true),
        Story(
            seed: 116, isLive: true,
            actions: [
                .passMonth, .passMonth, .sendDelta, .sendCounter, .runThroughSuspension, .restore,
                .sendDelta,
                .sendCounter, .sendCounter, .catchUp, .connectLogger, .passDays, .moveCounter,
                .sendDelta, .sendCounter,
            ], isTour: true),
        Story(
            seed: 126,
            actions: [
                .submit, .requireApprovals, .reserve, .submit, .submit, .submitDeferred, .mint,
                .replace, .approveDevice, .submit, .withdraw, .approveDevice, .openSale, .redeem,
            ], isTour: true),
        Story(
            seed: 131,
            actions: [
                .approveDevice, .submit, .openShellAccount, .openShellAccount, .inventPlant,
                .bribeReviewer, .tradeAmount, .redeem, .openRecall, .flee, .confirmAlone,
                .confirmRecall, .giveBack, .restore, .appeal, .upholdRecall, .submit,
                .takeReplacements, .giveReplacements, .giveBack, .submit, .tradeAmount, .openSale,
                .openRecall, .confirmRecall, .submit, .giveReplacements, .appeal, .dismissRecall,
                .giveBack, .passMonth,
            ], isTour: true),
        Story(
            seed: 136, isLive: true,
            actions: [
                .checkMeter, .passMonth, .bypassMeter, .sendSignedReading, .sendSignedReading,
                .replace, .tradeAmount, .openRecall, .confirmRecall, .restore, .passMonth,
                .bypassMeter, .sendSignedReading, .giveReplacements,
            ], isTour: true),
    ]

    private var hasFraud: Bool { actions.contains(.openRecall) }

    var start: Date { isLive ? Self.winter : Self.hindsight }

    /// Few plants make actions meet more often.
    var plants: [Plant] {
        guard !hasFraud else { return [.field, seed.isMultiple(of: 2) ? .shed : .north] }
        let choices: [[Plant]] = [
            [.roof], [.field, .north], [.roof, .annex], [.field, .shed],
            [.roof, .annex, .field, .shed, .north],
        ]
        return choices[Int(seed % UInt64(choices.count))]
    }

    func play(in world: World) throws {
        world.isLive = isLive
        // A live story ends before the summer whose readings its recovery submits.
        world.lastDay = start + (isLive ? 98 : 250) * .day
        if !isLive { try world.renewAttestors() }
        if hasFraud { _ = try world.requireApprovals() }
        if let steps {
            for step in steps { try perform(step, in: world) }
        } else if isTour {
            try tour(in: world)
        } else {
            try improvise(in: world)
        }
        try world.publishInspection()
        world.dice = SmallRandom(seed: seed)
        let hasReports = !seed.isMultiple(of: 2)
        if hasReports, !isLive { try world.checkReports(redeeming: false) }
        try world.recover()
        guard hasReports else { return }
        try world.checkReports(redeeming: true)
        try world.restateReports()
    }

    private func tour(in world: World) throws {
        var dice = SmallRandom(seed: seed)
        for action in actions {
            for _ in 0..<(Action.forbidden.contains(action) ? 1 : 40) {
                if try perform(Step(action: action, seed: dice.next()), in: world) { break }
            }
        }
    }

    private func improvise(in world: World) throws {
        var dice = SmallRandom(seed: seed)
        // Each story neglects some actions and favours others, which reaches rarer states.
        let urn = actions.flatMap { action in
            let factor = action.weight >= 7 ? 2 : [0, 1, 2, 4][Int(dice.below(4))]
            return repeatElement(action, count: action.weight * factor)
        }
        let midway = 8 + Int(dice.below(16))
        for _ in 0..<length * 50 where world.report.steps.count < length {
            var action = urn[Int(dice.below(UInt64(urn.count)))]
            if switches, world.report.steps.count == midway { action = .switchRules }
            try perform(Step(action: action, seed: dice.next()), in: world)
        }
    }

    @discardableResult
    private func perform(_ step: Step, in world: World) throws -> Bool {
        let lines = world.report.transcript.count
        world.dice = SmallRandom(seed: step.seed)
        let isAccepted = try step.action.perform(in: world)
        if isAccepted { world.report.accepted.insert(step.action) }
        guard world.report.transcript.count > lines else { return isAccepted }
        world.report.steps.append(step)
        if hasFraud, world.report.steps.count == Self.stepOfInspection {
            try world.drawInspection()
        }
        return isAccepted
    }
}

struct Finding: Sendable, CustomStringConvertible {
    let invariant: Invariant
    /// The same words for every instance of a fault.
    let fault: String
    let detail: String

    var description: String { "\(invariant): \(fault) \(detail)" }
}

/// The record of a story.
struct Report: Sendable {
    /// The first instance of each fault.
    var findings: [Finding] = []
    var steps: [Story.Step] = []
    var accepted: Set<Action> = []
    /// The commands with their results, as lines of a shell script.
    var transcript: [String] = []
    /// The proof files that were verified.
    var proofs: [Data] = []
}
