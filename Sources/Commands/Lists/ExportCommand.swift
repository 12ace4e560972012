import ArgumentParser
import Client
import Ledger
import Primitives
import Verifier

struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write the log and all proofs as static files.",
        discussion: """
            The files have the paths of a node's public URLs, so any web server can serve them: \
            the genesis file, the log's checkpoint, tiles, entries and their contents, a proof \
            of each account, device, redemption and lot, and the page that checks proofs. \
            Everything that can be verified is checked before it is written.

            Running it again resumes where it stopped, or brings the directory up to date. Final \
            data is written only once.

            Example: drec export /srv/drec --genesis genesis.json
            """)
    @OptionGroup var node: NodeOptions
    @Argument(help: "The directory; created if missing.") var directory: String
    @Option(help: "The network's genesis file, which must match the node's.")
    var genesis: String?

    private static let genesisPath = Resource.genesis.path

    func run() async throws {
        let client = node.client
        let directory = try ExportDirectory(directory)
        let lock = try await FileLock(
            waitingFor: directory.place(of: "/.lock"), of: "export", note: { Output.note($0) })
        let document = try await founding(client, directory)
        var mark = try ExportMark(in: directory, network: document.network)
        if !mark.isComplete { try directory.removePartialFiles() }
        try await mark.begin(client)
        try mark.save(in: directory)
        var log = LogExport(
            client: client, directory: directory, network: document.network,
            origin: CheckpointNote.origin(of: document),
            progress: ProgressBar("Log", isShown: !node.json))
        let copied = try await log.run()
        let bytes = try directory.bytes(
            ExportCommand.genesisPath, limit: FoundingDocument.byteLimit)
        let proofs = ProofExport(
            client: client, directory: directory, genesis: bytes ?? [],
            network: document.network, height: mark.height)
        try await proofs.run(isShown: !node.json)
        if let page = try await client.findBytes(Resource<V1.Document>("/verify")) {
            try directory.write(page, to: "/verify.html")
        }
        mark.isComplete = true
        try mark.save(in: directory)
        withExtendedLifetime(lock) { tell(copied, proofs.counts.values, mark) }
        guard proofs.counts.values.missing == 0 else { throw ExitCode(1) }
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

    private func tell(
        _ log: LogExport.Result, _ proofs: ProofExport.ProofCounts.Values, _ mark: ExportMark
    ) {
        if node.json {
            return Output.json([
                "logSize": .unsigned(log.size), "addedEntries": .unsigned(log.added),
                "height": .unsigned(mark.height),
                "proofs": [
                    "written": .integer(Int64(proofs.written)),
                    "kept": .integer(Int64(proofs.kept)),
                    "missing": .integer(Int64(proofs.missing)),
                ],
            ])
        }
        Output.line(
            "\(directory): a log of \(log.size.counted("entry", "entries")), "
                + "\(log.added) of them new; "
                + "\((proofs.written + proofs.kept).counted("proof")) "
                + "as of block \(mark.height) or later, "
                + "\(proofs.written) of them new")
        if proofs.missing > 0 {
            Output.note(
                """
                \(proofs.missing.counted("proof")) could not be fetched from this node: it \
                does not hold the history, or they are too large
                """)
        }
    }
}
