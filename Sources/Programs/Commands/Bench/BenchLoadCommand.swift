import ArgumentParser
import Client
import Foundation
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Trades against a running network, from submission to finality.
struct BenchLoadCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "load",
        abstract: "Measure transfers on a running network until they are final.",
        discussion: """
            Each transaction passes one D-REC of the account to the recipient. Without --rate \
            every client sends the next one as soon as the last is final; with it, transactions \
            start at fixed times, as long as a client is free. They are signed before the clock \
            starts. One key can have 1024 pending transactions, across all clients.

            Example: drec bench load --clients 64 --seconds 20 --to A3 --key developer.key \
            --account A2
            """)
    @OptionGroup var signing: SigningOptions
    @Option(help: "Number of concurrent clients.") var clients = 64
    @Option(help: "Transfers per request.") var inFlight = 1
    @Option(help: "How long, in seconds, at most 600.") var seconds = 20
    @Option(help: "Transactions to start per second; 0 for as many as possible.")
    var rate = 0.0
    @Option(help: "The account that receives them.") var to: AccountID
    @Option(help: "Member port of another node that clients use too; may be repeated.")
    var also: [String] = []
    @Option(help: "The D-RECs to transfer; the account's first lots if omitted.")
    var range: String?

    /// Transactions that a run may hold in memory.
    private static let limit = 1_000_000

    func run() async throws {
        guard (1...1_000).contains(clients), (1...600).contains(seconds), rate >= 0 else {
            throw ValidationError("1 to 1000 clients, 1 to 600 seconds, no negative rate")
        }
        guard rate <= Double(BenchCommand.sizeLimit) else {
            throw ValidationError("--rate: 0 to \(BenchCommand.sizeLimit)")
        }
        let window = Int(LedgerLimits.nonceWindow)
        guard inFlight >= 1, inFlight <= window / clients else {
            throw ValidationError(
                "--in-flight: 1 to \(window / clients) with \(clients) clients, since one key "
                    + "can have \(window) transactions on the way")
        }
        let verify = try await BenchMachine.verificationsPerSecond()
        // No network on this machine is faster than a quarter of that.
        let fastest = rate > 0 ? rate : verify / 4
        let wanted = min(BenchLoadCommand.limit, Int(fastest * Double(seconds)) + 1)
        var trades = try await BenchTrades(signing, range: range, recipient: to, wanted: wanted)
        try await trades.sign(min(wanted, trades.count))
        let result = try await measure(trades)
        // The machine's own speed changes within seconds.
        let after = rate > 0 ? verify : try await BenchMachine.verificationsPerSecond()
        report(result.load, result.processorSeconds, (verify + after) / 2)
        if result.load.done >= trades.count {
            Output.note("drec: ended with the last of \(trades.count) D-RECs")
        }
        guard result.load.done > 0 || result.load.failures == 0 else {
            throw ClientFailure.refused("no trade became final")
        }
    }

    private func report(_ load: BenchClients.Result, _ processor: Double, _ verify: Double) {
        let each = Int(processor / Double(max(1, load.done)) * 1e6)
        let share = BenchMachine.ratio(load.perSecond, verify / 4)
        if signing.node.json {
            return Output.json([
                "final": .integer(Int64(load.done)), "failures": .integer(Int64(load.failures)),
                "firstFailure": load.firstFailure.map { .string($0) } ?? .null,
                "perSecond": .integer(Int64(load.perSecond)),
                "p50Microseconds": .integer(Int64(load.percentile(0.5) * 1_000)),
                "p99Microseconds": .integer(Int64(load.percentile(0.99) * 1_000)),
                "longestMicroseconds": .integer(Int64(load.percentile(1) * 1_000)),
                "verificationsPerSecond": .integer(Int64(verify)),
                "clientMicrosecondsEach": .integer(Int64(each)),
            ])
        }
        Output.line("signature checks, two threads (V2)   \(Int(verify))/s")
        load.report("trades, submitted until final")
        guard rate == 0 else { return }
        Output.line("processor time of the clients   \(each) µs each")
        Output.line("share of V2/4   \(share)")
    }

    private func measure(
        _ trades: BenchTrades
    ) async throws -> (load: BenchClients.Result, processorSeconds: Double) {
        let nodes =
            [signing.client]
            + also.map { NodeClient(publicURL: signing.client.publicURL, memberURL: $0) }
        let connections = nodes.map { BenchConnections($0.memberURL) }
        let used = BenchMachine.processorSeconds()
        let inFlight = inFlight
        let load = try await BenchClients(
            clients: clients, seconds: seconds, rate: rate / Double(inFlight)
        ).run { number in
            let numbers = number * inFlight..<(number + 1) * inFlight
            let batch = try numbers.compactMap { number in
                number < BenchLoadCommand.limit ? try trades.transaction(number) : nil
            }
            guard !batch.isEmpty else { return nil }
            let node = number % nodes.count
            let request = try TransactionBatch(batch)
            let answers =
                if let direct = connections[node] { try await direct.submit(request) } else {
                    try await nodes[node].submit(request)
                }
            let failed = answers.first { $0.status != 200 }
            return BenchClients.Outcome(
                done: answers.count { $0.status == 200 },
                failure: failed.map {
                    nodes[node].failure($0, TransactionRecord.list.path).description
                })
        }
        return (load, BenchMachine.processorSeconds() - used)
    }
}
