import Client
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Prints the results of an import of readings.
struct ReadPrinter: RowPrinter {
    let isJSON: Bool

    func show(_ event: ReadEvent) {
        switch event {
        case .reading(let read, let status, let entry): show(read, status, entry)
        case .known(let record, let entry):
            let unlisted: String =
                record.kind == .aggregate ? "as the counter's value" : "by an earlier line"
            let place = entry.map { "entry \($0)" } ?? unlisted
            row(
                "line \(record.line)  \(record.externalID)  already recorded  \(place)",
                [
                    "line": .integer(Int64(record.line)), "status": "known",
                    "device": .string(record.externalID.text),
                    "entry": entry.map { CanonicalJSON.unsigned($0.rawValue) }
                        ?? CanonicalJSON.null,
                ])
        case .refused(let refusal, _): show(refusal)
        case .issued(let issue, let entry):
            guard let range = issue.range else { return }
            row(
                "issued \(range)  \(range.count) kWh  for \(issue.owner)  (entry \(entry))",
                [
                    "status": "minted", "range": .string("\(range)"),
                    "kilowattHours": .unsigned(range.count), "owner": .string("\(issue.owner)"),
                    "entry": .unsigned(entry.rawValue),
                ])
        case .deferred(let count, let entry):
            row(
                "recorded  \(count.counted("reading")), not issued  (entry \(entry)); "
                    + "issue them with: drec issue '\(entry)' FILE",
                [
                    "status": "deferred", "reads": .integer(Int64(count)),
                    "entry": .unsigned(entry.rawValue),
                ])
        case .withdrawn(let old, let entry):
            let lost = old.lostWattHours
            row(
                "withdrew \(old.count.counted("reading")) of entry \(old.entry)"
                    + (lost == 0 ? "" : "; \(lost) Wh of other readings went with them")
                    + "  (entry \(entry))",
                [
                    "status": "withdrawn", "reads": .unsigned(UInt64(clamping: old.count)),
                    "of": .unsigned(old.entry.rawValue), "entry": .unsigned(entry.rawValue),
                    "lostWattHours": .string("\(lost)"),
                ])
        case .replaceable: break
        }
    }

    func showIssues(of receipt: FinalReceipt) {
        for issue in receipt.events.first(V1.EnergyPlaced.self)?.issues ?? [] {
            show(.issued(issue, entry: receipt.index))
        }
    }

    private func show(_ read: WholeRead, _ status: ReadEvent.Status, _ entry: LogIndex?) {
        let (name, remark) =
            switch status {
            case .accepted: ("accepted", "")
            case .heldForReview: ("held", "  waits for a review: exceeds the expected generation")
            case .heldForAttestors: ("held", "  waits for attestors")
            case .waitingForApproval: ("waiting", "  waits for an approval of its device")
            case .acceptable, .acceptableForAttestors: ("acceptable", "  would be accepted")
            }
        let (record, energy) = (read.record, read.wattHours.rawValue)
        row(
            "line \(record.line)  \(record.externalID)  \(energy) Wh\(remark)"
                + (entry.map { "  entry \($0)" } ?? ""),
            [
                "line": .integer(Int64(record.line)), "status": .string(name),
                "device": .string(record.externalID.text), "wattHours": .unsigned(energy),
                "entry": entry.map { .unsigned($0.rawValue) },
            ])
    }

    private func show(_ refusal: RefusedRow) {
        row(
            "\(refusal.terminalText)  refused",
            [
                "line": .integer(Int64(refusal.line)), "status": "refused",
                "device": refusal.device.map(CanonicalJSON.string) ?? CanonicalJSON.null,
                "reason": .string(refusal.terminalText),
                "refusal": refusal.number.map { .integer(Int64($0)) },
                "limitWattHours": refusal.limitWattHours.map(CanonicalJSON.unsigned),
                "excessWattHours": refusal.excessWattHours.map(CanonicalJSON.unsigned),
                "recordedWattHours": refusal.recordedWattHours.map(CanonicalJSON.unsigned),
            ])
    }

    func summarise(
        _ totals: ReadTotals, of read: ReadSummary, _ result: ImportResult, replaces: Bool
    ) {
        let file: ReadFile = read.reads
        let recalls: [CanonicalJSON] = totals.pausingRecalls.map { .unsigned($0.rawValue) }
        let held = totals.heldForReview + totals.heldForAttestors
        let waiting = totals.stillHeld.values.reduce(totals.stillUnattested) { $0 + $1.rows }
        row(
            summary(totals, file, replaces: replaces),
            [
                "status": "summary", "blank": .integer(Int64(file.blankRows)),
                "readAs": read.choices, "warning": read.warning.map(CanonicalJSON.string),
                "held": held > 0 ? .integer(Int64(held)) : .none,
                "pausedByRecalls": recalls.isEmpty ? .none : .array(recalls),
                "result": result.json,
                "knownHeld": waiting > 0 ? .integer(Int64(waiting)) : .none,
            ])
    }

    private func summary(_ totals: ReadTotals, _ file: ReadFile, replaces: Bool) -> String {
        var text =
            "\(totals.accepted) accepted (\(totals.wattHours) Wh), "
            + "\(totals.known) already recorded, \(totals.refused) refused"
        for (count, check) in [
            (totals.heldForReview, "a review"), (totals.heldForAttestors, "attestors"),
            (totals.waitingForApproval, "an approval"),
        ] where count > 0 {
            text += ", \(count.counted("waits", "wait")) for \(check)"
        }
        if file.blankRows > 0 { text += ", \(file.blankRows) \(file.blankWords)" }
        if totals.refusals.count > 1 {
            for (code, count) in totals.refusals.sorted(by: {
                ($1.value, $0.key) < ($0.value, $1.key)
            }) {
                let title = UInt16(exactly: code).flatMap { RefusalCode(rawValue: $0) }?.cause
                text +=
                    "\n  \(count): "
                    + (title?.description ?? "cannot be read, or of an unknown meter")
            }
        }
        text += approvalLines(totals)
        for number in totals.pausingRecalls.map(\.rawValue) {
            text += "\nRecall \(number) pauses some of your devices. See: drec recall list"
        }
        if !replaces, totals.hasReplaceable {
            text += "\n--replace records rows in place of others of the same time"
        }
        for (entry, part) in totals.stillHeld.sorted(by: { $0.key < $1.key }) {
            text +=
                "\nstill held for a review: \(part.rows.counted("row")) already "
                + "recorded (\(part.wattHours) Wh). Wait for a reviewer, or withdraw them and "
                + "submit again: drec readings review '\(entry)' --reject"
        }
        if totals.stillUnattested > 0 {
            text +=
                "\nstill waiting for attestors: \(totals.stillUnattested.counted("row")) "
                + "already recorded"
        }
        return text + (totals.accepted == 0 && !totals.hasWithdrawn ? "\nnothing changed" : "")
    }

    private func approvalLines(_ totals: ReadTotals) -> String {
        var text: String = ""
        if totals.issuedAfterWaiting > 0 {
            text += "\n\(totals.issuedAfterWaiting) Wh that waited are issued too."
        }
        if totals.declaredWattHours > 0 {
            text +=
                "\n\(totals.declaredWattHours) Wh have no approval, and get the lowest grade for "
                + "good: declared."
        }
        guard totals.waitingWattHours > 0 else { return text }
        text +=
            "\n\(totals.waitingWattHours) Wh are issued once a reviewer approves the devices. "
            + "Send their papers with: drec document send"
        if let allowance = totals.allowanceWattHours {
            text +=
                "\nOr issue up to \(allowance) Wh now, with the lowest grade for good: "
                + "drec issue --all --declared"
        }
        return text
    }
}
