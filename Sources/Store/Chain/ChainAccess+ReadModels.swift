import Catalogue
import Foundation
import GRDB
import Ledger
import Primitives
import Wire

extension ChainAccess {
    /// Brings the read models forward by one block.
    func updateReadModels(_ block: FinalBlock, _ accountTotals: inout TotalsIndex) throws {
        var totals = TotalChanges()
        for applied in block.transactions {
            // A correction brings reads of the very time that it gives back.
            for withdrawal in applied.withdrawals {
                try take(back: withdrawal, by: applied.index, totals: &totals)
            }
            try recordReads(of: applied, totals: &totals)
            try recordPlacements(of: applied, totals: &totals)
            try recordStanding(of: applied)
            let insert = try direct(.insertAccountEntry)
            for account in accounts(of: applied) {
                insert.bind(1, account)
                insert.bind(2, applied.index.rawValue)
                try insert.run()
            }
        }
        try indexLapses(of: block)
        try indexLots(of: block, &accountTotals)
        try updateLists(block, &accountTotals)
        for (key, value) in block.changes {
            switch key.kind {
            case .device: try indexDevice(key, value)
            case .account: try indexProfile(of: key, value)
            case .series: try countSeries(key, value, &totals)
            default: break
            }
        }
        totals.add("transactions", UInt64(block.transactions.count))
        let add = try direct(.addTotal)
        for (name, amount) in totals.values.sorted(by: { $0.key < $1.key }) {
            add.bind(1, name)
            add.bind(2, amount)
            try add.run()
        }
    }

    struct TotalChanges {
        var values: [String: UInt64] = [:]

        mutating func add(_ name: String, _ amount: UInt64) {
            values[name, default: 0] &+= amount
        }
    }

    /// What a series has in each status goes up and down: differences wrap, sums do not.
    private func countSeries(
        _ key: StateKey, _ value: Data?, _ totals: inout TotalChanges
    ) throws {
        let old = try message(ProtoSeriesValue.self, for: key) ?? .init()
        let new = try value.map { try decode(ProtoSeriesValue.self, $0, key) } ?? .init()
        for one in StatusTotal.all { totals.add(one.name, new[one.status] &- old[one.status]) }
    }

    private func recordReads(
        of applied: AppliedTransaction, totals: inout TotalChanges
    ) throws {
        var devices: [DeviceID: (wh: UInt64, reads: UInt64)] = [:]
        var rows = RowInserts(try direct(.insertRead), try direct(.insertReads))
        let insertPeriod = try direct(.insertReadPeriod)
        var latest: (device: UInt64, period: UInt64) = (0, 0)
        var count: UInt64 = 0
        for (row, window) in applied.windows.enumerated() {
            // A baseline has no window, and so nothing that a query could ask for.
            guard window.start < window.end else { continue }
            try rows.add([
                window.device.rawValue, window.start.rawValue, window.end.rawValue,
                window.energy.rawValue, UInt64(window.kind.rawValue), applied.index.rawValue,
                UInt64(row),
            ])
            let place = (window.device.rawValue, window.start.rawValue / ReadTable.periodSeconds)
            if place != latest {
                latest = place
                insertPeriod.bind(1, latest.device)
                insertPeriod.bind(2, latest.period)
                try insertPeriod.run()
            }
            let sum = devices[window.device] ?? (0, 0)
            devices[window.device] = (sum.wh + window.energy.rawValue, sum.reads + 1)
            count += 1
        }
        try rows.finish()
        totals.add("reads", count)
        try add(devices)
    }

    /// Differences wrap, sums do not.
    func add(_ devices: [DeviceID: (wh: UInt64, reads: UInt64)]) throws {
        let statement = try direct(.addDeviceTotal)
        for (device, sum) in devices.sorted(by: { $0.key < $1.key }) {
            statement.bind(1, device.rawValue)
            statement.bind(2, sum.wh)
            statement.bind(3, sum.reads)
            try statement.run()
        }
    }

    private func recordPlacements(
        of applied: AppliedTransaction, totals: inout TotalChanges
    ) throws {
        let reads = applied.transaction.reads
        guard !applied.placements.isEmpty else { return }
        var rows = RowInserts(try direct(.insertPlacement), try direct(.insertPlacements))
        var issued: UInt64 = 0
        for placement in applied.firstPlacements {
            guard reads.indices.contains(Int(placement.readIndex)) else { continue }
            try rows.add([
                placement.series.project.rawValue, UInt64(placement.series.vintage),
                placement.offset, placement.length,
                reads[Int(placement.readIndex)].device.rawValue, placement.start.rawValue,
                applied.index.rawValue,
            ])
            issued += placement.length
        }
        try rows.finish()
        totals.add("issued", issued)
    }

    /// The accounts whose history an entry belongs to, each once.
    private func accounts(of applied: AppliedTransaction) -> [UInt64] {
        var accounts = [applied.transaction.body.account]
        for event in applied.receipt.events {
            // Mostly two or three of them.
            for account in event.event?.described.histories ?? [] where !accounts.contains(account)
            {
                accounts.append(account)
            }
        }
        return accounts
    }

    private func indexDevice(_ key: StateKey, _ value: Data?) throws {
        guard let value else { return }
        let device = try decode(ProtoDeviceValue.self, value, key)
        try run(
            "INSERT OR IGNORE INTO account_device VALUES (?, ?)",
            [Int64(bitPattern: device.owner), Int64(bitPattern: key.word0)])
        try index(device.details.profileRoot, of: device.owner)
    }

    private func indexProfile(of key: StateKey, _ value: Data?) throws {
        guard let value else { return }
        let account = try decode(ProtoAccountValue.self, value, key)
        try index(account.profileRoot, of: key.word0)
    }

    /// The first account that commits to a root keeps it: roots are public, and whoever repeats
    /// another's must not gain the rights of its owner.
    private func index(_ root: Data, of account: UInt64) throws {
        guard !root.isEmpty else { return }
        try run(
            """
            INSERT INTO profile_root SELECT ?1, ?2
            WHERE NOT EXISTS (SELECT 1 FROM profile_root WHERE root = ?1)
            """, [root, Int64(bitPattern: account)])
    }
}
