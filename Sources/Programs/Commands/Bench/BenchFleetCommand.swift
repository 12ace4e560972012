import ArgumentParser
import Client
import Foundation
import Primitives
import UnixSignals

/// A fleet's work, done by the users' own commands against four authorities.
struct BenchFleetCommand: AsyncParsableCommand {
    /// The jobs that follow the registration.
    enum Job: String, CaseIterable, ExpressibleByArgument {
        case daily, again, refused, shuffled, redeem, attest, postgresql, corrections
        case singleRows = "single-rows"
        case oneDevice = "one-device"
        case tenDays = "ten-days"
    }

    static let configuration = CommandConfiguration(
        commandName: "fleet", abstract: "Measure a fleet's imports on four authorities.",
        discussion: """
            Starts four nodes on this machine, and runs drec device import, drec readings submit, \
            drec redeem and drec attestation attest against them. Each rate is compared with L, \
            the rate of the ledger alone for one reading of each device, with plain SQLite \
            inserting such rows, and with four copies of PostgreSQL if it is installed. Memory is \
            the largest sample of a process's own, without mapped files.

            Example: drec bench fleet --devices 20000 --history 0
            """)
    @Option(help: "Number of devices.") var devices = 100_000
    @Option(help: "Days of readings before the jobs are measured again; 0 for none.")
    var history = 200
    @Option(help: "Number of daily files that are measured.") var days = 1
    @Option(help: "Round-trip time of the distant client in milliseconds; 0 for none.")
    var delay = 150
    @Option(help: "Jobs to run (default: all).") var jobs: [Job] = Job.allCases
    @Option(help: "The first of the 12 ports that the nodes use.") var port = 18_080
    @Option(help: "Directory for the files.") var directory = NSTemporaryDirectory()
    @Option(help: "Another build of drec, to run as the nodes and the client.") var program: String?
    @Flag(help: "Do not remove the files afterwards.") var keep = false

    func validate() throws {
        guard (1...5_000_000).contains(devices), (0...700).contains(history),
            (1...30).contains(days),
            (0...10_000).contains(delay), (1...65_000).contains(port)
        else {
            throw ValidationError(
                "1 to 5000000 devices, up to 700 days of history, 1 to 30 daily files, "
                    + "up to 10000 ms, and a port up to 65000")
        }
    }

    /// A signal cancels the work, which then stops its nodes and removes their files.
    func run() async throws {
        let signals = await UnixSignalsSequence(trapping: .sigterm, .sigint, .sighup)
        try await withThrowingTaskGroup(of: Void.self) { group in
            defer { group.cancelAll() }
            group.addTask { try await benchmark() }
            group.addTask {
                for await _ in signals { throw ExitCode(130) }
            }
            try await group.next()
        }
    }

    private func benchmark() async throws {
        let folder = directory + "/drec-bench-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer {
            if keep {
                Output.line("The files are in \(folder)")
            } else {
                try? FileManager.default.removeItem(atPath: folder)
            }
        }
        var ledger = try BenchNodeCommand.parse([])
        ledger.devices = min(devices, 100_000)
        let rates = BenchFleet.Baselines(
            ledger: try await ledger.benchSparseReads(folder),
            sqlite: try BenchMachine.insertsPerSecond(ledger.devices, in: folder))
        Output.line("plain SQLite, the same rows   \(Int(rates.sqlite))/s")
        let network = try BenchCluster(in: folder, firstPort: port, program: program)
        try await network.running {
            var fleet = try await BenchFleet(devices: devices, network, rates)
            let distant = delay > 0 ? [try await network.link(delayedBy: delay)] : []
            try await measure(&fleet, over: [network.link] + distant)
        }
    }

    private func measure(_ fleet: inout BenchFleet, over links: [BenchCluster.Link]) async throws {
        if jobs.contains(.postgresql) { try fleet.compareWithPostgreSQL() }
        try await fleet.register(over: links)
        try await fleet.approve()
        try await fleet.suspendSpareDevice()
        try await submit(&fleet, over: links)
        if history > 0 {
            try await fleet.addHistory(days: history)
            if jobs.contains(.postgresql) { try fleet.compareWithPostgreSQL() }
            try await submit(&fleet, over: links)
        }
        if jobs.contains(.corrections) { try await fleet.submitCorrections() }
        if jobs.contains(.singleRows) { try await fleet.submitSingleRows() }
        if jobs.contains(.oneDevice) { try await fleet.submitOneDevice() }
        if jobs.contains(.redeem) { try await fleet.redeem() }
        fleet.reportDisk()
        try await fleet.measureSuspension()
        if jobs.contains(.attest) { try await fleet.attest(over: links) }
    }

    private func submit(_ fleet: inout BenchFleet, over links: [BenchCluster.Link]) async throws {
        for link in links {
            for _ in 0..<days where jobs.contains(where: { $0 != .attest && $0 != .tenDays }) {
                try await fleet.submitDailyFile(over: link)
            }
            if jobs.contains(.again) { try await fleet.submitAgain(over: link) }
            if jobs.contains(.refused) { try await fleet.submitRefused(over: link) }
            if jobs.contains(.shuffled) { try await fleet.submitShuffled(over: link) }
            if jobs.contains(.tenDays) {
                try await fleet.submit("ten days in one file", days: 10, over: link)
            }
        }
    }
}
