import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// An aggregator's steps for its clients, which accompany its own.
extension SaleSteps {
    /// An action, and the account in whose name this key signs it.
    typealias ActionOfAccount = (action: AnyAction, account: AccountID)

    private static let settlements: [Procedure: ProtoSaleStep] = [
        .paid: .paid, .deliver: .deliver, .cancel: .cancel,
    ]
    /// A block is final well within this time.
    private static let secondsUntilFinal: UInt64 = 60

    /// Plans a step that can change the books, with the clients' statements and returns.
    func change(_ procedure: Procedure, _ input: inout RequestReader) async throws -> Summary {
        guard plan.earlier.isEmpty else { return try await finish(procedure, &input) }
        var summary: Summary
        let deal: Deal?
        if let step = Self.settlements[procedure] {
            deal = try await sales.readableDeal(input.subject(.sale))
            summary = try await settle(step, deal, &input)
        } else {
            let own: Deal = try await self.deal(&input, as: \.seller)
            deal = own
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
        if let obstacle = try await updateClients(of: deal) { summary = summary.warning(obstacle) }
        return summary
    }

    /// A later round, with the clients' steps that did not fit into the earlier ones.
    private func finish(_ procedure: Procedure, _ input: inout RequestReader) async throws
        -> Summary
    {
        let deal: Deal = try await sales.deal(input.subject(.sale))
        let isAboutSale: Bool = [.accept, .deliver, .cancel].contains(procedure)
        plan.result = .entry(
            isAboutSale && deal.stage != .declined
                ? deal.sale?.entry ?? deal.thread.number : plan.earlier[0].index)
        if isAboutSale, let state = try await forwardState(of: deal) {
            return procedure == .accept ? commitDevices(in: state) : decline(state)
        }
        let summary: Summary = .init(Phrase("It is on the ledger."))
        return try await updateClients(of: deal).map(summary.warning) ?? summary
    }

    func share(_ input: inout RequestReader) async throws -> Summary {
        let deal: Deal = try await deal(&input, as: \.seller)
        plan.result = .entry(deal.thread.number)
        let summary: Summary = .init(Phrase("Your clients are up to date."))
        guard deal.mayHaveClients, let obstacle = try await updateClients(of: deal) else {
            return summary
        }
        guard !plan.steps.isEmpty else { throw ClientFailure.refused(obstacle) }
        // The other clients are served first, and the next round reports the obstacle.
        plan.isLast = false
        return summary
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
            guard plan.hasRoom(for: .commitDocument(.init())) else {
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
        guard !parts.isEmpty else { return nil }
        let producers: [V1.Account] = try await client.accounts(parts.keys).values.sorted {
            $0.id < $1.id
        }
        let returns: [ActionOfAccount] = producers.filter { $0.status == .active }.flatMap {
            transfers(of: parts[$0.id] ?? [], from: account, to: $0.id)
        }
        do {
            try await tryOut(returns)
        } catch ClientFailure.refused(let reason) {
            return reason.phrase
        }
        addAsFarAsTheyFit(returns)
        return producers.first { $0.status != .active }.map {
            Phrase(
                "{name} is suspended. Return its certificates once it is reinstated.",
                ["name": PhraseValue.user($0.name)])
        }
    }

    /// Takes over the D-RECs that clients still hold, on their way into the escrow.
    func gather(_ ranges: [DRECRange]) async throws {
        guard !ranges.isEmpty else { return }
        let held: [AccountID: [(part: DRECRange, lot: V1.HeldLot)]] = Dictionary(
            grouping: try await client.lots(in: ranges), by: \.lot.owner)
        for (holder, lots) in held.sorted(by: { $0.key < $1.key }) where holder != account {
            for transfer in transfers(of: lots.map(\.part), from: holder, to: account) {
                add(transfer, to: plan)
            }
        }
    }

    private func transfers(of ranges: [DRECRange], from holder: AccountID, to recipient: AccountID)
        -> [ActionOfAccount]
    {
        ranges.sorted().batched(upTo: LedgerLimits.rangesPerAction).map { batch in
            var trade: ProtoTrade = .init()
            trade.to = recipient.rawValue
            trade.ranges = batch.merged.map { ProtoRange($0) }
            return (.trade(trade), holder)
        }
    }

    func addAsFarAsTheyFit(_ steps: [ActionOfAccount]) {
        if !fill(plan, with: steps) { plan.isLast = false }
    }

    /// - Throws: the refusal that these steps would get after the planned actions.
    func tryOut(_ steps: [ActionOfAccount]) async throws {
        guard !steps.isEmpty else { return }
        _ = try await business.signer.preview { trial in
            for step in plan.steps where step.document == nil {
                trial.add(step.action, by: step.signer)
            }
            return fill(trial, with: steps)
        }
    }

    /// - Returns: whether all have fitted.
    private func fill(_ plan: Plan, with steps: [ActionOfAccount]) -> Bool {
        for step in steps {
            guard plan.hasRoom(for: step.action) else { return false }
            add(step, to: plan)
        }
        return true
    }

    private func add(_ step: ActionOfAccount, to plan: Plan) {
        let own: Signer = business.signer
        let delegate: Signer = .init(
            client: client, account: step.account, keys: own.keys, path: own.path)
        plan.add(step.action, by: step.account == account ? own : delegate)
    }
}

extension Deal {
    /// Unavailable terms may have a line across clients too.
    fileprivate var mayHaveClients: Bool { terms?.lines.contains(where: \.isBundle) != false }
}

extension Summary {
    fileprivate func warning(_ obstacle: Phrase) -> Summary {
        let warning = Phrase(
            "Your clients’ statements are not up to date: {reason}", ["reason": obstacle])
        return Summary { Phrase(sentences: [try await phrase($0), warning]) }
    }
}
