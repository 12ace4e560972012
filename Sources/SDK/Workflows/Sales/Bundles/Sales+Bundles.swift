import Client
import Ledger
import LedgerSchema
package import Localization
import Primitives
import Wire

/// An aggregator's sales across the clients that have delegated trading to it.
///
/// Issued D-RECs pass through the aggregator's account into the one ordinary escrow. Their pool
/// still names their producer.
extension Sales {
    package static var sellingAdvice: Phrase {
        Phrase("A client lets you sell by giving you access to its certificates, under People.")
    }

    /// The devices that belong neither to the account nor to a client that lets it sell.
    func unsellable(among devices: DeviceRanges) async throws -> DeviceRanges {
        var owners: [AccountID: DeviceRanges] = try await client.survey.byOwner(devices)
        let others: DeviceRanges = devices.removing(
            owners.removeValue(forKey: account) ?? DeviceRanges(kept: []))
        guard others.count > 0, try await isAggregator else { return others }
        return try await client.clients(TotalsQuery(account)).filter {
            $0.roles.contains(.trading)
        }.compactMap { owners[$0.account.id] }.reduce(others) { $0.removing($1) }
    }

    func requireSellable(_ devices: DeviceRanges) async throws {
        let rest: DeviceRanges = try await unsellable(among: devices)
        guard rest.count > 0 else { return }
        guard try await isAggregator else { return try await business.requireOwn(rest) }
        throw ClientFailure.refused(
            Phrase(sentences: [
                Phrase(
                    "The owners of these devices have not let you sell: {devices}.",
                    ["devices": rest.text]), Self.sellingAdvice,
            ]))
    }

    /// The buyer writes the terms, and the clients' shares must not depend on its program.
    func requireMarkedBundles(in terms: SaleTerms) async throws {
        guard !terms.hasIRECs, try await isAggregator else { return }
        for line in terms.lines where !line.isBundle {
            var devices: DeviceRanges?
            if let page = line.page { devices = try await business.devicesOfPage(page) }
            if let requested = line.devices { devices = devices?.intersection(requested) }
            let owners: [AccountID: DeviceRanges] = try await client.survey.byOwner(
                devices ?? DeviceRanges(kept: []))
            guard owners.keys.contains(where: { $0 != account }) else { continue }
            throw ClientFailure.refused(
                Phrase(
                    "The request does not fit your clients’ devices. Ask the buyer for a new one."))
        }
    }

    var isAggregator: Bool {
        get async throws { try await client.get(.account(account)).kind.maySponsor }
    }

    func byProducer(_ ranges: [DRECRange]) async throws -> [AccountID: [DRECRange]] {
        let pools: [PoolID: V1.Project] = try await client.projects(ranges.map(\.series.project))
        return Dictionary(grouping: ranges) { pools[$0.series.project]?.owner ?? account }
    }

    /// Draws on each producer in proportion to its stock.
    func choose(_ kilowattHours: UInt64, acrossProducersOf supply: [DRECRange], pieces: Int)
        async throws -> [DRECRange]
    {
        let stocks: [[DRECRange]] = try await byProducer(supply).sorted { $0.key < $1.key }.map(
            \.value)
        let shares: [UInt64] = ProportionalShares.divide(
            kilowattHours, among: stocks.map { .init(replaced: 0, owed: $0.kilowattHours) })
        return zip(stocks, shares).flatMap {
            CertificateChoice($1, from: $0, for: .transfer, pieces: max(1, pieces / stocks.count))
                .ranges
        }
    }

    /// The Wh of each producer in each line; empty if the account sells only for itself.
    func producers(of lines: [[DRECRange]], in terms: SaleTerms) async throws -> [[AccountID:
        Int64]]
    {
        guard terms.lines.contains(where: \.isBundle) else { return [] }
        var found: [[AccountID: Int64]] = []
        for (line, ranges) in zip(terms.lines, lines) {
            let parts: [AccountID: [DRECRange]] =
                line.isBundle ? try await byProducer(ranges) : [account: ranges]
            found.append(parts.mapValues { Int64(clamping: $0.kilowattHours * WattHours.perDREC) })
        }
        return found
    }

    /// The clients' D-RECs of a cancelled sale that its seller still holds.
    ///
    /// - Parameter isInEscrow: whether the cancellation is only planned.
    func unreturned(of deal: Deal, isInEscrow: Bool = false) async throws -> [AccountID:
        [DRECRange]]
    {
        guard deal.stage == .cancelled, deal.seller == account, let terms = deal.terms,
            terms.lines.contains(where: \.isBundle)
        else { return [:] }
        let all: [DRECRange] = try await ranges(of: deal)
        let bundled: [DRECRange] = terms.bundled(deal.invoices.last?.serials(in: all) ?? [all])
        let own: [DRECRange] = try await client.lots(in: bundled).filter {
            $0.lot.owner == account && $0.lot.status == (isInEscrow ? .listed : .active)
        }.map(\.part).merged
        let faults: [DRECRange] = try await client.standing(of: own).faults.map(\.range).merged
        return try await byProducer(own.subtracting(faults)).filter { $0.key != account }
    }
}

extension SaleTerms {
    /// The D-RECs of the lines across clients.
    func bundled(_ serials: [[DRECRange]]) -> [DRECRange] {
        zip(lines, serials).filter(\.0.isBundle).flatMap(\.1).merged
    }
}
