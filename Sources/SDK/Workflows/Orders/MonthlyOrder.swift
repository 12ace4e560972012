package import Client
import Ledger
package import LedgerSchema
import Localization
package import Primitives
import Wire

/// A redemption or transfer of a share of an account's certificates, repeated each month.
package struct MonthlyOrder: Equatable, Sendable {
    /// The use of the certificates.
    package enum Destination: Equatable, Sendable {
        case redeem(Claim)
        case transfer(Recipient)
    }

    package fileprivate(set) var destination: Destination
    /// The share of the available certificates of the origin, up to 100.
    package let percent: UInt64
    /// In kWh a month.
    package let maximum: UInt64?
    package let origin: EnergyOrigin
    /// Whether a redemption may take energy of another year than the electricity's.
    package var takesAnyYear: Bool = false

    package init(
        _ destination: Destination, percent: UInt64, maximum: UInt64?, origin: EnergyOrigin
    ) {
        self.destination = destination
        self.percent = min(percent, 100)
        self.maximum = maximum
        self.origin = origin
    }

    package init(redeems: Bool, parsing text: @escaping RequestText) throws(InvalidRequest) {
        var reader = RequestReader(text)
        let percent = reader.optional(.share, Phrase("Choose one.")) { UInt64(decimal: $0) }
        let maximum = text(.amount) == nil ? nil : reader.wholeNumber(.amount)
        let origin = reader.origin()
        let destination: Destination? =
            redeems
            ? reader.claim().map { .redeem($0) } : .transfer(Recipient(text(.recipient) ?? ""))
        if redeems, text(.recipient) != nil {
            reader.invalid.problems[.recipient] = Phrase(
                "Leave this empty to redeem them, or choose to transfer them.")
        }
        guard let destination else { throw reader.invalid }
        try reader.invalid.check()
        self.init(destination, percent: percent ?? 100, maximum: maximum, origin: origin)
        takesAnyYear = redeems && text(.anyYear) == "yes"
    }

    /// The kWh that a run takes of the result of ``Trading/lots(for:in:)``.
    package func amount(of lots: [DRECRange]) -> UInt64 {
        min(lots.kilowattHours * percent / 100, maximum ?? .max)
    }

    fileprivate func use(in month: CivilMonth) -> CertificateUse {
        guard case .redeem(let claim) = destination else { return .transfer }
        return redemption(of: 0, claim, in: month).use
    }

    private func redemption(of amount: UInt64, _ claim: Claim, in month: CivilMonth)
        -> RedemptionRequest
    {
        var request = RedemptionRequest(.amount(amount, origin), claim, period: Period(month))
        request.takesAnyYear = takesAnyYear
        return request
    }

    /// Moves a month's amount, or as much of it as the account still has.
    ///
    /// - Parameter available: reads the lots that the order may take.
    /// - Returns: the kWh that all runs for this month have moved.
    package func run(
        _ goal: UInt64, in month: CivilMonth, as operation: OperationRequest, by signer: Signer,
        from available: () async throws -> [DRECRange]
    ) async throws -> UInt64 {
        let done: FinishedOperation<Void> = try await Chooser.choosing(for: signer) { chooser in
            try await signer.run(operation, channel: .web) { plan in
                var trading: Trading = .init(signer, chooser, for: plan)
                let moved: UInt64 = try plan.earlier.movedKilowattHours()
                guard moved < goal else { return }
                let lots: [DRECRange] = try await available()
                let amount: UInt64 = min(goal - moved, lots.kilowattHours)
                guard amount > 0 else { return }
                trading.stock = lots
                switch destination {
                case .redeem(let claim):
                    plan.add(try await redemption(of: amount, claim, in: month).preview(trading))
                case .transfer(let recipient):
                    let request: TransferRequest = .init(.amount(amount, origin), to: recipient)
                    plan.add(try await request.preview(trading))
                }
            }
        }
        return try done.receipts.movedKilowattHours()
    }
}

extension Trading {
    /// Replaces a recipient's name by its id, which cannot become ambiguous later.
    package func checked(_ order: MonthlyOrder) async throws -> MonthlyOrder {
        guard case .transfer(let recipient) = order.destination else { return order }
        let found = try await InvalidRequest.checking(.recipient) { try await resolve(recipient) }
        var checked: MonthlyOrder = order
        checked.destination = .transfer(.account(found.id))
        return checked
    }

    /// Requests the I-RECs that a reservation has delivered, and that are due.
    ///
    /// - Returns: the requested MWh.
    package func requestDue(of reservation: LogIndex, programme: UInt64, by signer: Signer)
        async throws -> [DRECRange]
    {
        var requested: [DRECRange] = []
        // Requested certificates are no longer due, so a repetition needs no key.
        _ = try await signer.run(.init("request-due", roles: .trading), channel: .web) { plan in
            let due: [(range: DRECRange, action: AnyAction)] = try await dueRequests(
                of: reservation, programme: programme)
            plan.add(asManyAsFit: due.map { ($0.action, Plan.mostWork(ofMoving: [$0.range])) })
            requested = requested.prefix(plan.earlier.count) + due.map(\.range)
        }
        return requested
    }

    /// All available certificates of the order's origin that a month's run may take.
    package func lots(for order: MonthlyOrder, in month: CivilMonth) async throws -> [DRECRange] {
        try await holdings(of: order.origin, for: order.use(in: month)).ranges
    }
}
