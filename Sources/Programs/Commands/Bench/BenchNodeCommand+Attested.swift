import Client
import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Sales of verified energy, and evidence that is taken back.
extension BenchNodeCommand {
    func benchSales(_ folder: String) async throws {
        var network = try BenchNetwork(directory: folder, name: "sales")
        try network.mintEnergy(
            kilowattHours: UInt64(lots + (trades * 3 + 5_000) * rounds), attested: true)
        try network.splitLots(lots)
        // So many that a purchase finds its offer among others.
        let count = min(1_000, trades)
        let offers = try network.offer(count, of: UInt64((trades / count + 1) * rounds))
        try await benchReplay(&network, "sales of one D-REC") { network, _ in
            try network.buySingly(trades, of: offers, perBlock: BenchNodeCommand.tradesPerBlock)
        }
        try await benchReplay(&network, "trades of as many verified lots") { network, _ in
            try network.tradeSingly(trades, perBlock: BenchNodeCommand.tradesPerBlock)
        }
    }

    /// Takes the word for a large submission back and for a small one, in turns.
    func benchRevocation(_ folder: String) throws {
        var network = try BenchNetwork(directory: folder, name: "revocation")
        let energy = try network.openVerifiedMonth(devices: 40)
        let large = network.entryCount
        try network.append(network.issue(energy, entry: large))
        try network.splitLots(lots)
        let hour = ReadRow(
            device: DeviceID(1), start: Timestamp(1_654_041_600), end: Timestamp(1_654_045_200),
            energy: WattHours(1_000), kind: .history)
        let small = network.entryCount
        try network.append(network.issue([hour], entry: small))
        var times: [[Double]] = [[], []]
        for _ in 0..<50 {
            for (index, (entry, rows)) in [(large, energy), (small, [hour])].enumerated() {
                times[index].append(try network.revoke([entry]))
                try network.restore(rows, entry)
            }
        }
        let wattHours = energy.reduce(0) { $0 + $1.energy.rawValue }
        for (title, seconds) in zip(
            ["\(wattHours / 1_000_000) MWh in \(lots) lots", "1 kWh"], times)
        {
            let median = seconds.sorted()[seconds.count / 2]
            Output.line("revoking the attestation of \(title)   median \(Int(median * 1e6)) µs")
        }
    }
}

extension BenchNetwork {
    /// Readings of a month, of devices that feed an attested project.
    mutating func openVerifiedMonth(devices: Int) throws -> [ReadRow] {
        try registerAttestedDevices(devices)
        // May 2022, at a fifth of the nameplate.
        return (1...UInt64(devices)).map { device in
            ReadRow(
                device: DeviceID(device), start: Timestamp(1_651_363_200),
                end: Timestamp(1_654_041_600), energy: WattHours(37_200_000), kind: .history)
        }
    }

    /// Gives how long the block took.
    @discardableResult
    mutating func revoke(_ entries: [UInt64]) throws -> Double {
        let action = ProtoRevokeAttestation.with {
            $0.attestor = BenchNetwork.auditor.rawValue
            $0.verifications = entries
            $0.reason = .clerical
        }
        let bytes = try transaction(
            .revokeAttestation(action), as: BenchNetwork.auditor, keys: [BenchNetwork.key(7)])
        return try BenchMachine.seconds { try append([bytes]) }
    }

    fileprivate mutating func restore(_ rows: [ReadRow], _ entry: UInt64) throws {
        try append(attestations(of: [(rows, entry)], by: [BenchNetwork.auditor]))
        try append([
            transaction(.issue(.with { $0.verification = entry }), reads: rows)
        ])
    }
}
