import ArgumentParser
import Client
import Ledger
import Localization
import Primitives
import Wire

struct WithdrawReadingsCommand: OperationCommand {
    static let configuration = CommandConfiguration(
        commandName: "withdraw", abstract: "Withdraw readings that were wrong.",
        discussion: """
            The D-RECs that their energy is in are withdrawn too, and the period is \
            reopened for corrected readings. All these D-RECs must still be the owner's. Without \
            --yes it first shows what would happen and asks for confirmation.

            Example: drec readings withdraw '#1234' --rows 3,7-9 --key developer.key --account A2
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var idempotency: IdempotencyOption
    @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex
    @Option(help: "Rows of the entry, from 0, such as 3,7-9; all if omitted.")
    var rows: RowNumbers?
    @OptionGroup var question: Question

    func run() async throws {
        let done: FinishedOperation<Void> = try await carryOut(
            .metering, confirm: question.require, plan)
        await signing.report(
            done,
            saying: { receipt in
                let all: Int = receipt.transaction?.readsCount ?? 0
                let lost = receipt.events.first(V1.ReadsWithdrawn.self)?.lostWattHours ?? 0
                let rest = lost == 0 ? "" : "; \(lost) Wh of other readings went with them"
                return "\((rows?.numbers.count ?? all).counted("reading")) withdrawn\(rest)"
            })
    }

    private func plan(_ plan: Plan) async throws {
        let withdrawal = try await ReadWithdrawal(placedFor: entry, signing.client)
        let recorded = withdrawal.recorded
        let chosen = rows?.numbers ?? Array(0..<recorded.count)
        guard let last = chosen.last, last < recorded.count else {
            throw ValidationError("--rows: entry \(entry) has rows 0 to \(recorded.count - 1)")
        }
        let energy = chosen.reduce(UInt64(0)) { $0 + recorded[$1].energy.rawValue }
        plan.consequences = Phrase(
            verbatim: "\(chosen.count.counted("reading")) with \(energy) Wh of entry \(entry) "
                + "\(chosen.count == 1 ? "is" : "are") withdrawn, and the "
                + "D-RECs that this energy is in are withdrawn too.")
        plan.add(.withdrawReads(withdrawal.action(forRows: rows?.numbers)), reads: recorded)
    }
}

/// Numbers and runs of them, ascending: `3,7-9`.
struct RowNumbers: ExpressibleByArgument {
    let numbers: [Int]

    init?(argument: String) {
        var numbers: [Int] = []
        for part in argument.split(separator: ",", omittingEmptySubsequences: false) {
            let ends = part.split(separator: "-", omittingEmptySubsequences: false)
                .map { UInt64(decimal: $0).flatMap { Int(exactly: $0) } }
            guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2,
                first <= last, first > numbers.last ?? -1, last < LedgerLimits.readsPerTransaction
            else { return nil }
            numbers += first...last
        }
        self.numbers = numbers
    }
}
