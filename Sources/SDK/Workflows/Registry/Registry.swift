package import Client
import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import Wire

/// A step at the registry as its account sees it, who also knows whether the buyer has paid.
package struct RegistryStep: Described {
    package var task: V1.RegistryTask
    /// The sale whose payment the step waits for.
    package var unpaidSale: LogIndex?

    package init(_ task: V1.RegistryTask) { self.task = task }

    package var obstacle: Phrase? {
        unpaidSale.map {
            Phrase("This waits until sale {number} is invoiced and paid.", ["number": $0.urlText])
        }
    }

    package var json: CanonicalJSON { CanonicalJSON(self) }

    package static let fields: Fields<RegistryStep> = .init("OwnRegistryTask") {
        Field("step", .word(ProtoRegistryStep.choices.compactMap(\.name))) { "\($0.task.step)" }
        Field("account", .account, "The account that must take it.") { $0.task.account.rawValue }
        Field("eacs", .text, "Its MWh, such as EAC104-2026-1..4.") { $0.task.range.shortName }
        Field("party", .optional(.account), "The other side.") { $0.task.party?.rawValue }
        Field("tradeAccount", .optional(.text), "The registry's account that is to get them.") {
            $0.task.tradeAccount
        }
        Field("redemption", .optional(.redemption)) { $0.task.redemption?.rawValue }
        Field("document", .optional(.entry), "Of the step before.") { $0.task.document?.rawValue }
        Field("unpaidSale", .optional(.entry), "The sale whose payment it waits for.") {
            $0.unpaidSale?.rawValue
        }
    }
}

extension V1.RegistryTask {
    /// Whether it gives certificates to another account, which should have paid for them.
    package var needsPayment: Bool { [.transfer, .redeem].contains(step) && party != account }
}

extension RequestReader {
    mutating func certificates() -> [DRECRange]? {
        optional(.certificates, Phrase("Enter whole certificates, such as EAC104-2026-1..4.")) {
            text in
            let ranges: [DRECRange?] = text.split(whereSeparator: ",; ".contains).map {
                DRECRange($0)
            }
            return ranges.isEmpty || ranges.contains { $0?.eacs == nil }
                ? nil : ranges.compactMap(\.self).merged
        }
    }
}

extension Business {
    package var registry: Registry { Registry(business: self) }
}

/// Reads the steps that await an account at a registry.
package struct Registry: Sendable {
    let business: Business

    private var account: AccountID { business.account }
    private var client: NodeClient { business.client }

    package func steps() async throws -> [RegistryStep] {
        let tasks: [V1.RegistryTask] = try await client.registryTasks(of: account)
        guard tasks.contains(where: \.needsPayment) else { return tasks.map(RegistryStep.init) }
        let unpaid: [(sale: LogIndex, ranges: [DRECRange])]
        do {
            unpaid = try await unpaidSales(behind: tasks)
        } catch let error as UnreadableDocument where error.status == .forbidden {
            // These steps are for a user who can read the sales.
            return tasks.filter { !$0.needsPayment }.map(RegistryStep.init)
        }
        return tasks.flatMap { task in
            guard task.needsPayment else { return [RegistryStep(task)] }
            return task.range.split(atEndsOf: unpaid.flatMap(\.ranges)).map { part in
                var step: RegistryStep = .init(task)
                step.task.range = part
                step.unpaidSale = unpaid.first { !$0.ranges.intersecting([part]).isEmpty }?.sale
                return step
            }
        }
    }

    private func unpaidSales(behind tasks: [V1.RegistryTask]) async throws -> [(
        sale: LogIndex, ranges: [DRECRange]
    )] {
        var found: [(sale: LogIndex, ranges: [DRECRange])] = []
        let wanted: [DRECRange] = tasks.map(\.range).merged
        let sales: [Deal] = try await business.sales.deals().filter { $0.seller == account }
        for deal in sales {
            var open: [DRECRange] = []
            if deal.stage == .delivered, deal.isUnsettled {
                open = try await business.sales.ranges(of: deal)
                let waiting: [V1.RegistryTask] = tasks.filter {
                    !open.intersecting([$0.range]).isEmpty
                }
                open = try await open.subtracting(resold(after: deal, in: sales, for: waiting))
            } else if deal.stage == .agreed, let terms = deal.terms, let entry = terms.reservation,
                terms.hasIRECs || !deal.account.payable.isEmpty
            {
                let pools: [PoolID] = try await client.get(.reservation(entry)).projects
                let paid: [DRECRange] = deal.validInvoices.filter { !$0.isOpen }.flatMap {
                    $0.document.sale.serials.joined()
                }.merged
                open = wanted.filter { pools.contains($0.series.project) }.subtracting(paid)
            }
            if !open.isEmpty { found.append((deal.thread.number, open.touchedMegawattHours)) }
        }
        return found
    }

    /// D-RECs that came back against a credit note are paid for by their next buyer.
    private func resold(after deal: Deal, in sales: [Deal], for tasks: [V1.RegistryTask])
        async throws -> [DRECRange]
    {
        guard deal.validInvoices.isEmpty, let entry = deal.sale?.entry else { return [] }
        var found: [DRECRange] = []
        for later in sales where later.stage == .delivered {
            guard let sale = later.sale, sale.entry > entry,
                tasks.contains(where: { $0.party == sale.buyer })
            else { continue }
            found += try await business.sales.ranges(of: later)
        }
        return found.merged
    }

    /// The ZIP file for an application that awaits this account.
    package func files(of id: String, _ text: (RequestField) -> String?) async throws
        -> [UInt8]
    {
        guard let range = DRECRange(id), range.eacs != nil,
            try await client.registryTasks(of: account).contains(where: {
                $0.step == .apply && $0.range.intersection(range) == range
            })
        else { throw UnreadableDocument(.unknown) }
        var export: RegistryExport = .init(range, client)
        export.facility = text(.facility)
        export.tradeAccount = text(.tradeAccount)
        export.key = business.signer.keys[0]
        return try await export.archive()
    }
}
