import Foundation
import Ledger
import NodeRuntime
import Primitives
import Wire

/// Bulk meter reads through checks, claim, mint and commit.
extension BenchNodeCommand {
    func benchDenseReads(_ folder: String) async throws {
        var dense = try BenchNetwork(directory: folder, name: "dense")
        try dense.registerDevices(50)
        var bodies: [Data] = []
        let start: UInt64 = 1_672_531_200
        for round in 0..<submissions {
            var rows: [ReadRow] = []
            for device in 1...50 {
                for hour in 0..<100 {
                    let from = start + UInt64(round * 100 + hour) * 3_600
                    rows.append(row(UInt64(device), from, 3_600, 20_000))
                }
            }
            bodies.append(try dense.transaction(.submitReads(ProtoSubmitReads()), reads: rows))
        }
        try await report(
            "reads, 100 for each of 50 devices", bodies.map { [$0] }, submissions * 5_000, &dense)
    }

    /// Reads of an attested project, each submission with two who vouch for it and its issue.
    func benchAttestedReads(_ folder: String) async throws {
        var network = try BenchNetwork(directory: folder, name: "attested")
        try network.registerAttestedDevices(30)
        var blocks: [[Data]] = []
        var entry = network.entryCount
        for round in 0..<submissions {
            let rows = (1...30 as ClosedRange<UInt64>).flatMap { device in
                (0..<100).map { hour in
                    let from = 1_672_531_200 + UInt64(round * 100 + hour) * 3_600
                    return row(device, from, 3_600, 20_000)
                }
            }
            blocks.append(try network.issue(rows, entry: entry))
            entry += UInt64(blocks[round].count)
        }
        try await report(
            "attested reads, 100 for each of 30 devices", blocks, submissions * 3_000, &network)
    }

    /// - Returns: the rate.
    @discardableResult
    func benchSparseReads(_ folder: String) async throws -> Double {
        let start: UInt64 = 1_672_531_200
        var bodies: [Data] = []
        var sparse = try BenchNetwork(directory: folder, name: "sparse")
        try sparse.registerDevices(devices)
        for first in stride(from: 1, through: devices, by: 5_000) {
            let rows = (first..<min(devices + 1, first + 5_000)).map {
                row(UInt64($0), start, 86_400, 100_000)
            }
            bodies.append(try sparse.transaction(.submitReads(ProtoSubmitReads()), reads: rows))
        }
        return try await report(
            "reads, 1 for each of \(devices) devices", bodies.map { [$0] }, devices, &sparse)
    }

    private func row(
        _ device: UInt64, _ start: UInt64, _ seconds: UInt64, _ energy: UInt64
    ) -> ReadRow {
        ReadRow(
            device: DeviceID(device), start: Timestamp(start), end: Timestamp(start + seconds),
            energy: WattHours(energy), kind: .history)
    }

    /// Block by block: decode, signatures, rules, mint, roots, commit.
    @discardableResult
    private func report(
        _ title: String, _ blocks: [[Data]], _ total: Int, _ network: inout BenchNetwork
    ) async throws -> Double {
        let clock = ContinuousClock()
        let began = clock.now
        let hash = network.network
        // As in a node: a submission is decoded and its signature checked while the driver is at
        // the one before.
        try await Lookahead.run(
            0..<UInt64(blocks.count), ahead: 2,
            prepare: { index in
                try blocks[Int(index)].map { body in
                    let transaction = try Transaction(decoding: body, network: hash)
                    try transaction.checkSignatures()
                    return transaction
                }
            }, take: { try network.append($1) })
        let seconds = BenchMachine.seconds(clock.now - began)
        Output.line("\(title)   \(Int(Double(total) / seconds))/s  (\(total) in \(seconds) s)")
        return Double(total) / seconds
    }
}
