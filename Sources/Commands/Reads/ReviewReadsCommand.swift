import ArgumentParser
import Client
import Primitives
import Wire

struct ReviewReadsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "review",
        abstract: "Review unexpectedly high readings.",
        discussion: """
            Without a verdict it lists pending reviews. --release needs a key of an auditor, a \
            metering operator or the initiative that is independent of the owner; then the owner \
            issues them with drec issue. --reject reopens their period for corrected readings, \
            which the owner may do too.

            Example: drec readings review '#1234' --release --key auditor.key --account A9
            """)
    @OptionGroup var signing: SigningOptions
    @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex?
    @Flag(help: "They are right.") var release = false
    @Flag(name: [.long, .customLong("free")], help: "They are wrong, and are withdrawn.")
    var reject = false

    func run() async throws {
        guard let entry else {
            guard !release, !reject else { throw ValidationError("which entry, such as #1234?") }
            return try await list()
        }
        guard release != reject else { throw ValidationError("say --release or --reject") }
        let receipt = try await ReadReview(entry, signing.client)
            .submit(release ? .release : .free, signing.signer(), channel: .cli)
        signing.report(receipt, "readings \(entry) \(release ? "released" : "rejected")")
    }

    private func list() async throws {
        for item in try await signing.client.all(ListResource.reviews(status: .held).withJSON) {
            signing.node.answer(
                item.json,
                or: "\(item.entry)  \(item.account)  "
                    + "\(item.readsCount.counted("reading"))  \(item.submitted)")
        }
    }
}
