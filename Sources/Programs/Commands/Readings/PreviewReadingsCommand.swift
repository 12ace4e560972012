import ArgumentParser
import Client
import Foundation
import Intake
import Ledger
import LedgerSchema
import Primitives

struct PreviewReadingsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "preview", abstract: "Preview how a file of readings will be imported.",
        discussion: """
            Nothing is recorded. For each device: the first and the last \
            time, the energy, and the best day in hours at full power, typically 3 to 8.

            Example: drec readings preview reads.csv --key developer.key --account A2
            """)
    @OptionGroup var member: MemberOptions
    @Option(
        name: .customLong("account"),
        help: "Account that the devices belong to, or environment DREC_ACCOUNT.")
    var accountText: String = ProcessInfo.processInfo.environment["DREC_ACCOUNT"] ?? ""
    @OptionGroup var nameKey: NameKeyOption
    @Argument(help: "The file.") var file: String
    @OptionGroup var reading: ReadFileOptions
    @Option(help: "Save the options for this kind of file under a name, for --as.") var save:
        String?

    /// Devices that are shown; the others are counted.
    private static let shownDevices = 20

    func run() async throws {
        guard let account = AccountID(argument: accountText) else {
            throw ValidationError("--account is missing: whose devices these are, such as A2")
        }
        var recorded = RecordedReads(client: try nameKey.client(member.client), owner: account)
        let advice: String? = try await nameKey.advice(about: account, member.client)
        if let advice { Output.note(advice) }
        recorded.usesMemberPort = false
        let summary: ReadSummary = try await reading.openChecked(file, &recorded)
        let reads: ReadFile = summary.reads
        if let save {
            // Its length and its device are the file's own, not those of its kind.
            let own: [ReadChoice] = [.device, .interval]
            try SavedOptions.save(
                reads.settledOptions.filter { !own.contains($0.choice) }
                    .flatMap { [$0.choice.option, $0.value] }, as: save)
        }
        let devices = reads.series.byName
        var told: [CanonicalJSON] = []
        if !member.node.json {
            Output.line(summary.sentence)
            if let columns = summary.columnUses { Output.line(columns) }
        }
        for (id, series) in devices.prefix(member.node.json ? .max : Self.shownDevices) {
            let device = try await recorded.device(id)
            let line = DevicePreview(
                id, series, in: reads, device: device, mayBeHidden: advice != nil)
            if member.node.json { told.append(line.json) } else { Output.line(line.sentence) }
        }
        if member.node.json { Output.json(summary.json(devices: told)) }
        if summary.rows == 0, reads.problemRows > 0 {
            throw ClientFailure.refused("no row of \(file) can be read")
        }
        guard !member.node.json else { return }
        guard summary.rows > 0 else { return Output.line("There is nothing to record.") }
        if devices.count > Self.shownDevices {
            Output.line("and \((devices.count - Self.shownDevices).counted("more device"))")
        }
        let command = reads.submitCommand(
            for: file,
            adding: member.words + [
                "--account", "\(account)", "--key", nameKey.key.isEmpty ? "KEYFILE" : nameKey.key,
            ])
        Output.line("Nothing was recorded. To record it: \(command)")
    }
}
