import ArgumentParser
import Client
import Ledger
import Primitives
import Wire

struct ReviewReadingsCommand: OperationCommand {
    static let configuration = CommandConfiguration(
        commandName: "review",
        abstract: "Review unexpectedly high readings.",
        discussion: """
            Without a verdict it lists pending reviews. --release needs a key of an auditor, a \
            metering operator or the initiative that is independent of the owner; then the owner \
            issues them with drec issue. --reject reopens their period for corrected readings, \
            which the owner may do too. --all decides all pending reviews of one owner.

            Example: drec readings review '#1234' --release --key auditor.key --account A9
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var idempotency: IdempotencyOption
    @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex?
    @Flag(help: "They are right.") var release = false
    @Flag(help: "They are wrong, and earn no D-RECs.")
    var reject = false
    @Flag(help: "Decide all pending reviews of the account in --owner.") var all = false
    @Option(help: "Only this account's reviews, such as A2.") var owner: AccountID?
    @OptionGroup var question: Question

    func validate() throws {
        guard entry == nil || !all && owner == nil else {
            throw ValidationError("give an entry, or --all and --owner")
        }
    }

    func run() async throws {
        if all { return try await decideAll() }
        guard let entry else {
            guard !release, !reject else { throw ValidationError("which entry, such as #1234?") }
            try idempotency.refuse("without a verdict")
            return try await list()
        }
        guard release != reject else { throw ValidationError("say --release or --reject") }
        let done: FinishedOperation<Void> = try await carryOut(.all) {
            try await ReadReview(entry, signing.client).decide(release ? .release : .free, in: $0)
        }
        await signing.report(done) { _ in "readings \(entry) \(release ? "released" : "rejected")" }
    }

    private func decideAll() async throws {
        guard release != reject else { throw ValidationError("say --release or --reject") }
        guard let owner else { throw ValidationError("--all needs --owner: whose readings") }
        let verb = release ? "released" : "rejected"
        try await carryOut(
            set: .all, printing: BulkPrinter(verb, by: "evidence", isJSON: signing.json)
        ) { set, printer in
            let held = try await set.signer.client.all(.reviews(account: owner, status: .held))
            if !held.isEmpty {
                let readings = held.reduce(0) { $0 + $1.readsCount }.counted("reading")
                try question.ask(
                    "\(readings) of \(owner) in \(held.count.counted("review")) will be \(verb).",
                    mustBeAnswered: true)
            }
            printer.total = held.count
            try await set.review(held.reversed(), release ? .release : .free, channel: .cli) {
                printer.show($0, $1)
            }
        }
    }

    private func list() async throws {
        let held = ListResource.reviews(account: owner, status: .held)
        for item in try await signing.client.all(held.withJSON) {
            signing.node.answer(
                item.json,
                or: "\(item.entry)  \(item.account)  "
                    + "\(item.readsCount.counted("reading"))  \(item.submitted)")
        }
    }
}
