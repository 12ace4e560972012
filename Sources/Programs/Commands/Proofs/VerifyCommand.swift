import ArgumentParser
import Claims
import Client
import Foundation
import Primitives
import Verifier
import Workflows

struct VerifyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Check a proof, a claim's report or an archive with only the genesis file.",
        discussion: """
            Works offline and reports each check, from the document's hash to the energy of the \
            readings. The exit code is 0 if the file holds and shows no fault, 1 if a check fails, \
            2 if the file is damaged, 3 if it holds but has recalled, frozen, withdrawn or doubted \
            energy or a false inspection, and 4 if --online finds it out of date.

            Former authorities' keys could be used to forge a different history. To guard against \
            that, --require-witness requires a number of authorities' cosignatures on the log, and \
            --min-checkpoint requires the log to equal or extend one seen earlier. Both cover only \
            the log's entries: owners and "unspent" are state, which rests on the votes alone.

            Example: drec verify drec.proof.json --genesis genesis.json
            """)
    @Argument(
        help: "A proof file, a saved statement, a report's ZIP file, or an archive's directory.")
    var file: String
    @Option(help: "The network's genesis file.") var genesis: String
    @Option(
        name: .customLong("require-witness"),
        help: "How many authorities must have cosigned the log.")
    var witnesses = 0
    @Option(
        name: .customLong("min-checkpoint"),
        help: "A checkpoint of the log that was seen earlier.")
    var minimum: String?
    @Option(help: "A node's public URL, to ask whether the file is still good today.")
    var online: String?
    @Flag(help: "Print JSON.") var json = false

    func validate() throws {
        guard witnesses >= 0 else { throw ValidationError("--require-witness: 0 or more") }
    }

    func run() async throws {
        var demands = ProofCheck.Demands()
        demands.witnesses = witnesses
        demands.minimum = try minimum.map { path in
            let checkpoint = try CheckpointFile.load(path)
            return (checkpoint.size, checkpoint.root)
        }
        let verdict: FileVerdict = try await verify(demands)
        if verdict == .damaged, !isArchive {
            Output.note(
                """
                drec: \(file.singleLine) is damaged or of another format. Get it again: a \
                statement as HTML, not as PDF or MHTML, and a report as its ZIP file.
                """)
        }
        guard verdict == .good else { throw verdict.exitCode }
    }

    private var isArchive: Bool {
        FileStatus(path: file + "/log")?.kind == .directory
            || FileStatus(path: file + "/tables") != nil
    }

    private func verify(_ demands: ProofCheck.Demands) async throws -> FileVerdict {
        if isArchive {
            guard online == nil else { throw ValidationError("--online takes a proof or a report") }
            return try verifyArchive(
                genesis: KeyFile.readFile(genesis, limit: FoundingDocument.byteLimit), demands)
        }
        try refuseOtherDirectory()
        // What is too large is no proof file, which is a verdict: a byte more than there may be
        // tells it.
        let bytes = try KeyFile.readStart(of: file, count: ProofFile.byteLimit + 1)
        let founding = try KeyFile.readStart(of: genesis, count: FoundingDocument.byteLimit + 1)
        if bytes.starts(with: "PK".utf8) {
            return try await verifyReport(genesis: founding, demands)
        }
        let proof: CheckedProof = try .init(bytes, genesis: founding, demands: demands)
        let today: StandingCheck? =
            proof.verdict.holds ? try await .init(proof.report, at: online, genesis: founding) : nil
        return show(proof.verdict, today, json: proof.json, text: proof.tell)
    }

    private func verifyReport(genesis: [UInt8], _ demands: ProofCheck.Demands) async throws
        -> FileVerdict
    {
        var leftOut: [DRECRange] = []
        let result = ReportCheck.verify(file, genesis: genesis, demands: demands) { leftOut = $0 }
        var today: StandingCheck?
        if case .success(let report) = result {
            today = try await StandingCheck(
                report, in: file, leftOut: leftOut, at: online, genesis: genesis)
        }
        return show(FileVerdict(result), today, json: try result.json()) {
            Output.line(result.text)
        }
    }

    /// Prints a file's result with the node's answer, and returns the verdict of both.
    private func show(
        _ ofFile: FileVerdict, _ today: StandingCheck?, json result: CanonicalJSON, text: () -> Void
    ) -> FileVerdict {
        let verdict: FileVerdict = ofFile.considering(today?.standing)
        if json {
            Output.json(verdict.added(to: today?.added(to: result) ?? result))
        } else {
            today?.tell()
            text()
            today?.repeatWarning()
        }
        return verdict
    }

    /// Points from a directory that is easily taken for an archive or a report to the right path.
    private func refuseOtherDirectory() throws {
        guard FileStatus(path: file + "/manifest.json") == nil else {
            throw ClientFailure.failed(
                "name the archive's directory, which has log and tables in it")
        }
        guard FileStatus(path: file + "/" + ReportFiles.claim) == nil else {
            let path: String = URL(fileURLWithPath: file).standardizedFileURL.path + ".zip"
            throw ClientFailure.failed(
                "this is a claim's directory: name \(path), which drec claim report makes")
        }
    }
}

/// A checkpoint that somebody kept, with or without its signatures.
enum CheckpointFile {
    /// - Throws: ``ClientFailure/failed(_:)``.
    static func load(_ path: String) throws -> CheckpointNote {
        let bytes = try KeyFile.readFile(path, limit: 64 * 1_024)
        guard let text = String(validating: bytes, as: UTF8.self),
            let checkpoint = CheckpointNote(text)
        else { throw ClientFailure.failed("\(path) is not a checkpoint of a log") }
        return checkpoint
    }
}
