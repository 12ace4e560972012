import Client
package import LedgerSchema
package import Localization
package import Primitives
import Wire

/// Sales as programs read them.
extension Sales {
    /// A deal with its documents, its account and its warnings.
    package func report(_ number: LogIndex) async throws -> SaleReport {
        let deal: Deal = try await deal(number)
        let found: [Phrase] = try await warnings(
            about: deal, seller: client.find(.account(deal.seller)), deliveries(of: deal)
        ).sentences
        let hasShares: Bool = deal.seller == account && !deal.statements.isEmpty
        return SaleReport(
            deal: deal, warnings: found, waiting: try await waiting(in: deal),
            payment: deal.payment(at: now),
            owesClients: hasShares ? try await owesClients(in: deal) : nil)
    }

    /// The reasons why energy of a forward sale is not delivered yet; nil if there are none.
    package func waiting(in deal: Deal) async throws -> Phrase? {
        guard deal.stage == .agreed, let entry = deal.terms?.reservation else { return nil }
        return try await client.find(
            .waiting(for: entry, of: deal.producers.count > 1 ? nil : deal.seller))?.explanation
    }

    /// The response to a step: its number, its sale, and its prices as they were read.
    ///
    /// It follows from the ledger, so a repeated request gets the same. The step is done, so a
    /// failed look-up only leaves a member out.
    package func result(of procedure: Procedure, _ number: LogIndex) async -> StepResult {
        var result: StepResult = StepResult(number: number)
        if procedure == .request || procedure.subject == .sale && procedure != .dispute {
            result.sale = try? await client.first(.threads([number]))?.documents.first?.thread
        }
        if [.request, .counter, .agree, .publish].contains(procedure),
            let fields = try? await business.document(number).fields
        {
            let asked: Money? = ProjectPresentation(fields).flatMap { page in
                page.price.map { Money($0, page.currency) }
            }
            result.prices = SaleTerms(fields)?.prices ?? [asked].compactMap(\.self)
        }
        if procedure == .openFacility {
            result.pool = try? await client.get(.entry(number)).events.first(
                V1.ProjectCreated.self)?.project
        }
        return result
    }
}

/// The response to a procedure for a program.
package struct StepResult: Described {
    /// The document or the entry that it made.
    package let number: LogIndex
    package fileprivate(set) var sale: LogIndex?
    fileprivate var prices: [Money] = []
    fileprivate var pool: PoolID?

    package static let fields: Fields<StepResult> = .init("StepResult") {
        Field("number", .entry, "The new document or entry; 0 if nothing was left to do.") {
            $0.number.rawValue
        }
        Field("sale", .later(.entry), "The sale that it belongs to.") { $0.sale?.rawValue }
        Field("pool", .later(.project), "The pool that was opened.") { $0.pool?.rawValue }
        Field("prices", .later(.list(.text)), "Per MWh, as they were read: `EUR 22.00`.") {
            $0.prices.isEmpty ? nil : $0.prices.map(\.description)
        }
    }
}
