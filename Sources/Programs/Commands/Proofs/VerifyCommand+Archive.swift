import Archive
import LedgerSchema
import Localization
import Primitives
import Verifier

extension VerifyCommand {
    func verifyArchive(genesis: [UInt8], _ demands: ProofCheck.Demands) throws -> FileVerdict {
        var progress: ProgressBar = ProgressBar("Tables", isShown: !json)
        do {
            let check: ArchiveCheck = try ArchiveCheck(file, genesis: genesis, demands: demands) {
                progress.show($0, of: $1)
            }
            let verdict: FileVerdict = check.inspections.allSatisfy(\.holds) ? .good : .faulty
            guard !json else {
                Output.json(
                    verdict.added(to: [
                        "tables": check.manifest.json,
                        "time": check.time.map { .string("\($0)") } ?? .null,
                        "inspections": .array(check.inspections.map(\.json)),
                    ]))
                return verdict
            }
            Output.line(
                "The archive holds: \(check.manifest.summary) follow from the first "
                    + "\(check.manifest.logSize.counted("entry", "entries")) of the network's log"
                    + (check.time.map { ", up to \($0)." } ?? "."))
            for inspection in check.inspections { Output.line(inspection.text) }
            return verdict
        } catch let fault as ArchiveFault {
            let verdict: FileVerdict = fault.isDamage ? .damaged : .invalid
            if json {
                Output.json(verdict.added(to: ["reason": .string(fault.description)]))
            } else {
                Output.line("The archive does not hold: \(fault).")
                if fault.isDamage { Output.note("drec: finish its export, or copy it again.") }
            }
            return verdict
        }
    }
}

extension CheckedInspection {
    fileprivate var json: CanonicalJSON {
        [
            "entry": .unsigned(entry.rawValue), "holds": .boolean(holds),
            "frameWattHours": .unsigned(frameWattHours), "estimatePpm": .unsigned(bound.estimate),
            "atMostPpm": .unsigned(bound.atMost),
        ]
    }

    fileprivate var text: String {
        let result: Phrase = bound.sentence(frameWattHours: frameWattHours)
        return holds
            ? "Inspection \(entry.rawValue) holds. \(result)"
            : "Inspection \(entry.rawValue) does NOT hold: its inspector stated a sample that its "
                + "seed does not draw. Do not rely on its bound."
    }
}
