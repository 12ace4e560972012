import Foundation
import GRDB
import Gateway
import Ledger
import Logging
import NodeRuntime
import Primitives
import SampleNetworks
import Store
import Testing

extension NodeSuites {
    @Suite("A chain's file that is not what it was")
    struct DamageTests {
        /// Registers members, some in each run of the node.
        ///
        /// - Returns: the chain's height.
        @discardableResult
        private func run(
            _ network: inout SampleNetwork, in directory: Directory, _ names: [String],
            resumes: Bool = false
        ) async throws -> UInt64 {
            let accounts = names.map { network.account($0) }
            let node = try RunningNode(network, in: directory, resumes: resumes)
            let height = try await node.running { gateway in
                for bytes in accounts { _ = try await gateway.submit(bytes) }
                return try await gateway.status().height.rawValue
            }
            try node.close()
            return height
        }

        @Test("The only authority does not begin on an older chain than it has voted for")
        func olderChain() async throws {
            let directory = try Directory()
            var network = SampleNetwork()
            let old = try await run(&network, in: directory, ["one", "two"])
            let copy = directory.path + "/backup"
            try FileManager.default.copyItem(atPath: directory.chain, toPath: copy)
            var later = network
            let new = try await run(&later, in: directory, ["three", "four", "five"])
            #expect(new > old + 1)

            try FileManager.default.removeItem(atPath: directory.chain)
            try FileManager.default.copyItem(atPath: copy, toPath: directory.chain)
            for _ in 0..<2 {
                let lost = try #require(
                    throws: LostBlocks.self
                ) { try RunningNode(network, in: directory) }
                #expect(lost.end == old && lost.voted == new && lost.areGone)
                #expect("\(lost)".contains("ends at block \(old)"))
            }
            // The operator gives the blocks up: others take their places, also after a restart.
            let resumed = try await run(&network, in: directory, ["other"], resumes: true)
            #expect(resumed > old)
            #expect(try await run(&network, in: directory, ["one more"]) > resumed)
        }

        @Test("A chain that lacks one block, which the votes still have, goes on by itself")
        func lastBlock() async throws {
            let directory = try Directory()
            var network = SampleNetwork()
            let before = try await run(&network, in: directory, ["one"])
            let copy = directory.path + "/backup"
            try FileManager.default.copyItem(atPath: directory.chain, toPath: copy)
            #expect(try await run(&network, in: directory, ["two"]) == before + 1)
            try FileManager.default.removeItem(atPath: directory.chain)
            try FileManager.default.copyItem(atPath: copy, toPath: directory.chain)
            #expect(try await run(&network, in: directory, ["three"]) == before + 2)
        }

        /// Empties the leaf of A3.
        private func changeAccount(in directory: Directory) throws {
            let queue = try DatabaseQueue(path: directory.chain)
            let key = Data([2, 0, 0, 0, 0, 0, 0, 0, 3])
            try queue.write {
                try $0.execute(
                    sql: "UPDATE state SET value = zeroblob(9) WHERE key = ?", arguments: [key])
            }
            try queue.close()
        }

        @Test("A byte that a disk has changed makes the node say that it is not ready, and why")
        func changedByte() async throws {
            let directory = try Directory()
            var network = SampleNetwork()
            try await run(&network, in: directory, ["one", "two"])
            try changeAccount(in: directory)
            let node = try RunningNode(network, in: directory)
            let health = node.node.health
            let watch = DamageWatch(node.node, logger: Logger(label: "test"))
            try await node.running { _ in
                try await withThrowingTaskGroup(of: Void.self) { group in
                    group.addTask { try await watch.run() }
                    let isTold = try await eventually {
                        health.notReadyBecause?.contains("account 3 of the state") == true
                    }
                    #expect(isTold)
                    group.cancelAll()
                }
            }
            try node.close()
        }
    }
}
