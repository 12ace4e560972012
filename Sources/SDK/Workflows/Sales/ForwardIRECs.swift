import Client
import Ledger
import LedgerSchema
import Primitives
import Wire

/// The invoices of future energy with I-RECs. Each names its D-RECs, so none is invoiced twice.
struct ForwardIRECs {
    /// A buyer has so long to request a MWh, from the end of the month that completed it.
    private static let requestSeconds: UInt64 = 30 * Timestamp.secondsPerDay

    let reservation: V1.Reservation
    let client: NodeClient

    /// Whether each open invoice charges for I-RECs only with numbers of this sale.
    static func areRecorded(in deal: Deal, _ client: NodeClient) async throws -> Bool {
        let named: [DRECRange] = deal.validInvoices.flatMap { $0.document.sale.serials.joined() }
        guard named.merged.kilowattHours * WattHours.perDREC == deal.invoicedWattHours,
            let entry = deal.terms?.reservation
        else { return false }
        for invoice in deal.validInvoices where invoice.isOpen && invoice.terms.hasIRECs {
            let pools: [PoolID] = try await client.get(.reservation(entry)).projects
            let own: [DRECRange] = (invoice.document.sale.serials.first ?? []).filter {
                pools.contains($0.series.project)
            }
            guard
                try await IRECNumbers(of: own, client).ranges.kilowattHours
                    == invoice.terms.lines[0].kilowattHours
            else { return false }
        }
        return true
    }

    /// - Parameter terms: with the seller's energy that is delivered and not invoiced.
    func draft(upTo terms: SaleTerms, after invoices: [Invoice]) async throws -> SaleDocument? {
        let issued: [DRECRange] = try await client.projects(reservation.projects).values.flatMap(
            \.series
        ).compactMap {
            DRECRange(
                series: $0.id, first: DRECSerial(1),
                last: DRECSerial($0.issuedWattHours / WattHours.perDREC))
        }.sorted()
        let open: [DRECRange] = issued.subtracting(
            invoices.flatMap { $0.document.sale.serials.joined() }.merged)
        let parts: [Standing.Part] = try await client.standing(of: open)
        let sound: [DRECRange] = open.subtracting(parts.faults.map(\.range).merged)
        let limit: UInt64 = terms.kilowattHours
        let numbered: [DRECRange] = try await IRECNumbers(of: sound, client).ranges
        let certified: [DRECRange] = numbered.first(
            kilowattHours: limit - limit % WattHours.drecsPerEAC)
        // Replacements are plain D-RECs. Other faults may pass, and their MWh become an I-REC.
        let replaced: [DRECRange] = parts.filter { $0.notes.contains(.recallReplaced) }.map(\.range)
        var pending: [DRECRange] = parts.filter {
            $0.verdict != .withdrawn && ($0.verdict.isFault || $0.use == .requested)
        }.map(\.range).touchedMegawattHours
        if !ProtoReservationValue(reservation).isOver(at: client.clock.now) {
            pending += issued.subtracting(issued.wholeMegawattHours)
        }
        let rest: [DRECRange] = sound.subtracting((numbered + pending).merged)
        let plain: [DRECRange] = try await (rest.subtracting(requestable(among: rest)) + replaced)
            .merged.first(kilowattHours: limit - certified.kilowattHours)
        var due: SaleTerms = terms
        due.lines.append(terms.lines[0].plain)
        due = due.with(kilowattHours: [certified.kilowattHours, plain.kilowattHours])
        guard !due.lines.isEmpty else { return nil }
        var draft: SaleDocument = .init(due)
        draft.type = .invoice
        draft.serials = [certified, plain].filter { !$0.isEmpty }
        draft.irecs = try await IRECNumbers(of: certified, client).text
        return draft
    }

    /// The whole MWh that the buyer has left untouched, and still has time to request.
    private func requestable(among ranges: [DRECRange]) async throws -> [DRECRange] {
        let lots: [(part: DRECRange, lot: V1.HeldLot)] = try await client.lots(
            in: ranges.wholeMegawattHours
        ).filter { $0.lot.owner == reservation.buyer && $0.lot.status == .active }
        let whole: [DRECRange] = lots.map(\.part).wholeMegawattHours
        var found: [DRECRange] = []
        for (part, lot) in lots {
            // The MWh that this lot completes.
            let completed: [DRECRange] = [part].touchedMegawattHours.compactMap {
                DRECRange(series: $0.series, first: $0.first, last: part.last)
            }.wholeMegawattHours.intersecting(whole)
            guard !completed.isEmpty else { continue }
            let entry: V1.Transaction = try await client.get(.entry(lot.entry))
            // A refusal starts the time again. A step of the buyer's own does not.
            switch entry.action {
            case .submitReads, .mint, .anchorCertificates:
                if client.clock.now.rawValue < CivilMonth(entry.time).end.rawValue
                    + Self.requestSeconds
                {
                    found += completed
                }
            default: break
            }
        }
        return found.merged
    }
}
