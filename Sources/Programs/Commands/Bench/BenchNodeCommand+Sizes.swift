import Client
import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// What a year costs that has many submissions, holes and offers.
extension BenchNodeCommand {
    /// Submissions of one reading each: half of them lose their evidence, and leave as many holes.
    func benchSizes(_ folder: String) throws {
        var network = try BenchNetwork(directory: folder, name: "sizes")
        let month = try network.openVerifiedMonth(devices: Int(BenchNetwork.vouchedDevices))
        try network.append(network.issue(month, entry: network.entryCount))
        var size = 0
        for wanted in [100, lots] {
            for _ in stride(from: size, to: wanted, by: BenchNodeCommand.atOnce / 2) {
                let entries = try network.issueHours(BenchNodeCommand.atOnce)
                try network.revoke(entries.filter { $0.isMultiple(of: 2) })
                _ = try network.offer(BenchNodeCommand.atOnce / 2, of: 1)
                size += BenchNodeCommand.atOnce / 2
            }
            var times: [(name: String, seconds: [Double])] = [
                ("a trade", []), ("a purchase", []), ("an hour's readings, issued", []),
                ("their attestation revoked", []),
            ]
            let offers = try network.offer(BenchNodeCommand.samples, of: 1)
            for offer in offers {
                times[0].seconds.append(
                    try BenchMachine.seconds { try network.tradeSingly(1, perBlock: 1) })
                times[1].seconds.append(
                    try BenchMachine.seconds {
                        try network.buySingly(1, of: [offer], perBlock: 1)
                    })
                var entries: [UInt64] = []
                times[2].seconds.append(
                    try BenchMachine.seconds { entries = try network.issueHours(1) })
                times[3].seconds.append(try network.revoke(entries))
            }
            let medians = times.map { time in
                let median = time.seconds.sorted()[time.seconds.count / 2]
                return "\(time.name) \(Int(median * 1e6)) µs"
            }
            Output.line(
                "\(2 * size) submissions, \(size) holes and offers   "
                    + medians.joined(separator: ", "))
        }
    }

    private static let atOnce = 200
    private static let samples = 51
}
