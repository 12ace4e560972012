import Catalogue
package import Client
import Ledger
package import Primitives
import Wire

/// The papers and recalls that await an account's decision, the oldest first.
package struct ReviewQueue: Sendable {
    /// Papers with their devices.
    package struct Papers: Sendable {
        package let document: OpenedDocument
        package let devices: [V1.Device]
    }

    /// Each may name 10,000 devices, which have to be looked up.
    private static let papersShown: Int = 20

    package var papers: [Papers] = []
    /// The number of later papers, which are not loaded.
    package var morePapers: Int = 0
    package var recalls: [RecallCase] = []

    package init() {}

    package init(of business: Business) async throws {
        let client: NodeClient = business.client
        let waiting: [V1.DocumentHeader] = try await Self.undecided(by: business.account, client)
        for document in try await business.documents.open(Array(waiting.prefix(Self.papersShown))) {
            let named: DeviceRanges? = DeviceRanges(document.fields["devices"] ?? "")
            let devices: [DeviceID] = named.map { Array($0.devices) } ?? []
            papers.append(
                Papers(document: document, devices: Array(try await client.devices(devices).values))
            )
        }
        morePapers = waiting.count - papers.count
        let all: [RecallCase] = RecallCase.all(try await client.allIfSupported(.recalls()) ?? [])
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            all.flatMap { [$0.first.opener, $0.first.producer] } + [business.account])
        recalls = all.reversed().filter { recall in
            accounts[business.account].map { recall.awaits($0, among: accounts) } ?? false
        }
    }

    /// Papers whose latest version the account has neither approved nor answered.
    private static func undecided(by account: AccountID, _ client: NodeClient) async throws
        -> [V1.DocumentHeader]
    {
        var latest: [LogIndex: LogIndex] = [:]
        for reply in try await client.all(.documents(author: account, kind: .evidence)) {
            latest[reply.thread] = max(reply.number, latest[reply.thread] ?? reply.number)
        }
        for entry in try await client.all(.transactions(account: account, action: .reviewDocument))
        {
            guard entry.account == account, case .reviewDocument(let review) = entry.action else {
                continue
            }
            latest[review.document] = max(entry.entry, latest[review.document] ?? entry.entry)
        }
        return try await client.all(.documents(party: account, starts: .evidence)).filter {
            papers in
            papers.author != account && !papers.withdrawn
                && (latest[papers.number].map { $0 < papers.entry } ?? true)
        }.reversed()
    }
}

extension RecallCase {
    /// Whether an account can confirm it, or as the initiative must decide on its appeal.
    ///
    /// - Parameter accounts: with its opener and its producer.
    package func awaits(_ account: V1.Account, among accounts: [AccountID: V1.Account]) -> Bool {
        recalls.contains { recall in
            recall.status.awaits(
                account.id, isWhollyMarked: recall.complete, opener: recall.opener,
                producer: recall.producer
            ) { account.kind.mayRecall && accounts[$0].map(account.mayReview) == true }
        }
    }
}
