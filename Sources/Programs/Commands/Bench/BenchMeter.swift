import Client
import Foundation

/// What a job has cost.
struct BenchUsage {
    var seconds = 0.0
    /// Processor time; that of the nodes is their sum.
    var clientSeconds = 0.0
    var nodeSeconds = 0.0
    /// The largest sample of one process.
    var clientMegabytes = 0
    var nodeMegabytes = 0

    mutating func add(_ other: BenchUsage) {
        seconds += other.seconds
        clientSeconds += other.clientSeconds
        nodeSeconds += other.nodeSeconds
        clientMegabytes = max(clientMegabytes, other.clientMegabytes)
        nodeMegabytes = max(nodeMegabytes, other.nodeMegabytes)
    }
}

/// Runs commands on a ``BenchCluster``, and samples what they and the nodes use.
struct BenchMeter {
    private let cluster: BenchCluster
    private let began = ContinuousClock.now
    private let before: (client: Double, nodes: Double)
    private var peaks = BenchUsage()

    init(_ cluster: BenchCluster) {
        self.cluster = cluster
        before = BenchMeter.processorSeconds(cluster)
    }

    var usage: BenchUsage {
        var (usage, now) = (peaks, BenchMeter.processorSeconds(cluster))
        usage.seconds = BenchMachine.seconds(ContinuousClock.now - began)
        (now.client, now.nodes) = (now.client - before.client, now.nodes - before.nodes)
        (usage.clientSeconds, usage.nodeSeconds) = now
        return usage
    }

    /// - Parameter text: what the output must have near its end, so that no wrong run is timed.
    /// - Returns: the end of the output.
    @discardableResult
    mutating func run(
        _ arguments: [String], over link: BenchCluster.Link? = nil, expecting text: String = "",
        code: Int32 = 0
    ) async throws -> String {
        let log = cluster.folder + "/command.log"
        let process = try cluster.start(arguments, log: log, over: link)
        defer { if process.isRunning { process.terminate() } }
        while process.isRunning {
            let memory = BenchMachine.ownMegabytes(of: process.processIdentifier)
            peaks.clientMegabytes = max(peaks.clientMegabytes, memory)
            try await pause()
        }
        let output = LogFile.end(of: log)
        guard process.terminationStatus == code, text.isEmpty || output.contains(text) else {
            throw ClientFailure.failed("drec \(arguments.joined(separator: " ")):\n\(output)")
        }
        return output
    }

    mutating func pause() async throws {
        let memory = cluster.nodeProcesses.map(BenchMachine.ownMegabytes).max() ?? 0
        peaks.nodeMegabytes = max(peaks.nodeMegabytes, memory)
        try await cluster.pause()
    }

    /// Children count once they have ended, so these are the commands without the nodes.
    private static func processorSeconds(_ cluster: BenchCluster) -> (client: Double, nodes: Double)
    {
        (
            BenchMachine.processorSeconds(of: getpid(), endedChildren: true),
            cluster.nodeProcesses.reduce(0) { $0 + BenchMachine.processorSeconds(of: $1) }
        )
    }
}
