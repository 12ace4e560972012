import Foundation
import GRDB
import Ledger
import LedgerSchema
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
        var owned: RowInserts = RowInserts(.accountDevice, self)
        for (key, value) in block.changes {
            switch key.kind {
            case .device: try indexDevice(key, value, &owned)
            case .account: try indexProfile(of: key, value)
            case .series: try countSeries(key, value, &totals)
            default: break
            }
        }
        try owned.finish()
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
        var readings: [ReadRecord] = []
        readings.reserveCapacity(applied.windows.count)
        var sums: [DeviceSum] = []
        // A baseline has no window, and so nothing that a query could ask for.
        for (row, window) in applied.windows.enumerated() where window.start < window.end {
            readings.append(ReadRecord(window: window, entry: applied.index, row: UInt32(row)))
            if sums.last?.key != window.device { sums.append((window.device, (0, 0))) }
            sums[sums.count - 1].value.wh += window.energy.rawValue
            sums[sums.count - 1].value.reads += 1
        }
        try insert(readings)
        totals.add("reads", sums.reduce(0) { $0 + $1.value.reads })
        try add(sums)
    }

    typealias DeviceSum = (key: DeviceID, value: (wh: UInt64, reads: UInt64))

    /// Differences wrap, sums do not.
    func add(_ sums: some Sequence<DeviceSum>) throws {
        var rows: RowInserts = RowInserts(.deviceTotal, self)
        for (device, sum) in sums { try rows.add([device.rawValue, sum.wh, sum.reads]) }
        try rows.finish()
    }

    private func recordPlacements(
        of applied: AppliedTransaction, totals: inout TotalChanges
    ) throws {
        let reads = applied.transaction.reads
        guard !applied.placements.isEmpty else { return }
        var issued: UInt64 = 0
        for (series, placements) in Dictionary(grouping: applied.firstPlacements, by: { $0.series })
        {
            var writer: PlacementWriter = .init(series, self)
            for placement in placements.sorted(by: { $0.offset < $1.offset }) {
                guard reads.indices.contains(Int(placement.readIndex)) else { continue }
                try writer.add(
                    PlacementRow(
                        offset: placement.offset, length: placement.length, entry: applied.index,
                        device: reads[Int(placement.readIndex)].device.sql, start: placement.start))
                issued += placement.length
            }
            try writer.finish()
        }
        totals.add("issued", issued)
    }

    /// The accounts whose history an entry belongs to, each once.
    private func accounts(of applied: AppliedTransaction) -> [UInt64] {
        guard !applied.transaction.body.endsRound else { return [] }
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

    private func indexDevice(_ key: StateKey, _ value: Data?, _ owned: inout RowInserts) throws {
        guard let value else { return }
        let device = try decode(ProtoDeviceValue.self, value, key)
        try owned.add([device.owner, key.word0])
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
        guard let digest = Digest(bytes: root), try !isCommitted(digest) else { return }
        let insert: DirectStatement = try direct(.addProfileRoot)
        insert.bind(1, root)
        insert.bind(2, account)
        try insert.run()
    }
}

extension FinalBlock {
    /// Devices from this number on did not exist before the block.
    var firstNewDevice: UInt64 {
        for applied in transactions {
            for case .devicesRegistered(let event)? in applied.receipt.events.lazy.map(\.event) {
                return event.first
            }
        }
        return .max
    }
}
