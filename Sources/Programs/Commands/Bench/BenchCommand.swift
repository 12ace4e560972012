import ArgumentParser
import Foundation

/// Measurements: of one node's work in this process, and of a running network.
struct BenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bench",
        abstract: "Run benchmarks against this machine's baseline.",
        discussion: """
            Use a release build on a quiet machine. Ratios are to V2, the rate of signature checks \
            on two threads in the same run.
            """,
        subcommands: [
            BenchNodeCommand.self, BenchChainCommand.self, BenchLoadCommand.self,
            BenchQueriesCommand.self, BenchFleetCommand.self,
        ],
        defaultSubcommand: BenchNodeCommand.self)

    /// More than any machine can measure, and small enough to add and to multiply.
    static let sizeLimit: Int = 1_000_000_000

    static func checkSizes(_ sizes: KeyValuePairs<String, Int>) throws {
        for (option, size) in sizes where !(0...sizeLimit).contains(size) {
            throw ValidationError("\(option): 0 to \(sizeLimit)")
        }
    }
}

/// One node's work, in this process and on files of its own.
struct BenchNodeCommand: AsyncParsableCommand {
    /// The benchmarks; each creates its own files.
    enum Part: String, CaseIterable, ExpressibleByArgument {
        case dense, sparse, replay, provenance, proofs, attested, sales, revocation, sizes
    }

    static let configuration = CommandConfiguration(
        commandName: "node", abstract: "Measure one node's work in this process.",
        discussion: "Example: drec bench node --parts replay --lots 100000 --trades 20000")
    @Option(help: "Benchmarks to run (default: all).")
    var parts: [Part] = Part.allCases
    @Option(help: "Lots in the state before transfers are replayed.") var lots = 100_000
    @Option(help: "Number of transfers to replay.") var trades = 20_000
    @Option(help: "Repetitions of each replay, with new transfers in the same state.")
    var rounds = 1
    @Option(help: "Number of provenance queries.") var questions = 20_000
    @Option(help: "Number of devices that submit one reading each.") var devices = 100_000
    @Option(help: "Number of submissions of 5 000 readings each.") var submissions = 60
    @Option(help: "Directory for the files; removed afterwards.")
    var directory = NSTemporaryDirectory()

    func validate() throws {
        guard (1...100).contains(rounds) else { throw ValidationError("--rounds: 1 to 100") }
        try BenchCommand.checkSizes([
            "--lots": lots, "--trades": trades, "--questions": questions, "--devices": devices,
            "--submissions": submissions,
        ])
        // These benchmarks divide by the number.
        guard lots > 0 || Set(parts).isDisjoint(with: [.replay, .provenance, .proofs]) else {
            throw ValidationError("--lots: at least 1 for replay, provenance and proofs")
        }
        guard trades > 0 || Set(parts).isDisjoint(with: [.replay, .sales]) else {
            throw ValidationError("--trades: at least 1 for replay and sales")
        }
    }

    func run() async throws {
        let folder = directory + "/drec-bench-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let verify = try await BenchMachine.verificationsPerSecond()
        Output.line("signature checks, two threads (V2)   \(Int(verify))/s")
        Output.line(
            "fsync of 4 KiB                       "
                + "\(Int(try BenchMachine.syncsPerSecond(in: folder)))/s")
        Output.line("load of the machine                  \(BenchMachine.load())")
        if parts.contains(.dense) { try await benchDenseReads(folder) }
        if parts.contains(.sparse) { try await benchSparseReads(folder) }
        if !Set(parts).isDisjoint(with: [.replay, .provenance, .proofs]) {
            try await benchTrades(folder)
        }
        if parts.contains(.attested) { try await benchAttestedReads(folder) }
        if parts.contains(.sales) { try await benchSales(folder) }
        if parts.contains(.revocation) { try benchRevocation(folder) }
        if parts.contains(.sizes) { try benchSizes(folder) }
    }
}
