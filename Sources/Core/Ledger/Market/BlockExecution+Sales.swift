package import Primitives
package import Wire

extension StateKey {
    package static func sale(_ entry: LogIndex) -> StateKey { StateKey(.sale, entry.rawValue) }
}

extension ProtoSaleStatus {
    /// Whether the sale's D-RECs are in escrow.
    package var isOpen: Bool { self == .unpaid || self == .paid }
}

extension ProtoSaleValue {
    /// The status of its lots before and after the escrow.
    var lotStatus: ProtoLotStatus { certified ? .registryLocked : .active }

    /// The last second in which the seller cannot cancel.
    package var sellerBoundUntil: UInt64 {
        paid == 0 ? payBy : paid + LedgerLimits.paidSaleSeconds
    }
}

/// Sales that are paid outside the ledger, with the D-RECs in escrow meanwhile (L40).
extension BlockExecution {
    mutating func openSale(_ action: ProtoOpenSale, by id: AccountID) throws {
        try authorise(.trading, for: id)
        try requireUnrestricted(id, "account")
        try useRequest(of: action, seller: id)
        try requireActiveBuyer(AccountID(action.buyer))
        let now: UInt64 = context.time.rawValue
        guard action.payBy > now, LedgerLimits.paymentSeconds.contains(action.payBy - now) else {
            throw Refusal(.escrowInvalid, "pay_by", "The deadline must be 7 to 60 days ahead.")
        }
        let ranges: [DRECRange] = try checkRanges(action.ranges)
        var sale: ProtoSaleValue = .init()
        sale.certified =
            try rules.sellsCertificatesInEscrow
            && state.lot(holding: ranges[0].first, of: ranges[0].series)?.value.status
                == .registryLocked
        for pool in Set(ranges.map(\.series.project)).sorted() {
            try requireSellable(pool, isCertified: sale.certified)
        }
        try move(
            ranges,
            LotMovement(
                .escrow, from: id, outOf: sale.lotStatus, into: .listed, takesIssued: sale.certified
            ))
        sale.seller = id.rawValue
        sale.buyer = action.buyer
        sale.request = action.request
        sale.payBy = action.payBy
        sale.status = .unpaid
        sale.ranges = action.ranges
        sale.count = try ranges.reduce(0) { try checkedSum($0, $1.count, "ranges") }
        sale.opened = now
        try store(sale, at: nextIndex)
    }

    /// Attested energy can freeze between payment and delivery. Only the certificates of a
    /// programme that also takes other energy are sold by invoice nonetheless (L76).
    private func requireSellable(_ pool: PoolID, isCertified: Bool) throws {
        guard let value = try state.message(ProtoProjectValue.self, for: .project(pool)),
            value.kind == .attested,
            try !isCertified || requireProgramme(value.programme, "ranges").attested
        else { return }
        throw Refusal(.escrowInvalid, "ranges", "\(pool) is attested: offer it for EDM.")
    }

    private mutating func useRequest(of action: ProtoOpenSale, seller: AccountID) throws {
        let number: LogIndex = LogIndex(action.request)
        var request: ProtoDocumentValue = try requireDocument(number, "request")
        guard request.kind == .request, request.author == action.buyer,
            request.readers.contains(seller.rawValue)
        else {
            throw Refusal(
                .documentUnknown, "request",
                "It is not a request from \(AccountID(action.buyer)) to \(seller).")
        }
        guard request.sale == 0 else {
            throw Refusal(.requestUsed, "request", "It opened sale \(request.sale - 1).")
        }
        let expiry: UInt64 = request.time + LedgerLimits.requestSeconds
        guard context.time.rawValue <= expiry else {
            throw Refusal(.requestUsed, "request", "It expired at \(Timestamp(expiry)).")
        }
        request.sale = indexAfter
        set(request, for: .document(number))
    }

    private func requireActiveBuyer(_ buyer: AccountID) throws {
        guard try state.account(buyer)?.status == .active else {
            throw Refusal(.recipientInvalid, "buyer", "\(buyer)")
        }
    }

    mutating func settleSale(_ action: ProtoSettleSale, by id: AccountID) throws {
        let entry: LogIndex = LogIndex(action.sale)
        if try isForQuorum(id, parties: parties(toSale: entry)) {
            try requireInitiative(id)
        } else {
            // The role depends on the signer only, so that verifiers can check it without the sale.
            try authorise(id == .initiative ? .admin : .trading, for: id)
        }
        guard var sale = try state.message(ProtoSaleValue.self, for: .sale(entry)),
            sale.status.isOpen
        else { throw Refusal(.saleClosed, "sale") }
        let owed: [UInt64: UInt64] = try ownRecalls(in: sale)
        let isDebt: Bool =
            try sale.status == .paid && !owed.isEmpty && owed == marked(in: sale.ranges)
        if isDebt, action.step == .cancel, sale.seller == id.rawValue {
            throw Refusal(
                .stepNotAllowed, "step", "It is paid and recalled: deliver and replace it.")
        }
        try check(action.step, of: sale, by: id)
        try recountDebts(owed, of: sale, for: action.step)
        if action.step == .paid {
            sale.status = .paid
            sale.paid = context.time.rawValue
            return try store(sale, at: entry)
        }
        let delivers: Bool = action.step == .deliver
        if delivers { try requireActiveBuyer(AccountID(sale.buyer)) }
        try close(sale, at: entry, delivers: delivers, isDebt: isDebt)
    }

    /// Cancels the sales of certificates that their registry has cancelled or redeemed.
    mutating func endEscrows(of range: DRECRange) throws {
        guard rules.sellsCertificatesInEscrow else { return }
        var count: Int = 0
        for lot in try lots(of: range) where lot.value.status == .listed {
            let entry: LogIndex = .init(lot.value.entry)
            guard let sale = try state.message(ProtoSaleValue.self, for: .sale(entry)),
                sale.status.isOpen
            else { continue }
            count += sale.ranges.count
            guard count <= LedgerLimits.lotsConsumedPerTransaction else {
                throw Refusal(.tooManyLots, "last", "Some of their sales must be cancelled first.")
            }
            try recountDebts(ownRecalls(in: sale), of: sale, for: .cancel)
            try close(sale, at: entry, delivers: false, isDebt: false)
        }
    }

    private mutating func close(
        _ open: ProtoSaleValue, at entry: LogIndex, delivers: Bool, isDebt: Bool
    ) throws {
        var sale: ProtoSaleValue = open
        var movement: LotMovement = .init(
            delivers ? .deliver : .cancelSale, from: AccountID(sale.seller),
            to: delivers ? AccountID(sale.buyer) : nil, outOf: .listed, into: sale.lotStatus,
            takesFrozen: sale.certified && !delivers)
        movement.deliversDebt = isDebt
        try move(try checkRanges(sale.ranges), movement)
        sale.status = delivers ? .delivered : .cancelled
        sale.ranges = []
        sale.closed = context.time.rawValue
        try store(sale, at: entry)
    }

    func parties(toSale entry: LogIndex) throws -> [UInt64] {
        try state.message(ProtoSaleValue.self, for: .sale(entry)).map { [$0.seller, $0.buyer] }
            ?? []
    }

    private func check(_ step: ProtoSaleStep, of sale: ProtoSaleValue, by id: AccountID) throws {
        func require(_ holds: Bool, _ detail: String, limit: UInt64? = nil) throws {
            guard holds else { throw Refusal(.stepNotAllowed, "step", detail, limit: limit) }
        }
        let isBuyer: Bool = sale.buyer == id.rawValue
        let isSeller: Bool = sale.seller == id.rawValue
        try require(isBuyer || isSeller || mayGovern(id), "\(id) is not a party to the sale.")
        switch step {
        case .paid:
            if rules.letsSellersMarkPaid {
                try require(isBuyer || isSeller, "Only a party marks a sale as paid.")
            } else {
                try require(isBuyer, "Only the buyer marks a sale as paid.")
            }
            try require(sale.status == .unpaid, "It is already marked as paid.")
        case .deliver: try require(!isBuyer, "The buyer cannot deliver.")
        case .cancel:
            let bound: UInt64 = sale.sellerBoundUntil
            try require(
                !isSeller || bound < context.time.rawValue || !marked(in: sale.ranges).isEmpty,
                "The seller can cancel after \(Timestamp(bound)).", limit: bound)
        case .unspecified, .UNRECOGNIZED: try require(false, "The step is unknown.")
        }
    }

    private mutating func store(_ sale: ProtoSaleValue, at entry: LogIndex) throws {
        set(sale, for: .sale(entry))
        try noteChange(of: sale)
        var event: ProtoSaleChanged = ProtoSaleChanged()
        event.sale = entry.rawValue
        event.seller = sale.seller
        event.buyer = sale.buyer
        event.request = sale.request
        event.status = sale.status
        event.count = sale.count
        record(.saleChanged(event))
    }
}
