import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Energy that others vouch for, and sales of it.
extension BenchNetwork {
    static let auditor = AccountID(4)
    static let metering = AccountID(5)
    private static let unit: UInt64 = 1_000_000
    private static let programme: UInt64 = 1
    /// So many have a million hours from June to December.
    static let vouchedDevices: UInt64 = 250

    /// Opens an attested project, before any device makes another one; and founds units of account,
    /// which are the buyer's.
    private mutating func openProject() throws {
        let until = clock / 1_000 + 300 * 86_400
        for (id, kind, key) in try attestors() {
            try register(kind, key)
            let action = ProtoSetAttestor.with { ($0.account, $0.until) = (id.rawValue, until) }
            try decide(.setAttestor(action))
        }
        let programme = ProtoProgramme.with {
            ($0.code, $0.title, $0.registry, $0.country) = ("BENCH", "Bench", "Bench", "KEN")
            $0.attested = true
            $0.priceMode = .fixed
            $0.cadence = .monthly
        }
        let number = BenchNetwork.programme
        try decide(.setProgramme(.with { ($0.number, $0.programme) = (number, programme) }))
        let share = ProtoUnitShare.with {
            $0.account = BenchNetwork.buyer.rawValue
            $0.micro = 500_000_000 * BenchNetwork.unit
        }
        try decide(.setRoutePolicy(.with { ($0.policy, $0.units) = (.initial, [share]) }))
        try append([
            transaction(.openProject(.with { ($0.programme, $0.facility) = (number, "Bench") }))
        ])
    }

    /// Registers devices that feed the attested project.
    mutating func registerAttestedDevices(_ count: Int) throws {
        try openProject()
        try registerDevices(count)
        let action = ProtoAssignDevices.with {
            $0.project = BenchNetwork.series.project.rawValue
            $0.from = 1_640_995_200
            $0.devices = (1...UInt64(count)).map(\.self)
        }
        try append([transaction(.assignDevices(action))])
    }

    private func attestors() throws -> [(AccountID, ProtoAccountKind, SigningKey)] {
        [
            (BenchNetwork.auditor, .auditor, try BenchNetwork.key(7)),
            (BenchNetwork.metering, .meteringOperator, try BenchNetwork.key(8)),
        ]
    }

    private mutating func decide(_ action: ProtoTransactionBody.OneOf_Action) throws {
        try append([transaction(action, as: .initiative, keys: [initiative])])
    }

    /// Evidence, two who vouch for it, and its issue.
    ///
    /// - Parameter entry: the place in the log that the first of them takes.
    mutating func issue(_ rows: [ReadRow], entry: UInt64) throws -> [Data] {
        [try transaction(.submitEvidence(.init()), reads: rows)]
            + (try attestations(of: [(rows, entry)], by: attestors().map(\.0)))
            + [try transaction(.issue(.with { $0.verification = entry }), reads: rows)]
    }

    mutating func attestations(
        of submissions: [(rows: [ReadRow], entry: UInt64)], by accounts: [AccountID]
    ) throws -> [Data] {
        let items = submissions.map { rows, entry in
            ProtoAttestedReads.with {
                $0.verification = entry
                $0.readsRoot = Data(Transaction.readsRoot(of: rows).bytes)
            }
        }
        return try attestors().filter { accounts.contains($0.0) }.map { id, _, key in
            try transaction(.attest(.with { $0.items = items }), as: id, keys: [key])
        }
    }

    /// Submissions of an hour of one device each, from June on, issued; gives their entries.
    mutating func issueHours(_ count: Int) throws -> [UInt64] {
        let rows = (0..<count).map { _ -> ReadRow in
            defer { nextHour += 1 }
            let start = 1_654_041_600 + nextHour / BenchNetwork.vouchedDevices * 3_600
            return ReadRow(
                device: DeviceID(nextHour % BenchNetwork.vouchedDevices + 1),
                start: Timestamp(start),
                end: Timestamp(start + 3_600), energy: WattHours(1_000), kind: .history)
        }
        let entries = (0..<UInt64(count)).map { entryCount + $0 }
        try append(rows.map { try transaction(.submitEvidence(.init()), reads: [$0]) })
        try append(
            attestations(
                of: zip(rows, entries).map { ([$0], $1) }, by: attestors().map(\.0)))
        try append(
            zip(rows, entries).map { row, entry in
                try transaction(.issue(.with { $0.verification = entry }), reads: [row])
            })
        return entries
    }

    // MARK: Sales

    /// Offers D-RECs of the developer's large lot; gives the offers' numbers.
    mutating func offer(_ count: Int, of drecs: UInt64) throws -> [UInt64] {
        let first = entryCount
        let until = clock / 1_000 + 86_400
        try append(
            (0..<count).map { _ in
                defer { nextSerial += drecs }
                let range = range(nextSerial, count: drecs)
                return try transaction(
                    .offer(
                        .with {
                            ($0.range, $0.price) = (range, BenchNetwork.unit)
                            ($0.least, $0.until) = (1, until)
                        }))
            })
        return (first..<entryCount).map(\.self)
    }

    /// Purchases of one D-REC each, with one signature each, from one offer after the other.
    mutating func buySingly(_ count: Int, of offers: [UInt64], perBlock limit: Int) throws {
        for start in stride(from: 0, to: count, by: limit) {
            try append(
                (start..<min(count, start + limit)).map { number in
                    let action = ProtoBuy.with {
                        ($0.offer, $0.units) = (offers[number % offers.count], 1)
                        $0.atMost = 2 * BenchNetwork.unit
                    }
                    return try transaction(
                        .buy(action), as: BenchNetwork.buyer, keys: [buyerKey])
                })
        }
    }
}
