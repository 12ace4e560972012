import Ledger
package import LedgerSchema
package import Primitives
package import Wire

/// Items of lists by their ids.
extension LedgerGateway {
    package func items<Item: NumberedItem>(_ numbers: [UInt64]) async throws -> [Item] {
        var found: [Item] = []
        for number in numbers {
            if let item: Item = try await item(number) { found.append(item) }
        }
        return found
    }

    package func account(_ id: AccountID) async throws -> AccountRecord? {
        try await item(id.rawValue)
    }

    package func device(_ id: DeviceID) async throws -> DeviceRecord? {
        try await item(id.rawValue)
    }

    package func project(_ id: PoolID) async throws -> PoolRecord? {
        try await item(id.rawValue)
    }

    /// A redemption with the claim ids of its readings, which lists leave out.
    package func statement(_ entry: LogIndex) async throws -> RedemptionRecord? {
        guard var record = try await redemption(entry) else { return nil }
        let first: [ReadWindow] = try await readings(
            behind: record.ranges, limit: RedemptionRecord.readingLimit + 1)
        record.name(readings: first, network: network.hash)
        return record
    }

    package func redemption(_ entry: LogIndex) async throws -> RedemptionRecord? {
        try await item(entry.rawValue)
    }

    /// The EAC that holds a granular certificate; nil if there is none with this id.
    package func eac(withGranule text: String) async throws -> DRECRange? {
        let id = text.uppercased()
        guard let number = GranuleRecord.number(in: id) else { return nil }
        var candidates: [DRECRange] = try await eacs(numbered: number).map(\.eac)
        if let own = GranuleRecord.eac(named: id) { candidates.insert(own, at: 0) }
        for eac in candidates where id.hasPrefix("GC\(eac.series.project.rawValue)-") {
            // A granule has at least 1 Wh, and one more may begin before the EAC.
            let all = try await granules(of: eac, limit: eac.energy.count + 1)
            if all.contains(where: { $0.id == id || $0.registryID == id }) { return eac }
        }
        return nil
    }

    /// The EACs to which registries gave a serial number, each with its run.
    package func eacs(numbered number: UInt64) async throws -> [(
        eac: DRECRange, run: ProtoCertificateValue
    )] {
        var query: ListQuery<CertificateRecord> = ListQuery()
        query.numbers = number...number
        var found: [(eac: DRECRange, run: ProtoCertificateValue)] = []
        var position: LotPosition?
        repeat {
            let page = try await list(query, behind: position, limit: 200)
            for run in page.items where run.hasSome(of: number...number) {
                let own: UInt64 = run.first + (number - run.value.number)
                guard let eac = DRECRange(series: run.series, eacs: own...own) else { continue }
                found.append((eac, run.value))
            }
            position = page.next
        } while position != nil
        return found
    }
}
