import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

extension LedgerHarness {
    /// A network with production settings. The developer A3 owns D1, D3 and D4, each of 100 kW, and
    /// D4 has a meter key. A7 and A8 are auditors. Owners ask to spend their allowance.
    static func production(_ change: (inout ProtoParameters) -> Void = { _ in }) throws
        -> LedgerHarness
    {
        var parameters = GenesisDocument.newParameters.requiringApprovals(from: Timestamp(1))
        change(&parameters)
        var ledger = try Inhabited.network(parameters: parameters)
        ledger.usesAllowance = Rules(parameters).spendsAllowanceOnRequest
        for name in ["auditor", "metering"] {
            try ledger.apply(
                SampleNetwork.registration(name, .auditor), as: 1, by: "initiative", name)
        }
        let metered = SampleNetwork.device("four") { $0.meterKey = publicKey("meter") }
        try ledger.perform(
            SampleNetwork.devices([SampleNetwork.device("three"), metered]), by: .developer)
        try ledger.seal()
        return ledger
    }

    /// The owner sends new papers, and a reviewer approves them.
    ///
    /// - Returns: the papers' number.
    @discardableResult
    mutating func approve(
        _ devices: ClosedRange<UInt64>, from firstDay: String? = "2020-01-01",
        checksMeters: Bool = false, of owner: Party = .developer, by reviewer: Party = .auditor
    ) throws -> UInt64 {
        let papers = try perform(SampleNetwork.commit(.evidence, to: [7, 8]), by: owner)
        try perform(
            SampleNetwork.approval(papers, of: devices, from: firstDay, checksMeters: checksMeters),
            by: reviewer)
        return papers
    }

    @discardableResult
    mutating func mint(_ submission: AppliedTransaction, by party: Party = .auditor) throws
        -> AppliedTransaction
    {
        let owner = submission.transaction.body.account
        var action = ProtoMint()
        action.evidence = submission.index.rawValue
        action.owner = owner == party.account ? 0 : owner
        action.usesAllowance = usesAllowance
        return try apply(
            .mint(action), as: party.account, by: party.keys[0], reads: submission.recorded)
    }

    mutating func withdraw(
        _ rows: [UInt32], of submission: AppliedTransaction, placedBy entry: AppliedTransaction
    ) throws {
        var action = ProtoWithdrawReads()
        action.entry = entry.index.rawValue
        action.rows = rows
        let owner = submission.transaction.body.account
        try apply(
            .withdrawReads(action), as: owner, by: owner == 3 ? "developer" : "client",
            reads: submission.recorded)
    }

    mutating func revise(_ device: UInt64, _ change: (inout ProtoDeviceDetails) -> Void) throws {
        var action = ProtoUpdateDevice()
        action.device = device
        action.details = try state.lastRevision(of: DeviceID(device))?.value.details ?? .init()
        change(&action.details)
        try advance(1)
        try perform(.updateDevice(action), by: .developer)
    }

    /// The Wh on the axes of an account's pools.
    func issued(to account: UInt64 = 3) throws -> [ProtoGrade: UInt64] {
        var energy: [ProtoGrade: UInt64] = [:]
        for key in leaves.keys where key.kind == .series {
            let pool = try state.message(ProtoProjectValue.self, for: .project(key.series.project))
            guard let pool, pool.owner == account else { continue }
            energy[pool.effectiveGrade, default: 0] +=
                try state.series(key.series)?.issuedWattHours ?? 0
        }
        return energy
    }

    func waiting(_ device: UInt64) throws -> UInt64 {
        try state.baseline(of: DeviceID(device)).waitingWattHours
    }

    /// Lets an hour pass, and returns a device's reading of it.
    mutating func nextHour(of device: UInt64, _ wattHours: UInt64) throws -> ReadRow {
        try advance(3_601)
        return SampleNetwork.delta(device, Timestamp(now.rawValue - 3_600), now, wattHours)
    }
}

/// Days of March 2023.
func march(_ days: ClosedRange<Int>, of device: UInt64, _ wattHours: UInt64) -> [ReadRow] {
    days.map { SampleNetwork.history(device, "2023-03-\($0 < 10 ? "0" : "")\($0)", wattHours) }
}
