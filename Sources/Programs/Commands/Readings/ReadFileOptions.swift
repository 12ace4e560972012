import ArgumentParser
import Client
import Intake
import Ledger
import Primitives
import Wire

/// How a file of reads is read, where it does not say so itself.
struct ReadFileOptions: ParsableArguments {
    @Option(help: "The owner's id of the device, where the file names none.")
    var device: String?
    @Option(help: "Whether a single time is the period's start or end; default as the file shows.")
    var timestamp: String?
    @Option(
        help:
            "Period in seconds for rows with a single timestamp; default the row spacing."
    )
    var interval: UInt64?
    @Option(
        help: "Time zone of times without one, such as Asia/Kolkata or +05:30; default UTC.")
    var timeZone: String?
    @Option(
        help: """
            history, delta or aggregate (a counter); default as the values and the device's \
            registration show.
            """)
    var kind: String?
    @Option(help: "Wh, kWh, MWh or GWh, where the file has no unit.") var unit: String?
    @Option(help: "Name or number of the column of energy; several are added up.")
    var column: [String] = []
    @Option(help: "Read only rows that have this text in a column, as Flow=Generation.")
    var only: [String] = []
    @Option(help: "dmy or mdy: whether the day or the month comes first.") var dates: String?
    @Option(help: "comma or point: the decimal separator.") var decimal: String?
    @Option(help: "Sheet of a workbook; default the only one with dated values.") var sheet: String?
    @Option(
        name: .customLong("as"),
        help: "Options that drec readings preview --save stored under this name.")
    var savedName: String?

    func options() throws -> ReadOptions {
        do {
            return try choices().options()
        } catch IntakeError.invalidOption(let choice, let reason) {
            throw ValidationError("\(choice.option): \(reason)")
        }
    }

    /// What was said here, else what was kept by a name.
    func choices() throws -> ReadChoices {
        let saved = try savedName.map { try ReadFileOptions.parse(SavedOptions.load($0)) } ?? self
        return ReadChoices(
            device: device ?? saved.device, timestamp: timestamp ?? saved.timestamp,
            interval: (interval ?? saved.interval).map { "\($0)" },
            timeZone: timeZone ?? saved.timeZone, kind: kind ?? saved.kind,
            unit: unit ?? saved.unit, columns: column.isEmpty ? saved.column : column,
            only: only.isEmpty ? saved.only : only, dates: dates ?? saved.dates,
            decimal: decimal ?? saved.decimal, sheet: sheet ?? saved.sheet)
    }

    /// Reads what a file is. Columns that bear the names of the owner's devices are theirs.
    func open(_ path: String, _ recorded: inout RecordedReads) async throws -> ReadFile {
        let table = try TableFile(path: path, sheet: sheet)
        return try await explaining { try await recorded.open(table, try options()) }
    }

    /// The same for a file that is to be recorded. A warning about its zone goes to standard error.
    func openChecked(_ path: String, _ recorded: inout RecordedReads) async throws -> ReadSummary {
        let file: ReadFile = try await open(path, &recorded)
        let warning: String? = try await explaining { try await recorded.checkZone(of: file) }?
            .terminalText
        if let warning { Output.note(warning) }
        return ReadSummary(file, warning: warning)
    }

    private func explaining<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch let error as IntakeError where error.isQuestion {
            // A question is a refusal: an option settles it.
            throw ClientFailure.refused("nothing was recorded: \(error.terminalText)")
        } catch let error as IntakeError {
            throw ClientFailure.failed(error.terminalText)
        }
    }
}

extension ReadFile {
    /// The command that submits a file which is read as this one was.
    func submitCommand(for path: String, adding words: [String]) -> String {
        "drec readings submit \(path.shellWord)"
            + settledOptions.map { " \($0.choice.option) \($0.value.shellWord)" }.joined()
            + words.map { " \($0.shellWord)" }.joined()
    }
}
