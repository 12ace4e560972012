/// Everything that users do to the world. A new command that touches energy gets a case here.
enum Action: CaseIterable, Sendable {
    case submit, submitDeferred, submitTwice, submitInterrupted, exaggerate
    case replace, replaceTwice, replaceInterrupted, withdraw
    case correct, correctTwice, correctInterrupted
    case attest, completeQuorum, issue, attestAndIssue, revoke, release, reject, mint
    case trade, tradeAmount, giveBack, redeem, retire, giveUp
    case request, anchor, misspellSerial, refuse, cancel, retireAtRegistry
    case offer, withdrawOffer, buy, reserve, releaseDevice
    case close, sell, takeOver, register, registerDeemed, handOver, replaceMeter
    case suspend, approve, delegate, endDelegation, ban, banInterrupted
    case pay, assignKit, setBond, spendBond
    case publishPage, requestSale, negotiate, openSale, openSaleTwice, openSaleInterrupted
    case paySale, deliverSale, cancelSale, arbitrate, settleDishonestly, misuseEscrow
    case sellForward, invoiceForward, suspendDevice, reinstateDevice
    case transferMoney, correctInvoice, giveDiscount, refund, askDeposit
    case upload, replaceByUpload, submitByToken, replaceByToken, transferByToken
    case submitToPlatform, sendDelta, sendCounter, runThroughSuspension, catchUp
    case connectVendor, connectLogger, moveCounter, disconnect, payIntoInbox
    case orderRedemption, orderTransfer, endOrder
    case passDays, passMonth, passDeadline, cancelLateSale
    case switchRules, restore, requireApprovals, approveDevice
    case inventPlant, openShellAccount, bribeReviewer, flee
    case openRecall, confirmRecall, confirmAlone, appeal, upholdRecall, dismissRecall
    case giveReplacements, takeReplacements
    case checkMeter, sendSignedReading, bypassMeter

    /// Only a tour has them, since a checked meter shuts out the vendors and loggers of other
    /// stories.
    static let signing: [Action] = [.checkMeter, .sendSignedReading, .bypassMeter]

    /// The actions of dishonest producers and reviewers, and the recalls that answer them.
    static let fraud: [Action] = [
        .inventPlant, .openShellAccount, .bribeReviewer, .flee, .openRecall, .confirmRecall,
        .confirmAlone, .appeal, .upholdRecall, .dismissRecall, .giveReplacements, .takeReplacements,
    ]

    /// The actions that should be refused, and that a tour tries only once.
    static let forbidden: [Action] = [
        .misspellSerial, .assignKit, .settleDishonestly, .misuseEscrow, .confirmAlone, .bypassMeter,
        .flee,
    ]

    /// The actions that some sequence must get accepted, or the tests would prove nothing of them.
    static let legitimate = allCases.filter { !forbidden.contains($0) }

    /// How often it is chosen when it is possible. Actions that complete others weigh more.
    var weight: Int {
        switch self {
        case .switchRules: 0
        case .sendDelta, .sendCounter, .moveCounter: 7
        case .connectVendor, .connectLogger: 10
        case .passDays, .approveDevice: 7
        case .requireApprovals, .inventPlant, .openShellAccount, .appeal: 4
        case .openRecall, .bribeReviewer, .giveReplacements, .takeReplacements, .upholdRecall: 8
        case .confirmRecall: 20
        case .passMonth, .passDeadline, .cancelLateSale, .orderRedemption, .orderTransfer: 3
        case .disconnect, .endOrder: 1
        case .attestAndIssue, .anchor, .takeOver: 14
        case .submit, .register, .approve, .release, .buy: 10
        case .correct, .replace, .request, .revoke, .issue, .mint: 7
        case .misspellSerial, .endDelegation, .giveBack, .giveUp, .cancel, .exaggerate: 4
        case .redeem, .offer, .reserve, .withdraw, .completeQuorum, .reject, .pay: 3
        case .reinstateDevice: 24
        case .openSale, .suspendDevice, .deliverSale: 7
        case .paySale, .cancelSale, .arbitrate, .settleDishonestly, .misuseEscrow, .invoiceForward:
            4
        case .transferMoney, .correctInvoice, .refund: 5
        case .setBond, .assignKit, .publishPage: 1
        case .close, .sell, .handOver, .ban, .banInterrupted, .retire, .delegate, .registerDeemed: 1
        default: 2
        }
    }

    /// Returns whether it was accepted. An action that is not possible now runs no command.
    func perform(in world: World) throws -> Bool {
        switch self {
        case .submit: try world.submit()
        case .submitDeferred: try world.submit(options: "--defer")
        case .submitTwice: try world.submit(.repeated)
        case .submitInterrupted: try world.submit(.interrupted)
        case .exaggerate: try world.exaggerate()
        case .replace: try world.replace()
        case .replaceTwice: try world.replace(.repeated)
        case .replaceInterrupted: try world.replace(.interrupted)
        case .withdraw: try world.withdraw()
        case .correct: try world.correct()
        case .correctTwice: try world.correct(.repeated)
        case .correctInterrupted: try world.correct(.interrupted)
        case .attest: try world.attest()
        case .completeQuorum: try world.completeQuorum(andIssues: false)
        case .issue: try world.issue()
        case .attestAndIssue: try world.completeQuorum(andIssues: true)
        case .revoke: try world.revoke()
        case .release: try world.release()
        case .reject: try world.reject()
        case .mint: try world.mint()
        case .trade: try world.trade()
        case .tradeAmount: try world.tradeAmount()
        case .giveBack: try world.giveBack()
        case .redeem: try world.redeem()
        case .retire: try world.retire()
        case .giveUp: try world.giveUp()
        case .request: try world.request()
        case .anchor: try world.anchor()
        case .misspellSerial: try world.misspellSerial()
        case .refuse: try world.refuse()
        case .cancel: try world.cancel()
        case .retireAtRegistry: try world.retireAtRegistry()
        case .offer: try world.offer()
        case .withdrawOffer: try world.withdrawOffer()
        case .buy: try world.buy()
        case .reserve: try world.reserve()
        case .releaseDevice: try world.releaseDevice()
        case .close: try world.close()
        case .sell: try world.sell()
        case .takeOver: try world.takeOver()
        case .register: try world.register()
        case .registerDeemed: try world.registerDeemed()
        case .handOver: try world.handOver()
        case .replaceMeter: try world.replaceMeter()
        case .suspend: try world.suspend()
        case .approve: try world.approve()
        case .delegate: try world.delegate()
        case .endDelegation: try world.endDelegation()
        case .ban: try world.ban(isInterrupted: false)
        case .banInterrupted: try world.ban(isInterrupted: true)
        case .switchRules: try world.switchRules()
        case .pay: try world.pay()
        case .assignKit: try world.assignKit()
        case .setBond: try world.setBond()
        case .spendBond: try world.spendBond()
        case .publishPage: try world.publishPage()
        case .requestSale: try world.requestSale()
        case .negotiate: try world.negotiate()
        case .openSale: try world.openSale()
        case .openSaleTwice: try world.openSale(.repeated)
        case .openSaleInterrupted: try world.openSale(.interrupted)
        case .paySale: try world.settle(.paid)
        case .deliverSale: try world.settle(.deliver)
        case .cancelSale: try world.settle(.cancel)
        case .arbitrate: try world.arbitrate()
        case .settleDishonestly: try world.settleDishonestly()
        case .misuseEscrow: try world.misuseEscrow()
        case .sellForward: try world.sellForward()
        case .invoiceForward: try world.invoiceForward()
        case .transferMoney: try world.transferMoney()
        case .correctInvoice: try world.correctInvoice()
        case .giveDiscount: try world.giveDiscount()
        case .refund: try world.refund()
        case .askDeposit: try world.askDeposit()
        case .suspendDevice: try world.suspendDevice()
        case .reinstateDevice: try world.reinstateDevice()
        case .upload: try world.submit(by: .upload)
        case .replaceByUpload: try world.replace(by: .upload)
        case .submitByToken: try world.submit(by: .token)
        case .replaceByToken: try world.replace(by: .token)
        case .transferByToken: try world.transferByToken()
        case .submitToPlatform: try world.submit(by: .platform)
        case .sendDelta: try world.runScript(.delta)
        case .sendCounter: try world.runScript(.counter)
        case .runThroughSuspension: try world.runScriptThroughSuspension()
        case .catchUp: try world.catchUp()
        case .connectVendor: try world.connect(.vendor)
        case .connectLogger: try world.connect(.counters)
        case .moveCounter: try world.moveCounter()
        case .disconnect: try world.disconnect()
        case .payIntoInbox: try world.payIntoInbox()
        case .orderRedemption: try world.placeOrder(redeeming: true)
        case .orderTransfer: try world.placeOrder(redeeming: false)
        case .endOrder: try world.endOrder()
        case .restore: try world.restore()
        case .requireApprovals: try world.requireApprovals()
        case .approveDevice: try world.approveDevice()
        case .passDays: try world.pass(days: 2 + world.below(10))
        case .passMonth: try world.pass(days: 31)
        case .passDeadline: try world.passDeadline()
        case .cancelLateSale: try world.cancelLateSale()
        case .inventPlant: try world.inventPlant(of: Cast.owner)
        case .openShellAccount: try world.openShellAccount()
        case .bribeReviewer: try world.bribeReviewer()
        case .checkMeter: try world.checkMeter()
        case .sendSignedReading: try world.sendSignedReading()
        case .bypassMeter: try world.bypassMeter()
        case .flee: try world.flee()
        case .openRecall: try world.openRecall()
        case .confirmRecall: try world.confirmRecall()
        case .confirmAlone: try world.confirmAlone()
        case .appeal: try world.appeal()
        case .upholdRecall: try world.decideRecall("uphold", among: ["appealed"])
        case .dismissRecall: try world.decideRecall("dismiss", among: ["confirmed", "appealed"])
        case .giveReplacements: try world.replaceRecalled(byProducer: true)
        case .takeReplacements: try world.replaceRecalled(byProducer: false)
        }
    }
}
