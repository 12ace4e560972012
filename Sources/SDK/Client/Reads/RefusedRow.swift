package import Intake
package import Ledger
package import Localization
import Primitives

/// A row of readings or devices that an import did not record, with the reason.
package struct RefusedRow: Codable, Hashable, Sendable {
    /// The step that refused the row. The ledger's refusals also have a ``code``.
    package enum Cause: String, Codable, Sendable {
        case unreadable, unknownDevice, unclearClient, other
    }

    package var line: Int
    /// The owner's id of the device; nil if the row cannot be read.
    package let device: String?
    /// The column that cannot be read.
    package private(set) var column: String?
    package let cause: Cause
    package private(set) var problem: ImportProblem
    package private(set) var limitWattHours: UInt64?
    package private(set) var excessWattHours: UInt64?
    /// The different energy that the ledger has for the same period.
    package private(set) var recordedWattHours: UInt64?

    package init(line: Int, device: String?, cause: Cause = .other, problem: ImportProblem) {
        (self.line, self.device, self.cause, self.problem) = (line, device, cause, problem)
    }

    package init(_ row: RowProblem) {
        self.init(
            line: row.line, device: nil, cause: .unreadable,
            problem: ImportProblem(row.message, remedy: row.remedy))
        column = row.column
    }

    package var number: Int? { problem.number }
    package var code: RefusalCode? { number.flatMap(RefusalCode.init(number:)) }
}

extension RefusedRow {
    init(_ record: Intake.ReadRecord, _ code: RefusalCode, _ detail: Phrase? = nil) {
        self.init(
            line: record.line, device: record.externalID.text,
            problem: ImportProblem(FailureReason(code, detail)))
    }

    /// A row that the node refused.
    ///
    /// - Parameters:
    ///   - match: the different reading that is recorded for the row's period.
    ///   - window: the recorded reading that a refused counter ends or starts.
    init(
        _ record: Intake.ReadRecord, _ refusal: V1.RefusedRow,
        insteadOf match: RecordedReads.Match? = nil, at window: RecordedReads.Read? = nil
    ) {
        self.init(
            line: record.line, device: record.externalID.text,
            problem: ImportProblem(refusal.reason))
        // The node names the whole recorded stretch, which would read as the match's period.
        if code == .windowsOverlap, match != nil {
            problem = ImportProblem(FailureReason(.windowsOverlap))
        }
        if code == .counterLower {
            problem.remedy = .handOver
        } else if let limit = refusal.limit, let excess = refusal.excess {
            (limitWattHours, excessWattHours) = (limit, excess)
        }
        if code == .windowsOverlap || window != nil { problem.remedy = .replace }
        if let match {
            note(recorded: match.energy, in: match.read?.entry)
        } else if let window {
            problem.sentences.append(
                Phrase(
                    "Already recorded: {energy} Wh from {start} to {end}, in entry {entry}.",
                    [
                        "energy": window.row.energy.rawValue, "start": window.row.start,
                        "end": window.row.end, "entry": window.entry.description,
                    ]))
        }
    }

    /// A row of an attested device for whose period other energy is recorded.
    init(_ record: Intake.ReadRecord, insteadOfEvidence read: RecordedReads.Read) {
        self.init(record, .windowsOverlap)
        note(recorded: read.row.energy, in: read.entry)
        problem.remedy = .correct(entry: read.entry.rawValue)
    }

    mutating func add(_ sentence: Phrase) { problem.sentences.append(sentence) }

    private mutating func note(recorded energy: WattHours, in entry: LogIndex?) {
        recordedWattHours = energy.rawValue
        problem.sentences.append(
            entry.map {
                Phrase(
                    "Already recorded: {energy} Wh in entry {entry}.",
                    ["energy": energy.rawValue, "entry": $0.description])
            }
                ?? Phrase("Already recorded: {energy} Wh.", ["energy": energy.rawValue]))
    }
}

extension ImportProblem {
    /// A failed request, with sentences before and after its own.
    package init(_ reason: FailureReason, after first: Phrase? = nil, before last: Phrase? = nil) {
        self.init(first, reason.message, last)
        number = reason.number
    }
}

extension V1.RefusedRow {
    /// The item of the dry run that this refusal is about.
    func item<Item>(in sent: [Item]) throws -> Item {
        guard sent.indices.contains(row) else {
            throw ClientFailure.failed("the node names a row that was not sent")
        }
        return sent[row]
    }
}
