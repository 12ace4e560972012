import Archive
import ArgumentParser
import Client
import Ledger
import Primitives
import Verifier

struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write the log, all proofs and Parquet tables as static files.",
        discussion: """
            The files have the paths of a node's public URLs, so any web server can serve them: \
            the genesis file, the log's checkpoint, tiles, entries and their contents, a proof \
            of each account, device, redemption and lot, and the page that checks proofs. \
            Everything that can be verified is checked before it is written.

            Running it again resumes where it stopped, or brings the directory up to date. Final \
            data is written only once.

            For DuckDB or Spark, add --tables --no-proofs. drec verify checks such a directory.

            Example: drec export /srv/drec --genesis genesis.json
            """)
    @OptionGroup var node: NodeOptions
    @Argument(help: "The directory; created if missing.") var directory: String
    @Option(help: "The network's genesis file, which must match the node's.")
    var genesis: String?
    @Flag(help: "Also write the whole ledger as Parquet tables, with views and audit queries.")
    var tables: Bool = false
    @Flag(help: "Leave out the proofs, which are far larger than the log.") var noProofs: Bool =
        false
    @Flag(help: "Keep the directory up to date until interrupted.") var follow: Bool = false
    @Option(help: "Seconds between updates with --follow. (default: 300)") var every: Int?

    private typealias Proofs = (counts: ProofExport.ProofCounts.Values, height: UInt64)

    private static let genesisPath = Resource.genesis.path

    var showsProgress: Bool { !node.json && !follow }

    func validate() throws {
        guard every.map({ follow && (1...86_400).contains($0) }) ?? true else {
            throw ValidationError("--every takes 1 to 86400 seconds, and needs --follow")
        }
    }

    func run() async throws {
        let directory = try ExportDirectory(directory)
        let lock = try await FileLock(waitingFor: directory.place(of: "/.lock"), of: "export") {
            [refuses = tables || follow, name = self.directory] in
            // An exporter of tables usually follows, and would be waited for without end.
            if refuses { throw ClientFailure.failed("another export is writing to \(name)") }
            Output.note($0)
        }
        defer { withExtendedLifetime(lock) {} }
        let isComplete: Bool = try await export(to: directory, isRepeat: false)
        if follow {
            try await keepFollowing { _ = try await export(to: directory, isRepeat: true) }
        }
        guard isComplete else { throw ExitCode(1) }
    }

    /// - Returns: false if proofs are missing.
    private func export(to directory: ExportDirectory, isRepeat: Bool) async throws -> Bool {
        let client = node.client
        let document = try await founding(client, directory)
        var mark = try ExportMark(in: directory, network: document.network)
        if !noProofs {
            if !mark.isComplete { try directory.removePartialFiles() }
            try await mark.begin(client)
            try mark.save(in: directory)
        }
        var log = LogExport(
            client: client, directory: directory, network: document.network,
            origin: CheckpointNote.origin(of: document),
            progress: ProgressBar("Log", isShown: showsProgress))
        let bytes =
            try directory.bytes(ExportCommand.genesisPath, limit: FoundingDocument.byteLimit) ?? []
        let (copied, manifest): (LogExport.Result, Manifest?) =
            tables
            ? try await exportTables(&log, genesis: bytes)
            : (try await log.run(to: log.newestCheckpoint()), nil)
        var proved: Proofs?
        if !noProofs {
            let proofs = ProofExport(
                client: client, directory: directory, genesis: bytes,
                network: document.network, height: mark.height)
            try await proofs.run(isShown: showsProgress)
            if let page = try await client.findBytes(Resource<V1.Document>("/verify")) {
                try directory.write(page, to: "/verify.html")
            }
            mark.isComplete = true
            try mark.save(in: directory)
            proved = (proofs.counts.values, mark.height)
        }
        if !isRepeat || copied.added > 0 { report(copied, manifest, proved) }
        return proved?.counts.missing ?? 0 == 0
    }

    /// The network's document: the one in the directory, the node's and the given one are the same.
    private func founding(
        _ client: NodeClient, _ directory: ExportDirectory
    ) async throws -> FoundingDocument {
        let path = ExportCommand.genesisPath
        let bytes = try await client.bytes(.genesis)
        guard let document = try? FoundingDocument(parsing: bytes) else {
            throw ClientFailure.failed("the node's genesis file is invalid")
        }
        if let genesis {
            let own = try KeyFile.readFile(genesis, limit: FoundingDocument.byteLimit)
            try compare(own, genesis, document)
        }
        if let known = try directory.bytes(path, limit: FoundingDocument.byteLimit) {
            try compare(known, directory.place(of: path), document)
        } else {
            try directory.write(bytes, to: path)
        }
        return document
    }

    private func compare(
        _ other: [UInt8], _ name: String, _ document: FoundingDocument
    ) throws {
        guard (try? FoundingDocument(parsing: other))?.network == document.network else {
            throw ClientFailure.failed("\(name) belongs to another network than the node")
        }
    }

    private func report(_ log: LogExport.Result, _ manifest: Manifest?, _ proved: Proofs?) {
        var json: [String: CanonicalJSON] = [
            "logSize": .unsigned(log.size), "addedEntries": .unsigned(log.added),
        ]
        var line: String =
            "\(directory): a log of \(log.size.counted("entry", "entries")), "
            + "\(log.added) of them new"
        if let manifest {
            json["tables"] = manifest.json
            line += "; tables of \(manifest.summary)"
        }
        if let (proofs, height) = proved {
            json["height"] = .unsigned(height)
            json["proofs"] = [
                "written": .integer(Int64(proofs.written)), "kept": .integer(Int64(proofs.kept)),
                "missing": .integer(Int64(proofs.missing)),
            ]
            line +=
                "; \((proofs.written + proofs.kept).counted("proof")) "
                + "as of block \(height) or later, \(proofs.written) of them new"
        }
        if node.json { return Output.json(.object(json)) }
        Output.line(line)
        if let proofs = proved?.counts, proofs.missing > 0 {
            Output.note(
                """
                \(proofs.missing.counted("proof")) could not be fetched from this node: it \
                does not hold the history, or they are too large
                """)
        }
    }
}
