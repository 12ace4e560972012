import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

extension ReviewCommand {
    /// Needs the reviewer's key, since only their recipients can read papers.
    struct Queue: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "queue",
            abstract: "List the recalls, papers and held readings that await your decision.",
            discussion: "Example: drec review queue --key auditor.key --account A3")

        @OptionGroup var signing: SigningOptions

        func run() async throws {
            try await signing.withBusiness { business in
                let reviewer: V1.Account = try await business.client.get(.account(business.account))
                let queue: ReviewQueue = try await ReviewQueue(of: business)
                for recall in queue.recalls {
                    show(
                        "recall", recall.number, of: recall.first.producer, recall.first.opened,
                        "\(recall.kilowattHours) kWh")
                }
                for papers in queue.papers {
                    let header: V1.DocumentHeader = papers.document.header
                    let summary: String = """
                        \(papers.sums.devices.count.counted("device")), \
                        \(papers.sums.watts.thousandth) kW, \
                        \(papers.sums.waitingWattHours.thousandth) kWh wait
                        """
                    show(
                        "papers", header.number, of: header.author, header.time,
                        papers.document.problem?.description ?? summary)
                }
                let held: [V1.Review] = try await held(for: reviewer, business.client)
                for review in held {
                    show(
                        "readings", review.entry, of: review.account, review.submitted,
                        review.readsCount.counted("reading"))
                }
                if queue.morePapers > 0 {
                    Output.note("\(queue.morePapers) later papers follow once these are decided.")
                } else if queue.recalls.isEmpty, queue.papers.isEmpty, held.isEmpty {
                    Output.note("Nothing awaits your decision.")
                }
            }
        }

        /// The oldest first, and only of owners that the account may review.
        private func held(for reviewer: V1.Account, _ client: NodeClient) async throws -> [V1
            .Review]
        {
            let held: [V1.Review] = try await client.all(.reviews(status: .held))
            let accounts: [AccountID: V1.Account] = try await client.accounts(held.map(\.account))
            return held.reversed().filter { accounts[$0.account].map(reviewer.mayReview) == true }
        }

        private func show(
            _ kind: String, _ number: LogIndex, of owner: AccountID, _ time: Timestamp,
            _ summary: String
        ) {
            let json: CanonicalJSON = [
                "kind": .string(kind), "number": .unsigned(number.rawValue),
                "owner": .string(owner.description), "submitted": .string(time.description),
            ]
            signing.node.answer(
                json, or: "\(number.rawValue)  \(time)  \(owner)  \(kind): \(summary)")
        }
    }
}
