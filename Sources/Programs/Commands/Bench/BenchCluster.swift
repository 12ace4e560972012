import Client
import Foundation
import Ledger
import Primitives
import Synchronization
import Wire

/// Four authorities on this machine, each a process of its own, and commands that use the first.
final class BenchCluster: Sendable {
    /// The way from a client to the first node.
    struct Link {
        let publicPort: Int
        let memberPort: Int
        /// Round-trip time in milliseconds.
        var delay = 0
    }

    private static let programmes = """
        number,code,title,registry,country,attested,price_mode,cadence
        1,BENCH,Benchmark,Benchmark,USA,true,spot,monthly

        """

    let folder: String
    let link: Link
    private let program: URL?
    private let nodes: [LocalNode]
    private let processes = Mutex<[Process]>([])

    var initiative: [String] { ["--account", "A1", "--key", folder + "/net/keys/initiative.key"] }

    var firstDirectory: String { nodes[0].directory }

    /// Those of the nodes that still run.
    var nodeProcesses: [Int32] {
        processes.withLock { $0.filter(\.isRunning).map(\.processIdentifier) }
    }

    init(in folder: String, firstPort port: Int, program: String?) throws {
        self.program = program.map { URL(filePath: $0) } ?? Bundle.main.executableURL
        self.folder = folder
        link = Link(publicPort: port, memberPort: port + 4)
        try Self.createNetwork(in: folder, link, peerPort: port + 8, by: self.program)
        nodes = try LocalNetwork(directory: folder + "/net").nodes()
    }

    /// The measured program creates it, since an older one knows neither today's rules nor files.
    private static func createNetwork(
        in folder: String, _ link: Link, peerPort: Int, by program: URL?
    ) throws {
        try Data(programmes.utf8).write(to: URL(filePath: folder + "/table.csv"))
        try Data(YieldTable.packagedFile).write(to: URL(filePath: folder + "/yields.csv"))
        let arguments: [String] = [
            "network", "new", folder + "/net", "--name", "bench", "--authorities", "4",
            "--programmes", folder + "/table.csv", "--yields", folder + "/yields.csv",
            "--public-port", "\(link.publicPort)", "--member-port", "\(link.memberPort)",
            "--peer-port", "\(peerPort)",
        ]
        let log: String = folder + "/command.log"
        func output(of arguments: [String]) throws -> String {
            let process: Process = try start(program, arguments, log: log, over: link)
            while process.isRunning { usleep(10_000) }
            guard process.terminationStatus == 0 else {
                throw ClientFailure.failed(
                    "the network could not be created:\n\(LogFile.end(of: log))")
            }
            return try String(contentsOfFile: log, encoding: .utf8)
        }
        // Releases before 0.13.0 lack the option, and create a trial network without it.
        let knowsTrial: Bool = try output(of: ["network", "new", "--help"]).contains("--trial")
        _ = try output(of: arguments + (knowsTrial ? ["--trial"] : []))
    }

    /// As in production, except that the initiative governs alone and reviewers have no limit.
    private func requireApprovals() async throws {
        let terms: ProtoParameters = ProtoParameters().requiringApprovals(from: SystemClock.now)
        try await run(
            [
                "parameters", "set", "--approvals-from", "\(terms.approvalsFrom)",
                "--account-allowance-wh", "\(terms.accountAllowanceWh)",
                "--sponsor-allowance-wh", "\(terms.sponsorAllowanceWh)", "--yes",
            ] + initiative)
    }

    /// Starts the nodes, and stops them however `body` ends.
    func running(_ body: () async throws -> Void) async throws {
        defer {
            processes.withLock { processes in
                for process in processes where process.isRunning { process.terminate() }
                for process in processes { while process.isRunning { usleep(10_000) } }
            }
        }
        for node in nodes {
            let process = try start(["node", "run", "--config", node.configuration], log: node.log)
            processes.withLock { $0.append(process) }
        }
        for node in nodes {
            let client = NodeClient(publicURL: try node.addresses().publicURL, memberURL: "")
            while (try? await client.network()) == nil { try await pause() }
        }
        try await requireApprovals()
        try await body()
    }

    /// A link through proxies that last as long as this process.
    func link(delayedBy milliseconds: Int) async throws -> Link {
        Link(
            publicPort: try await DelayProxy.start(to: link.publicPort, delay: milliseconds),
            memberPort: try await DelayProxy.start(to: link.memberPort, delay: milliseconds),
            delay: milliseconds)
    }

    /// Registers an account, and returns the options that sign for it.
    func account(_ kind: String) async throws -> [String] {
        let key = "\(folder)/\(kind).key"
        let output: String = try await run(
            ["account", "register", "--kind", kind, "--name", kind, "--country", "USA"]
                + ["--new-key", key] + initiative)
        // A note about the takeover key may come first.
        let number: Substring = output.firstMatch(of: /(?m)^A\d+/)?.output ?? ""
        return ["--account", String(number), "--key", key]
    }

    /// Runs a command that is not measured, and returns its last lines.
    @discardableResult
    func run(_ arguments: [String]) async throws -> String {
        var meter = BenchMeter(self)
        return try await meter.run(arguments)
    }

    func measure(_ body: (inout BenchMeter) async throws -> Void) async throws -> BenchUsage {
        var meter = BenchMeter(self)
        try await body(&meter)
        return meter.usage
    }

    /// Waits a moment.
    ///
    /// - Throws: if a node has ended, since whatever is waited for will then never happen.
    func pause() async throws {
        guard nodeProcesses.count == nodes.count else {
            let logs = nodes.map { LogFile.end(of: $0.log) }.joined()
            throw ClientFailure.failed("a node has ended; --port chooses other ports:\n\(logs)")
        }
        try await Task.sleep(for: .milliseconds(50))
    }

    func everyNodeHas(profiles count: Int) -> Bool {
        nodes.reversed().allSatisfy {
            BenchMachine.count("profile", in: $0.directory + "/registry.sqlite") ?? 0 >= count
        }
    }

    /// Starts the measured program, with both of its streams going to a file.
    func start(_ arguments: [String], log: String, over link: Link? = nil) throws -> Process {
        try Self.start(program, arguments, log: log, over: link ?? self.link)
    }

    private static func start(_ program: URL?, _ arguments: [String], log: String, over link: Link)
        throws -> Process
    {
        try Data().write(to: URL(fileURLWithPath: log))
        let output = try FileHandle(forWritingTo: URL(fileURLWithPath: log))
        defer { try? output.close() }
        let process = Process()
        process.executableURL = program
        process.arguments = arguments
        var environment = ProcessInfo.processInfo.environment.filter { !$0.key.hasPrefix("DREC_") }
        environment["DREC_PUBLIC"] = "http://127.0.0.1:\(link.publicPort)"
        environment["DREC_MEMBER"] = "http://127.0.0.1:\(link.memberPort)"
        process.environment = environment
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        process.standardError = output
        try process.run()
        return process
    }
}
