package import Client
import Ledger
import LedgerSchema
package import Primitives
import Wire

/// The papers and recalls that await an account's decision, the oldest first.
package struct ReviewQueue: Sendable {
    /// Papers with their undecided devices.
    package struct Papers: Sendable {
        package let document: OpenedDocument
        package let sums: DeviceSums
    }

    package var papers: [Papers] = []
    /// The number of later papers, which are not loaded.
    package var morePapers: Int = 0
    package var recalls: [RecallCase] = []
    /// The names of the papers' authors and of the recalls' producers.
    package var names: AccountNames = AccountNames()

    package init() {}

    package init(of business: Business) async throws {
        let client: NodeClient = business.client
        let undecided: UndecidedPapers = try await UndecidedPapers(of: business)
        var found: [Papers] = []
        try await forEachAhead(undecided.papers, atMost: 2) {
            try await client.survey.sums(of: $0.devices ?? DeviceRanges(kept: []))
        } take: { papers, sums in
            found.append(Papers(document: papers.document, sums: sums))
        }
        papers = found
        morePapers = undecided.more
        let all: [RecallCase] = RecallCase.all(try await client.all(.recalls()))
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            all.flatMap { [$0.first.opener, $0.first.producer] }
                + papers.map(\.document.header.author)
                + [business.account])
        names = AccountNames(accounts.compactMapValues(\.legalName))
        recalls = all.reversed().filter { recall in
            accounts[business.account].map { recall.awaits($0, among: accounts) } ?? false
        }
    }
}

extension RecallCase {
    /// Whether an account can confirm it, or as the initiative must decide on its appeal.
    ///
    /// - Parameter accounts: with its opener and its producer.
    package func awaits(_ account: V1.Account, among accounts: [AccountID: V1.Account]) -> Bool {
        recalls.contains { recall in
            recall.status.awaits(
                account.id, isWhollyMarked: recall.complete, finishesFinal: true,
                opener: recall.opener,
                producer: recall.producer
            ) {
                account.kind.mayRecall && accounts[$0].map(account.seemsIndependent) == true
            }
        }
    }
}
