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

        package var watts: UInt64 { devices.reduce(0) { $0 + $1.capacityWatts } }
        package var waitingWattHours: UInt64 {
            devices.reduce(0) { $0 + ($1.waitingWattHours ?? 0) }
        }
    }

    /// Each may name 10,000 devices, which have to be looked up.
    private static let papersShown: Int = 20

    package var papers: [Papers] = []
    /// The number of later papers, which are not loaded.
    package var morePapers: Int = 0
    package var recalls: [RecallCase] = []
    /// The names of the papers' authors and of the recalls' producers.
    package var names: AccountNames = AccountNames()

    package init() {}

    package init(of business: Business) async throws {
        let client: NodeClient = business.client
        let waiting: [V1.DocumentHeader] = try await Self.undecided(by: business.account, client)
        let documents: [OpenedDocument] = try await business.documents.open(
            Array(waiting.prefix(Self.papersShown)))
        let named: [[DeviceID]] = documents.map { document in
            DeviceRanges(document.fields["devices"] ?? "").map { Array($0.devices) } ?? []
        }
        let devices: [DeviceID: V1.Device] = try await client.devices(named.joined())
        papers = zip(documents, named).map { document, ids in
            Papers(document: document, devices: ids.compactMap { devices[$0] })
        }
        morePapers = waiting.count - papers.count
        let all: [RecallCase] = RecallCase.all(try await client.allIfSupported(.recalls()) ?? [])
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            all.flatMap { [$0.first.opener, $0.first.producer] } + documents.map(\.header.author)
                + [business.account])
        names = AccountNames(accounts.compactMapValues(\.legalName))
        recalls = all.reversed().filter { recall in
            accounts[business.account].map { recall.awaits($0, among: accounts) } ?? false
        }
    }

    /// Papers whose latest version the account has neither approved nor answered.
    private static func undecided(by account: AccountID, _ client: NodeClient) async throws
        -> [V1.DocumentHeader]
    {
        let documents: [V1.DocumentHeader] = try await client.all(
            .documents(party: account, kind: .evidence))
        var latest: [LogIndex: LogIndex] = [:]
        for reply in documents where reply.author == account {
            latest[reply.thread] = max(reply.number, latest[reply.thread] ?? reply.number)
        }
        for entry in try await client.all(.transactions(account: account, action: .reviewDocument))
        {
            guard entry.account == account, case .reviewDocument(let review) = entry.action else {
                continue
            }
            latest[review.document] = max(entry.entry, latest[review.document] ?? entry.entry)
        }
        return documents.filter { papers in
            papers.thread == papers.number && papers.author != account && !papers.withdrawn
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
