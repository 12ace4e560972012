import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The statements by which clients see their shares.
extension Sales {
    /// Whether statements are unsent, or cancelled D-RECs are not returned.
    package func owesClients(in deal: Deal) async throws -> Bool {
        if try await !unsentStatements(of: deal).isEmpty { return true }
        return try await !unreturned(of: deal).isEmpty
    }

    func unsentStatements(of deal: Deal) async throws -> [ShareStatement] {
        var open: [AccountID: ShareStatement] = deal.statements.filter { $0.producer != account }
            .reduce(into: [:]) { $0[$1.producer] = $1 }
        var unseen: Set<AccountID> = .init(open.keys)
        var cursor: String?
        while !unseen.isEmpty {
            let page = try await client.page(
                .documents(author: account, kind: .share), after: cursor)
            let later: [V1.DocumentHeader] = page.items.filter { $0.number > deal.thread.number }
            let sent: [ShareStatement] = try await business.documents.open(
                later.filter { !unseen.isDisjoint(with: $0.readers) }
            ).compactMap(ShareStatement.init)
            for latest in sent where latest.sale == deal.thread.number {
                guard unseen.contains(latest.producer) else { continue }
                unseen.remove(latest.producer)
                if open[latest.producer] == latest { open[latest.producer] = nil }
            }
            cursor = page.next
            if cursor == nil || later.count < page.items.count { break }
        }
        return open.values.sorted { $0.producer < $1.producer }
    }

    /// The latest statement of each sale, and the number of those that cannot be fetched.
    ///
    /// Anybody can send a document, so one counts only from the seller of the sale that it names.
    func receivedStatements() async throws -> (statements: [ShareStatement], missing: Int) {
        let headers: [V1.DocumentHeader] =
            try await client.all(.documents(party: account, kind: .share))
        let opened: [OpenedDocument] = try await business.documents.open(
            headers.filter { $0.readers == [account] })
        let bySale: [LogIndex: [ShareStatement]] = .init(
            grouping: opened.compactMap(ShareStatement.init), by: \.sale)
        var found: [ShareStatement] = []
        for batch in bySale.keys.sorted().batched(upTo: V1.pageLimit) {
            for thread in try await client.all(.threads(Array(batch))) {
                guard let request = thread.documents.first, request.kind == .request,
                    var latest = bySale[request.number]?.first(where: {
                        request.readers == [$0.seller]
                    })
                else { continue }
                latest.follow(thread.sales.first)
                found.append(latest)
            }
        }
        return (found, opened.count { $0.status == .unavailable })
    }
}
