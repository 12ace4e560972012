package import Client
package import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// The ledger's side of a forward sale.
package struct ForwardState: Sendable {
    package let reservation: V1.Reservation
    package let committed: Int
    /// The devices that can still be committed, for each producer that has a part in the sale.
    let openByOwner: [AccountID: DeviceRanges]
    /// Whether suspensions leave the sale no device that can deliver.
    package let isSuspended: Bool
    /// Whether its period runs, and all its devices are closed or sold.
    package let hasLostDevices: Bool
    /// Whether the page has devices that the buyer has not asked for.
    package var canGrow: Bool = false

    package var open: DeviceRanges { DeviceRanges(openByOwner.values.flatMap(\.devices)) }
    package var isDelivering: Bool { committed > 0 }
}

/// Invoices, and the state of a forward sale that they follow from.
extension Sales {
    /// The length of a number in a party's books.
    package static let numberLength: Int = 60

    /// Nil unless the request names a reservation of its buyer for the same quantity.
    package func forwardState(of deal: Deal) async throws -> ForwardState? {
        guard let terms = deal.terms, let entry = terms.reservation,
            let reservation = try await client.find(.reservation(entry)),
            reservation.buyer == deal.buyer, reservation.targetKilowattHours == terms.kilowattHours
        else { return nil }
        let isOpen: Bool = ProtoReservationValue(reservation).takesAnswers(at: now)
        let offered: DeviceRanges? = try await devices(forSaleIn: deal)
        var owners: Set<AccountID> = .init(deal.producers)
        if terms.lines[0].isBundle, let offered {
            owners.formUnion(try await client.survey.byOwner(offered).keys)
        }
        var open: [AccountID: DeviceRanges] = [:]
        var asked: [RequestedDevices] = []
        for owner in owners {
            let devices: RequestedDevices = try await client.survey.requested(of: owner, by: entry)
            let free: DeviceRanges = devices.free.filter {
                isOpen && offered?.contains($0) != false
            }
            if free.count + devices.given.count > 0 { open[owner] = free }
            asked.append(devices)
        }
        let canDeliver: Bool =
            open.values.contains { $0.count > 0 }
            || asked.contains { $0.given.removing($0.suspended).count > 0 }
        return ForwardState(
            reservation: reservation, committed: asked.reduce(0) { $0 + Int($1.given.count) },
            openByOwner: open,
            isSuspended: !canDeliver && asked.contains { $0.suspended.count > 0 },
            hasLostDevices: reservation.end > now && asked.contains { $0.closed.count > 0 }
                && asked.allSatisfy { $0.closed == $0.all },
            canGrow: isOpen
                && offered?.removing(DeviceRanges(kept: reservation.devices)).count ?? 0 > 0)
    }

    /// The buyer can add any device to a reservation, but the price is for the page's only. Its new
    /// devices count once the sale is agreed; for I-RECs only those of the same facility.
    func devices(forSaleIn deal: Deal) async throws -> DeviceRanges? {
        guard let line = deal.terms?.lines.first, let page = line.page else {
            return deal.terms?.lines.first?.devices
        }
        let listed: DeviceRanges = try await business.devicesOfPage(page) ?? DeviceRanges(kept: [])
        guard let requested = line.devices,
            let first = requested.runs.first.map({ DeviceID($0.lowerBound) })
        else { return listed }
        guard deal.stage == .agreed else { return listed.intersection(requested) }
        guard line.hasIRECs, listed.removing(requested).count > 0 else { return listed }
        let pools: [DeviceID: PoolID] = try await client.devices(
            Array(listed.removing(requested).devices) + [first]
        ).compactMapValues { $0.facilities?.last?.pool }
        return listed.filter {
            requested.contains($0) || pools[$0] != nil && pools[$0] == pools[first]
        }
    }

    /// The account's forward sale that a reservation belongs to.
    ///
    /// - Throws: `UnreadableDocument` while a request that may name it cannot be read.
    package func sale(of reservation: V1.Reservation) async throws -> LogIndex? {
        var later: [V1.DocumentHeader] = []
        try await client.forEach(
            .documents(party: account, author: reservation.buyer, kind: .request)
        ) { header in
            if header.number > reservation.entry { later.append(header) }
            return header.number > reservation.entry
        }
        let requests: [OpenedDocument] = try await business.documents.open(later)
        if let found = requests.last(where: {
            $0.sale.terms?.reservation == reservation.entry
        }) {
            return found.header.thread
        }
        if requests.contains(where: { $0.status == .unavailable && !$0.header.withdrawn }) {
            throw UnreadableDocument(.unavailable)
        }
        return nil
    }

    /// The number of unanswered reservations among the account's latest 200 sales.
    package func reservationsOfOpenSales() async throws -> UInt64 {
        var count: UInt64 = 0
        for thread in try await business.threads(of: .request, after: nil).threads {
            guard let deal = Deal(thread, at: now), deal.seller == account, deal.stage != .declined,
                let state = try await forwardState(of: deal)
            else { continue }
            if !state.isDelivering, state.open.count > 0 { count += 1 }
        }
        return count
    }

    /// Committing devices without the sale would give their energy away without a price.
    package func requireNoSale(for entry: LogIndex) async throws {
        guard let reservation = try await client.find(.reservation(entry)),
            let number = try await sale(of: reservation)
        else { return }
        throw ClientFailure.refused(
            Phrase(
                "This reservation belongs to sale {number}. Answer it there.",
                ["number": "\(number.rawValue)"]),
            advice: "Use drec sale accept \(number.rawValue), or drec sale cancel.")
    }

    /// A forward sale's energy by month, latest first.
    package func deliveries(of deal: Deal) async throws -> [V1.Delivery] {
        guard deal.stage == .agreed, let entry = deal.terms?.reservation else { return [] }
        var months: [CivilMonth: UInt64] = [:]
        for producer in deal.producers {
            for delivery in try await client.all(.deliveries(to: entry, by: producer)) {
                months[delivery.month, default: 0] += delivery.wattHours
            }
        }
        return months.sorted { $0.key > $1.key }.map(V1.Delivery.init)
    }

    /// The Wh that each producer has delivered and that are not invoiced yet. They are negative
    /// for a producer that has lowered invoiced readings.
    private func producers(before month: CivilMonth, in deal: Deal) async throws -> [[AccountID:
        Int64]]
    {
        guard deal.producers.count > 1, let entry = deal.terms?.reservation else { return [] }
        var parts: [AccountID: Int64] = [:]
        for producer in deal.producers {
            for delivery in try await client.all(.deliveries(to: entry, by: producer))
            where delivery.month < month {
                parts[producer, default: 0] += Int64(clamping: delivery.wattHours)
            }
        }
        for invoice in deal.validInvoices {
            let own: Int64 = .init(clamping: invoice.terms.lines[0].wattHours)
            parts.merge(
                (invoice.document.sale.producers.first ?? [deal.seller: own]).mapValues(-),
                uniquingKeysWith: +)
        }
        return [parts.filter { $1 != 0 }]
    }

    /// The invoice that is due; nil if everything is invoiced.
    ///
    /// A forward sale invoices the energy of past months that earlier invoices lack, so late and
    /// withdrawn readings carry over by themselves.
    package func draft(for deal: Deal, _ deliveries: [V1.Delivery]) async throws -> SaleDocument? {
        guard var terms = deal.terms?.withoutDevices else { return nil }
        guard deal.stage == .agreed, let entry = terms.reservation else {
            guard deal.sale != nil, deal.stage != .cancelled, deal.validInvoices.isEmpty else {
                return nil
            }
            var draft: SaleDocument = .init(terms)
            draft.serials = deal.invoices.last?.document.sale.serials ?? []
            if terms.lines.contains(where: \.isBundle) {
                let lines: [[DRECRange]] =
                    if terms.lines.count == 1 {
                        [try await ranges(of: deal)]
                    } else if draft.serials.isEmpty {
                        try await allocate(terms, of: deal.seller, in: deal.sale?.entry).lines
                    } else { draft.serials }
                draft.producers = try await producers(of: lines, in: terms)
            }
            if terms.hasIRECs {
                draft.irecs = try await IRECNumbers(of: ranges(of: deal), client).text
            }
            return draft
        }
        let month: CivilMonth = .init(deal.day(at: now).start)
        let due: UInt64 = deliveries.filter { $0.month < month || terms.hasIRECs }.reduce(0) {
            $0 + $1.wattHours
        }
        guard due > deal.invoicedWattHours else { return nil }
        terms.lines[0].wattHours = due - deal.invoicedWattHours
        let reservation: V1.Reservation = try await client.get(.reservation(entry))
        if terms.hasIRECs {
            return try await ForwardIRECs(reservation: reservation, client: client).draft(
                upTo: terms, after: deal.validInvoices)
        }
        var draft: SaleDocument = .init(terms)
        draft.producers = try await producers(before: month, in: deal)
        draft.series = try await client.projects(reservation.projects).values.flatMap(\.series).map(
            \.id
        ).sorted().map { "DREC\($0)" }.joined(separator: ", ")
        return draft
    }

    /// The invoices among a seller's latest 200 messages that this account can read, newest first.
    package func recentInvoices(of seller: AccountID) async throws -> [Invoice] {
        let page = try await client.page(.documents(party: account, author: seller, kind: .message))
        return try await business.documents.open(page.items).compactMap(Invoice.init)
    }

    /// The D-RECs that are or were in escrow. Only the entry has those of a closed sale.
    package func ranges(of deal: Deal) async throws -> [DRECRange] {
        guard let sale = deal.sale else { return [] }
        if sale.status.isOpen { return sale.ranges.sorted() }
        guard case .openSale(let opening) = try await client.find(.entry(sale.entry))?.action
        else { return [] }
        return opening.ranges.sorted()
    }
}
