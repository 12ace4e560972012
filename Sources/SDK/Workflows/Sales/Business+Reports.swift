import Client
package import LedgerSchema
package import Localization
package import Primitives
import Wire

/// Sales as programs read them.
extension Business {
    /// A deal with its documents, its account and its warnings.
    ///
    /// - Parameter withDecimals: false for the documents' fields as they are stored.
    package func report(_ number: LogIndex, withDecimals: Bool = false) async throws -> [String:
        CanonicalJSON]
    {
        let deal: Deal = try await deal(number)
        let found: [Phrase] = try await warnings(
            about: deal, seller: client.find(.account(deal.seller)), deliveries(of: deal)
        ).sentences
        var report: [String: CanonicalJSON] = deal.summary
        report["warnings"] = .array(found.map { .string($0.description) })
        report["documents"] = .array(
            deal.thread.documents.map {
                withDecimals ? $0.jsonWithDecimals(in: deal.terms?.currency) : $0.json
            })
        if let waiting = try await waiting(in: deal) {
            report["waiting"] = .string(waiting.description)
        }
        report["payment"] = deal.payment(at: now).map { .string($0.rawValue) } ?? .null
        report["invoices"] = .array(deal.invoices.map(\.json))
        report["deposits"] = .array(deal.account.deposits.map(\.json))
        report["entries"] = .array(deal.account.entries.map { CanonicalJSON(texts: $0.fields) })
        if deal.seller == account, !deal.statements.isEmpty {
            report["shares"] = deal.statements.json
            report["sharesDue"] = .boolean(try await owesClients(in: deal))
        }
        return report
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
            let fields = try? await document(number).fields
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
package struct StepResult: Sendable {
    /// The document or the entry that it made.
    package let number: LogIndex
    package fileprivate(set) var sale: LogIndex?
    fileprivate var prices: [Money] = []
    fileprivate var pool: PoolID?

    package var json: CanonicalJSON {
        var members: [String: CanonicalJSON] = ["number": .unsigned(number.rawValue)]
        members["pool"] = pool.map { .string("\($0)") }
        members["sale"] = sale.map { .unsigned($0.rawValue) }
        if !prices.isEmpty { members["prices"] = .array(prices.map { .string($0.description) }) }
        return .object(members)
    }
}

extension Invoice {
    fileprivate var json: CanonicalJSON {
        [
            "document": .unsigned(document.header.number.rawValue), "number": .string(number),
            "net": .string(net.decimal), "tax": .string(tax.decimal),
            "total": .string(total.decimal), "prepaid": .string(prepaid.decimal),
            "balance": .string(balance.decimal), "due": .string(due.description),
            "status": isOpen ? "open" : isCancelled ? "cancelled" : "received",
        ]
    }
}
