import Catalogue
import Foundation
package import Intake
import Ledger
package import Primitives

/// What became of each row of a file of reads, told as it becomes known and counted.
///
/// Rows are told in the order of the file, a batch at a time.
package struct ReadReport {
    private let tell: RowReport
    private let quiet: Bool
    /// What is said of the rows of a batch, by line.
    private var rows: [(line: Int, text: String, object: CanonicalJSON)] = []
    /// Why lines were refused, for the file that goes back.
    private var reasons: [Int: String] = [:]
    /// Refused rows by the number of their refusal; 0 for those that never reached the ledger.
    private var codes: [UInt64: Int] = [:]
    private var accepted = 0
    private var known = 0
    /// Those of the last batch, by the entry that has them.
    private(set) var knownOfBatch: [LogIndex: (rows: Int, wattHours: UInt64)] = [:]
    /// Those that an earlier import left waiting for a review, likewise.
    private var stillHeld: [LogIndex: (rows: Int, wattHours: UInt64)] = [:]
    /// Known rows that attestors have yet to vouch for.
    private var stillUnattested = 0
    /// Whether `--replace` would record a row that was refused.
    private var hasReplaceable = false
    private var hasWithdrawn = false
    private var held = 0
    /// Those of them that attestors look at.
    private var unattested = 0
    /// Entries whose rows wait for a review.
    private var heldEntries: Set<LogIndex> = []
    /// Entries of this import whose rows wait for attestors.
    private var unattestedEntries: Set<LogIndex> = []
    private var refused = 0
    private var wattHours: UInt64 = 0

    /// - Parameter quiet: whether to say nothing of rows that were accepted or recorded before.
    init(_ tell: RowReport, quiet: Bool) {
        self.tell = tell
        self.quiet = quiet
    }

    mutating func accept(_ reads: [WholeRead], _ receipt: FinalReceipt, isDeferred: Bool) {
        accepted += reads.count
        wattHours &+= NodeClient.number(receipt.event("readsAccepted")?["wattHours"]) ?? 0
        tell.issues(of: receipt)
        if isDeferred {
            tell.row(
                "recorded  \(reads.count.counted("read")), not minted  (entry \(receipt.entry)); "
                    + "mint them with: drec mint '\(receipt.entry)' FILE",
                [
                    "status": "deferred", "reads": .integer(Int64(reads.count)),
                    "entry": .unsigned(receipt.index.rawValue),
                ])
        }
        if !quiet { say(reads, status: "accepted", entry: receipt.index) }
    }

    /// What recorded rows wait for.
    enum Judge: String {
        case review = "a review: exceeds the expected generation"
        case attestors
    }

    /// Rows that are recorded and become certificates when others have looked at them.
    mutating func hold(_ reads: [WholeRead], _ receipt: FinalReceipt, for judge: Judge) {
        accepted += reads.count
        held += reads.count
        switch judge {
        case .review: heldEntries.insert(receipt.index)
        case .attestors:
            unattested += reads.count
            unattestedEntries.insert(receipt.index)
        }
        wattHours &+= NodeClient.number(receipt.event("readsAccepted")?["wattHours"]) ?? 0
        say(reads, status: "held", "  waits for \(judge.rawValue)", entry: receipt.index)
    }

    /// A row that the ledger has already.
    mutating func recognise(_ record: Intake.ReadRecord, _ match: RecordedReads.Match) {
        known += 1
        if let read = match.read {
            knownOfBatch[read.entry, default: (0, 0)].rows += 1
            knownOfBatch[read.entry, default: (0, 0)].wattHours &+= read.row.energy.rawValue
        }
        guard !quiet else { return }
        let place = match.read.map { "entry \($0.entry)" } ?? "as the counter's value"
        say(
            record.line,
            "line \(record.line)  \(record.externalID)  already recorded  \(place)",
            [
                "line": .integer(Int64(record.line)), "status": "known",
                "device": .string(record.externalID.text),
                "entry": match.read.map { .unsigned($0.entry.rawValue) } ?? .null,
            ])
    }

    /// Counts the known rows of the last batch that are in entries which wait for a review, or
    /// for attestors.
    mutating func countKnown(waitingIn entries: Set<LogIndex>, unattestedIn open: Set<LogIndex>) {
        for entry in open.subtracting(unattestedEntries) {
            stillUnattested += knownOfBatch[entry]?.rows ?? 0
        }
        let waiting = entries.subtracting(heldEntries)
        stillHeld.merge(knownOfBatch.filter { waiting.contains($0.key) }) {
            ($0.rows + $1.rows, $0.wattHours &+ $1.wattHours)
        }
        knownOfBatch = [:]
    }

    /// A row that the node refused, by its answer.
    ///
    /// - Parameters:
    ///   - match: what is recorded in the row's place, where that is something else.
    ///   - window: the recorded reading that a refused counter ends or begins.
    mutating func refuse(
        _ record: Intake.ReadRecord, _ refusal: [String: Any],
        insteadOf match: RecordedReads.Match?,
        at window: RecordedReads.Read? = nil
    ) {
        let code = NodeClient.number(refusal["refusal"]) ?? 0
        var reason = "\(code) \(refusal.text("title")) \(refusal.text("detail"))"
        var members: [String: CanonicalJSON] = ["refusal": .unsigned(code)]
        // A counter that is too low exceeds nothing.
        if code != UInt64(RefusalCode.counterLower.rawValue),
            let limit = NodeClient.number(refusal["limit"]),
            let excess = NodeClient.number(refusal["excess"])
        {
            reason += " Limit \(limit) Wh, exceeded by \(excess) Wh."
            members["limitWattHours"] = .unsigned(limit)
            members["excessWattHours"] = .unsigned(excess)
        }
        if let match {
            let place = match.read.map { " in entry \($0.entry)" } ?? ""
            reason += " Already recorded: \(match.energy.rawValue) Wh\(place)."
            members["recordedWattHours"] = .unsigned(match.energy.rawValue)
        } else if let window {
            reason +=
                " Already recorded: \(window.row.energy.rawValue) Wh from \(window.row.start) to "
                + "\(window.row.end), in entry \(window.entry)."
        }
        refuse(
            record.line, record.externalID,
            "line \(record.line), \(record.externalID): \(reason)", members,
            remedyOf: window == nil ? nil : .windowsOverlap)
    }

    /// A row of an attested device for whose window other energy is recorded.
    mutating func refuse(_ record: Intake.ReadRecord, insteadOfEvidence read: RecordedReads.Read) {
        let (code, energy) = (RefusalCode.windowsOverlap, read.row.energy.rawValue)
        refuse(
            record.line, record.externalID,
            "line \(record.line), \(record.externalID): \(code.rawValue) \(code.sentence) "
                + "Already recorded: \(energy) Wh in entry \(read.entry). "
                + "Attested readings are replaced with --corrects \(read.entry.rawValue).",
            ["refusal": .integer(Int64(code.rawValue)), "recordedWattHours": .unsigned(energy)],
            hasRemedy: true)
    }

    /// - Parameters:
    ///   - hasRemedy: whether the reason says what to do.
    ///   - similar: a refusal whose remedy applies instead of that of the row's own.
    mutating func refuse(
        _ line: Int, _ device: ExternalID?, _ reason: String,
        _ members: [String: CanonicalJSON] = [:], hasRemedy: Bool = false,
        remedyOf similar: RefusalCode? = nil
    ) {
        refused += 1
        let code = members["refusal"]?.unsigned ?? 0
        // Lines have other numbers in the file that goes back.
        let start = reason.hasPrefix("line ") ? reason.range(of: ": ")?.upperBound : nil
        let own = UInt16(exactly: code).flatMap { RefusalCode(rawValue: $0) }
        let cause = hasRemedy ? nil : similar ?? own
        if cause == .windowsOverlap { hasReplaceable = true }
        let remedy = cause?.importAdvice
        reasons[line] = reason[(start ?? reason.startIndex)...] + (remedy.map { " \($0)" } ?? "")
        codes[code, default: 0] += 1
        var object = members
        object["line"] = .integer(Int64(line))
        object["status"] = "refused"
        object["device"] = device.map { .string($0.text) } ?? .null
        object["reason"] = .string(reason)
        say(line, "\(reason)  refused", .object(object))
    }

    private mutating func say(_ line: Int, _ text: String, _ object: CanonicalJSON) {
        rows.append((line, text, object))
    }

    /// Rows with their energy, and the entry that recorded them.
    private mutating func say(
        _ reads: [WholeRead], status: String, _ remark: String = "", entry: LogIndex?
    ) {
        let end = remark + (entry.map { "  entry \($0)" } ?? "")
        for read in reads {
            let (record, energy) = (read.record, read.wattHours.rawValue)
            var object: [String: CanonicalJSON] = [
                "line": .integer(Int64(record.line)), "status": .string(status),
                "device": .string(record.externalID.text), "wattHours": .unsigned(energy),
            ]
            object["entry"] = entry.map { .unsigned($0.rawValue) }
            let text = "line \(record.line)  \(record.externalID)  \(energy) Wh\(end)"
            say(record.line, text, .object(object))
        }
    }

    /// Tells the rows of a batch.
    mutating func flush() {
        for row in rows.sorted(by: { $0.line < $1.line }) { tell.row(row.text, row.object) }
        rows = []
    }

    /// Rows that a dry run did not refuse.
    mutating func permit(_ reads: [WholeRead]) {
        accepted += reads.count
        wattHours = reads.reduce(wattHours) { $0 &+ $1.wattHours.rawValue }
        if !quiet { say(reads, status: "acceptable", "  would be accepted", entry: nil) }
    }

    /// Entries with rows of the file that wait for a review, whichever import recorded them.
    package var entriesUnderReview: Set<LogIndex> { heldEntries.union(stillHeld.keys) }

    /// Rows so far.
    package var counts: (accepted: Int, known: Int, refused: Int) { (accepted, known, refused) }

    // MARK: Replaced reads

    /// Reports the readings that a transaction withdrew, entry by entry.
    mutating func withdraw(_ receipt: FinalReceipt) {
        for event in receipt.untypedEvents where event["name"] as? String == "readsWithdrawn" {
            hasWithdrawn = true
            let count = NodeClient.number(event["count"]) ?? 0
            let entry = LogIndex(NodeClient.number(event["entry"]) ?? 0)
            let lost = event.text("lostWattHours")
            tell.row(
                "took back \(count.counted("read")) of entry \(entry)"
                    + (lost == "0" ? "" : "; \(lost) Wh of other reads went with them")
                    + "  (entry \(receipt.entry))",
                [
                    "status": "withdrawn", "reads": .unsigned(count),
                    "of": .unsigned(entry.rawValue), "entry": .unsigned(receipt.index.rawValue),
                    "lostWattHours": .string(lost),
                ])
        }
    }

    // MARK: The file that goes back

    /// Writes the refused rows as the file has them, each with its reason; how many there are.
    ///
    /// - Parameter words: a reason for those who cannot give options.
    package func write(
        _ path: String, of file: ReadFile, words: (String) -> String = { $0 }
    ) throws -> Int {
        guard !reasons.isEmpty else { return 0 }
        let text = try file.text(of: reasons.mapValues(words))
        try Data(text.utf8).write(to: URL(fileURLWithPath: path), options: .atomic)
        return reasons.count
    }

    /// - Returns: whether no row was refused.
    func finish(_ file: ReadFile, replaces: Bool) -> Bool {
        let blankRows = file.blankRows
        var text =
            "\(accepted) accepted (\(wattHours) Wh), \(known) already recorded, \(refused) refused"
        if held > unattested {
            text += ", \((held - unattested).counted("waits", "wait")) for a review"
        }
        if unattested > 0 { text += ", \(unattested.counted("waits", "wait")) for attestors" }
        if blankRows > 0 { text += ", \(blankRows) \(file.blankWords)" }
        if codes.count > 1 {
            for (code, count) in codes.sorted(by: { ($1.value, $0.key) < ($0.value, $1.key) }) {
                let title = UInt16(exactly: code).flatMap { RefusalCode(rawValue: $0) }?.sentence
                text += "\n  \(count): " + (title ?? "cannot be read, or of an unknown meter")
            }
        }
        if !replaces, hasReplaceable {
            text += "\n--replace records rows in place of others of the same time"
        }
        for (entry, part) in stillHeld.sorted(by: { $0.key < $1.key }) {
            text +=
                "\nstill held for a review: \(part.rows.counted("row")) already "
                + "recorded (\(part.wattHours) Wh). Wait for a reviewer, or take them back and "
                + "submit again: drec reads review '\(entry)' --free"
        }
        if stillUnattested > 0 {
            text +=
                "\nstill waiting for attestors: \(stillUnattested.counted("row")) "
                + "already recorded"
        }
        var summary: [String: CanonicalJSON] = [
            "status": "summary", "accepted": .integer(Int64(accepted)),
            "wattHours": .unsigned(wattHours), "known": .integer(Int64(known)),
            "refused": .integer(Int64(refused)), "blank": .integer(Int64(blankRows)),
        ]
        if held > 0 { summary["held"] = .integer(Int64(held)) }
        let waiting = stillHeld.values.reduce(stillUnattested) { $0 + $1.rows }
        if waiting > 0 { summary["knownHeld"] = .integer(Int64(waiting)) }
        tell.row(
            text + (accepted == 0 && !hasWithdrawn ? "\nnothing changed" : ""), .object(summary))
        return refused == 0
    }
}

extension RefusalCode {
    /// What a submitter can do about a refused read.
    fileprivate var importAdvice: String? {
        switch self {
        case .windowInFuture: "Send it when its period has ended."
        case .windowsOverlap: "Leave it out, or send it with --replace."
        case .beforeCommissioning, .historyTooOld, .claimedElsewhere: "Leave it out."
        case .counterLower: "For a new meter: drec device hand-over, then send the file again."
        case .aboveWindowLimit, .aboveDayLimit, .aboveMonthLimit, .aboveYearLimit:
            "Check the unit here and the capacity of the device."
        default: nil
        }
    }
}
