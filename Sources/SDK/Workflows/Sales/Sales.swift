package import Client
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// Reads an account's purchases and sales. ``SaleSteps`` and ``PurchaseSteps`` plan their steps.
package struct Sales: Sendable {
    let business: Business

    var account: AccountID { business.account }
    var client: NodeClient { business.client }
    var now: Timestamp { business.now }

    package func deal(_ number: LogIndex) async throws -> Deal {
        guard let deal = Deal(try await business.thread(number), at: now) else {
            throw UnreadableDocument(.unknown)
        }
        return try await client.holdingInvoices(of: [deal])[0]
    }

    /// All of the account's purchases and sales, newest first.
    package func deals() async throws -> [Deal] {
        var (all, cursor): ([Deal], String?) = ([], nil)
        repeat {
            let page = try await business.threads(of: .request, after: cursor)
            all += page.threads.compactMap { Deal($0, at: now) }
            cursor = page.next
        } while cursor != nil
        return try await client.holdingInvoices(of: all)
    }

    /// Nil if it cannot be read, which must not prevent a settlement: that needs no documents.
    func readableDeal(_ number: LogIndex) async throws -> Deal? {
        do {
            return try await deal(number)
        } catch is UnreadableDocument {
            return nil
        }
    }

    /// The sale that a case encloses. Documents that were left out or altered are unavailable.
    package func enclosedDeal(in document: OpenedDocument) async throws -> Deal? {
        guard let number = LogIndex(argument: document.fields["sale"] ?? ""),
            let file = document.files.first(where: { $0.slot == FileSlot.enclosure.rawValue }),
            let thread = try await client.first(.threads([number]))
        else { return nil }
        let bytes: [UInt8] = (try? await business.documents.file(file, of: document.header)) ?? []
        let byNumber: [String: CanonicalJSON]? = try? CanonicalJSON(
            parsing: bytes, limit: bytes.count
        ).decoded()
        let network: Digest = try await business.documents.network()
        let opened: [OpenedDocument] = thread.documents.filter {
            $0.number < document.header.number
        }.map {
            OpenedDocument($0, byNumber?["\($0.number.rawValue)"], network: network)
        }
        guard let enclosed = DocumentThread(opened, sales: thread.sales) else { return nil }
        return try await Deal(client.markingImposedDeliveries(in: [enclosed])[0], at: now)
    }
}

extension Business {
    package var sales: Sales { Sales(business: self) }
}

extension Deal {
    var wrongStage: ClientFailure {
        .refused(
            Phrase(
                "This step is not possible now. The sale’s status is: {status}.",
                ["status": stage.phrase]))
    }
}
