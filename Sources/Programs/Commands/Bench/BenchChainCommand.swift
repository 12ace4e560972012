import ArgumentParser
import Client
import Foundation
import OffChainStore

/// A large chain in a directory that a node can run, to measure a node from outside.
struct BenchChainCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "chain",
        abstract: "Make a large chain for a node to run, and measure its start.",
        discussion: """
            The keys are published with the program: the chain is for measuring only.

            Example: drec bench chain big --lots 1000000 && drec node run --config big/node.json
            """)
    @Argument(help: "The directory to make.") var directory: String
    @Option(help: "Lots of one D-REC.") var lots = 1_000_000
    @Option(help: "Transactions of one transfer each, on top of the lots.") var trades = 0
    @Option(help: "Devices to search, of five countries.") var devices = 0

    func validate() throws {
        try BenchCommand.checkSizes(["--lots": lots, "--trades": trades, "--devices": devices])
    }

    func run() async throws {
        guard !FileManager.default.fileExists(atPath: directory) else {
            throw ClientFailure.failed("\(directory) already exists")
        }
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        var network = try BenchNetwork(directory: directory, name: "chain")
        try network.mintEnergy(kilowattHours: UInt64(lots + trades * 2 + 1_000))
        try network.splitLots(lots)
        try network.tradeSingly(trades, perBlock: 2_000)
        try network.registerVariedDevices(devices)
        Output.line("\(network.entryCount) entries, \(network.leafCount) leaves")
        try network.close()
        try ProfileStore(path: NodeFiles.registry(directory)).close()
        try GenesisFile.write(network.genesis, to: directory + "/genesis.json")
        try KeyFile.write(network.vote, to: directory + "/vote.key")
        try KeyFile.write(network.initiative, to: directory + "/initiative.key")
        try KeyFile.write(network.owner, to: directory + "/owner.key")
        try NodeSetup(
            directory: directory, genesis: directory + "/genesis.json",
            voteKey: directory + "/vote.key"
        ).write()
        let began = ContinuousClock.now
        let reopened = try network.reopened()
        Output.line(
            "start from the files, \(reopened.leafCount) leaves   "
                + "\(BenchMachine.seconds(ContinuousClock.now - began)) s")
        try reopened.beginVotes(in: directory)
        try reopened.close()
    }
}
