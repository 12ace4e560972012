import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// An aggregator's steps for its clients, which accompany its own.
extension SaleSteps {
    private static let settlements: [Procedure: ProtoSaleStep] = [
        .paid: .paid, .deliver: .deliver, .cancel: .cancel,
    ]
    /// A block is final well within this time.
    private static let secondsUntilFinal: UInt64 = 60

    /// Plans a step that can change the books, with the clients' statements and returns.
    func change(_ procedure: Procedure, _ input: inout RequestReader) async throws -> Summary {
        let deal: Deal? = try await sales.readableDeal(input.subject(.sale))
        let summary: Summary
        if isDecided(procedure, in: deal) {
            summary = try await finish(procedure, deal, &input)
        } else if let step = Self.settlements[procedure] {
            summary = try await settle(step, deal, &input)
        } else {
            let own: Deal = try await self.deal(&input, as: \.seller, read: deal)
            summary =
                switch procedure {
                case .accept: try await accept(own, &input)
                case .invoice: try await invoice(own, &input)
                case .credit: try await credit(own, &input)
                case .receipt: try await receipt(own, &input)
                default: try await refund(own, &input)
                }
        }
        guard let deal, deal.seller == account, deal.mayHaveClients, try await sales.isAggregator
        else { return summary }
        // The statements that follow must not become the result.
        plan.result = plan.result
        return try await summary.warning(updateClients(of: deal))
    }

    /// Whether the procedure's own step is among the earlier ones. Under rules 10, those can also
    /// end before it.
    private func isDecided(_ procedure: Procedure, in deal: Deal?) -> Bool {
        plan.earlierActions.contains { action in
            switch action {
            case .settleSale, .answerReservation: true
            case .commitDocument: Self.settlements[procedure] == nil || deal?.stage == .declined
            default: false
            }
        }
    }

    /// Adds the steps that follow the procedure's own, and were not sent with it.
    private func finish(_ procedure: Procedure, _ deal: Deal?, _ input: inout RequestReader)
        async throws -> Summary
    {
        if procedure == .receipt, let sale = deal?.sale, sale.status == .unpaid {
            add(.paid, to: sale)
        }
        plan.result = .entry(plan.earlier[0].index)
        guard [.accept, .deliver, .cancel].contains(procedure) else { return .recorded }
        if case .settleSale = plan.earlierActions.last,
            let reason = try await reason(in: deal?.thread.number, &input)
        {
            try plan.add(reason)
        }
        guard let deal else { return .recorded }
        if deal.stage != .declined { plan.result = .entry(deal.sale?.entry ?? deal.thread.number) }
        guard deal.isForward, input.flag(.afterDeposit) != true else { return .recorded }
        return try await answer(forwardState(of: deal), declining: procedure == .cancel)
    }

    func share(_ input: inout RequestReader) async throws -> Summary {
        let deal: Deal = try await deal(&input, as: \.seller)
        plan.result = .entry(deal.thread.number)
        if deal.mayHaveClients, let obstacle = try await updateClients(of: deal) {
            guard !plan.steps.isEmpty else { throw ClientFailure.refused(obstacle) }
            // The other clients are served first, and the next round reports the obstacle.
            plan.isLast = false
        }
        return Summary(Phrase("Your clients are up to date."))
    }

    /// Adds the returns and the statements that are due once the planned steps have applied.
    ///
    /// - Returns: the reason why some of them are impossible now.
    private func updateClients(of deal: Deal) async throws -> Phrase? {
        guard deal.thread.isComplete else { return UnreadableDocument(.unavailable).phrase }
        let isForecast: Bool = !plan.steps.isEmpty
        guard let next = Deal(deal.thread.after(plan), at: now) else { return nil }
        plan.require(unchanged: .thread(deal.thread.number))
        let obstacle: Phrase? = try await addReturns(
            of: sales.unreturned(of: next, isInEscrow: deal.sale?.status.isOpen == true))
        for statement in try await sales.unsentStatements(of: next) {
            guard !plan.isFull, plan.hasRoom(for: .commitDocument(.init())) else {
                plan.isLast = false
                break
            }
            plan.require(unchanged: .documents(of: account))
            try plan.add(DocumentDraft(.share, statement.fields, readers: [statement.producer]))
            // The block's time gives an entry its day. Around midnight the next round checks it.
            if isForecast, isNearMidnight(in: next) { plan.isLast = false }
        }
        return obstacle
    }

    private func isNearMidnight(in deal: Deal) -> Bool {
        deal.day(at: Timestamp(now.rawValue - Self.secondsUntilFinal))
            != deal.day(at: Timestamp(now.rawValue + Self.secondsUntilFinal))
    }

    /// A return that is impossible must not keep the seller from cancelling or refunding.
    private func addReturns(of parts: [AccountID: [DRECRange]]) async throws -> Phrase? {
        let returns: [(producer: AccountID, action: AnyAction)] = parts.sorted { $0.key < $1.key }
            .flatMap { producer, part in transfers(of: part, to: producer).map { (producer, $0) } }
        var refusal: (producer: AccountID, reason: FailureReason)?
        try await plan.add(whereAccepted: returns.map { Plan.Candidate($0.action) }) {
            refusal = (returns[$0].producer, $1)
        }
        guard let refusal else { return nil }
        let producer: V1.Account = try await client.get(.account(refusal.producer))
        guard producer.status != .active else { return refusal.reason.phrase }
        return Phrase(
            "{name} is suspended. Return its certificates once it is reinstated.",
            ["name": PhraseValue.user(producer.name)])
    }

    /// Takes over the D-RECs that clients still hold, on their way into the escrow.
    func gather(_ ranges: [DRECRange]) async throws {
        let held: [AccountID: [(part: DRECRange, lot: V1.HeldLot)]] = Dictionary(
            grouping: try await client.lots(in: ranges), by: \.lot.owner)
        for (holder, lots) in held.sorted(by: { $0.key < $1.key }) where holder != account {
            for transfer in transfers(of: lots.map(\.part), to: account) {
                plan.add(transfer, by: signer(for: holder))
            }
        }
    }

    private func transfers(of ranges: [DRECRange], to recipient: AccountID) -> [AnyAction] {
        ranges.sorted().batched(upTo: LedgerLimits.rangesPerAction).map { batch in
            var trade: ProtoTrade = .init()
            trade.to = recipient.rawValue
            trade.ranges = batch.merged.map { ProtoRange($0) }
            return .trade(trade)
        }
    }

    func signer(for owner: AccountID) -> Signer {
        let own: Signer = business.signer
        guard owner != account else { return own }
        return Signer(client: client, account: owner, keys: own.keys, path: own.path)
    }
}

extension Deal {
    /// Unavailable terms may have a line across clients too.
    fileprivate var mayHaveClients: Bool { terms?.lines.contains(where: \.isBundle) != false }
}

extension Summary {
    fileprivate func warning(_ obstacle: Phrase?) -> Summary {
        guard let obstacle else { return self }
        let warning = Phrase(
            "Your clients’ statements are not up to date: {reason}", ["reason": obstacle])
        return Summary { Phrase(sentences: [try await phrase($0), warning]) }
    }
}
