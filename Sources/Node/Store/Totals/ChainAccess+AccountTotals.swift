import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Queries about an account together with its clients.
extension ChainAccess {
    package func totals(_ query: TotalsQuery, at time: Timestamp) throws -> AccountTotals {
        try TotalsReader(self, query, at: time)
            .totals(of: query.account, and: Array(accounts(in: query).dropFirst()))
    }

    /// The accounts that one has registered or may act for, ascending.
    package func clients(
        _ query: TotalsQuery, after last: AccountID?, limit: Int, at time: Timestamp
    ) throws -> ListPage<ClientRecord, AccountID> {
        var query = query
        query.withClients = true
        let reader = try TotalsReader(self, query, at: time)
        let related = try sums(.delegators, of: query.account) + sums(.sponsored, of: query.account)
        let numbers = Set(related.map(\.key)).filter { $0 > last?.rawValue ?? 0 }.sorted()
        let page = ListPage(numbers.map { AccountID($0) }, limit: limit) { $0 }
        let records = try page.items.compactMap { id -> ClientRecord? in
            guard let value = try account(id) else { return nil }
            let delegation = try message(
                ProtoDelegationValue.self, for: .delegation(from: id, to: query.account))
            return ClientRecord(
                account: AccountRecord(id: id, value: value),
                roles: delegation.map { $0.removedAt == 0 ? $0.roles : 0 } ?? 0,
                totals: try reader.totals(of: id))
        }
        return ListPage(items: records, next: page.next)
    }

    /// Counts and sorts by scanning the fleet's summaries. An index for each order would cost every
    /// reading several writes.
    package func fleet(_ query: FleetQuery, at time: Timestamp) throws -> FleetPage {
        let silence = Silence(days: query.scope.silentDays, at: time)
        let tables = "account_device CROSS JOIN device_summary USING (device)"
        let matches = try conditions(query, silence).joined(separator: " AND ")
        let column =
            switch query.order {
            case .id: "device"
            case .capacity: "watts"
            case .commissioned: "commissioned"
            case .lastReading: "last_reading"
            case .energy: "ifnull(wh, 0)"
            }
        let numbers = try Int64.fetchAll(
            db,
            sql: """
                SELECT device FROM \(tables) LEFT JOIN device_total USING (device) WHERE \(matches)
                ORDER BY \(column) \(query.isDescending ? "DESC" : "ASC"), device LIMIT ? OFFSET ?
                """, arguments: [query.count, query.offset])
        let items = try numbers.map { unsigned($0) }.compactMap { number -> FleetPage.Item? in
            guard var device = try deviceRecord(DeviceID(number), at: time),
                let summary = try DeviceSummary.read(number, from: self)
            else { return nil }
            device.oversight.suspension = try suspension(of: .device(device.id))
            return FleetPage.Item(
                device: device,
                activity: silence.activity(lastDay: summary.lastDay, isClosed: summary.isClosed),
                lastReading: summary.lastReading == 0 ? nil : Timestamp(summary.lastReading))
        }
        let total = try Int64.fetchOne(db, sql: "SELECT count(*) FROM \(tables) WHERE \(matches)")
        return FleetPage(total: unsigned(total ?? 0), items: items)
    }

    /// The account first, then its clients if they are wanted.
    package func accounts(in query: TotalsQuery) throws -> [AccountID] {
        let clients = try query.withClients ? sums(.delegators, of: query.account) : []
        return [query.account] + clients.map { AccountID($0.key) }
    }

    /// Only numbers are written into the SQL.
    private func conditions(_ query: FleetQuery, _ silence: Silence) throws -> [String] {
        func list(_ numbers: [Int64]) -> String { numbers.map(String.init).joined(separator: ",") }
        var conditions = ["account IN (\(list(try accounts(in: query.scope).map(\.sql))))"]
        if let country = query.country { conditions.append("country = \(country.word)") }
        if let kind = query.kind { conditions.append("kind = \(kind.rawValue)") }
        if let activity = query.activity { conditions.append(silence.condition(activity)) }
        if let device = query.device { conditions.append("device = \(device.sql)") }
        if let hashes = query.externalIDHashes {
            let devices = try hashes.compactMap {
                try message(ProtoReferenceValue.self, for: .externalID($0))
            }
            conditions.append("device IN (\(list(devices.map { DeviceID($0.number).sql })))")
        }
        return conditions
    }
}
