import Client
import Foundation
import GRDB
import Intake
import Ledger
import Localization
import PortalCore
import Primitives
import Wire

/// Records the energy that is derived from payments.
extension InboxRun {
    private struct Payer: Sendable {
        let site: Int64
        let device: DeviceWindow.Device
        let listing: Int
        let time: PaidTime
        /// Without the time that uploads have dealt with.
        let new: [Range<Timestamp>]
        /// Refused periods that are no longer paid in full.
        let obsoleteFindings: [Int64]

        func windows(_ periods: some Sequence<Range<Timestamp>>) -> [DeviceWindow] {
            periods.map {
                DeviceWindow(device, start: $0.lowerBound, end: $0.upperBound, wattHours: 0)
            }
        }
    }

    private static let namesAtOnce: Int = 2_000

    /// Links new accounts to the devices of exactly their names. Unknown ones are retried daily.
    func findPayersDevices() async throws {
        let retries: Bool = connection.listingDue <= now.rawValue
        let ids: [Int64] = try await store.read(
            "SELECT id FROM site WHERE \(own) AND stage = 'unlinked' AND (due = 0 OR \(retries))"
        ) { $0[0] }
        if !ids.isEmpty {
            let matcher: DeviceMatcher = try await DeviceMatcher(connection.account, store, client)
            for batch in ids.batched(upTo: Self.namesAtOnce) {
                try await link(
                    try await store.read("SELECT * FROM site WHERE id IN \(list: batch)") {
                        try Site(row: $0)
                    }, matcher)
            }
        }
        guard retries else { return }
        try await store.write(
            """
            UPDATE connection SET listingDue = \(now.rawValue + Timestamp.secondsPerDay)
            WHERE id = \(connection.id)
            """
        )
    }

    private func link(_ sites: [Site], _ matcher: DeviceMatcher) async throws {
        let named: [String: DeviceID] = try await matcher.devices(named: sites.map(\.title))
        let devices: [DeviceID: V1.Device] = try await client.devices(named.values)
        let taken: [DeviceID: Int64] = try await store.connections(
            of: Array(devices.keys), at: connection.account)
        let namings: [AccountID: DeviceNaming] = try await client.namings(
            of: Set(devices.values.map(\.owner)).sorted()
        ).reduce(into: [:]) { $0[$1.owner] = $1 }
        let checked: [Site] = sites.map { old in
            var site: Site = old.unlinked
            guard let device = named[site.title].flatMap({ devices[$0] }),
                let id = ExternalID(site.title),
                let hash = device.externalIdHash,
                namings[device.owner]?.isName(id, of: hash) == true
            else { return site }
            // Even without a link, this lets an erasure find the name.
            site.device = DeviceWindow.Device(device.id, owner: device.owner, nameHash: hash)
            if device.dataSource != .paymentEvent {
                site.problem = Phrase("This device has a meter, so payments do not count.")
            } else if taken[device.id] != nil {
                site.problem = Phrase("This device already gets its readings from another source.")
            } else {
                site.stage = .linked
                site.due = 0
            }
            return site
        }
        for batch in checked.batched(upTo: InboxWriter.rowsAtOnce) {
            try await store.queue.write { db in
                for site in batch {
                    try site.update(db, columns: ["stage", "device", "due", "problem"])
                    guard let hash = site.device.flatMap({ Digest(hex: $0.nameHash) }) else {
                        continue
                    }
                    try db.cached(
                        """
                        UPDATE site SET title = '', isErased = 1 WHERE id = \(site.id)
                            AND (SELECT name FROM device_name WHERE hash = \(Data(hash.bytes))) = ''
                        """)
                }
            }
        }
    }

    /// Only time without a reading is recorded, so repeating this after a kill changes nothing.
    func recordPayments() async throws {
        try await forDueSites { sites in
            let devices: [DeviceWindow.Device] = sites.compactMap(\.device)
            let adding: Set<AccountID> = try await client.addingCredit(
                among: Set(devices.map(\.owner)))
            let payers: [Payer] = try await store.queue.read { db in
                let books: [DeviceID: PaymentBook] = try PaymentBook.load(devices.map(\.id), db)
                return try sites.compactMap { try payer($0, books, adding: adding, db) }
            }
            let periods: [DeviceWindow] = payers.flatMap { $0.windows($0.new) }
            try await store.save(try await recorder.record(paid: periods), of: connection)
            let overstated: [Finding] = try await overstatedReadings(of: payers)
            try await store.queue.write { db in
                for payer in payers { try save(payer, db) }
                for finding in overstated {
                    try finding.insert(db, onConflict: .replace)
                }
                if !overstated.isEmpty {
                    try PortalStore.add(
                        connection.notice(.sourceDiffers, cause: today, at: now), db)
                }
            }
        }
    }

    private func payer(
        _ site: Site, _ books: [DeviceID: PaymentBook], adding: Set<AccountID>, _ db: Database
    ) throws -> Payer? {
        guard let device = site.device else { return nil }
        func period(_ row: Row) -> Range<Timestamp> {
            Timestamp(row.unsigned("start"))..<Timestamp(row.unsigned("finish"))
        }
        let book: PaymentBook = books[device.id, default: .init()]
        let payments: [(paid: Timestamp, days: Int)] = book.history.days
        let addsUp: Bool = adding.contains(device.owner)
        let handled: RangeSet<Timestamp> = RangeSet(
            try db.cached("SELECT * FROM paid_time WHERE site = \(site.id)").map(period))
        var time: PaidTime = .init(payments, addsUp: addsUp, handled: handled, now: now)
        var obsolete: [Row] = []
        if !time.unpaid.isEmpty {
            obsolete = try db.cached(
                """
                SELECT * FROM finding
                WHERE \(own) AND deviceNumber = \(device.number) AND recorded IS NULL
                """
            ).filter { !time.unpaid.isDisjoint(RangeSet(period($0))) }
            time = PaidTime(
                payments, addsUp: addsUp,
                handled: handled.subtracting(RangeSet(obsolete.map(period))), now: now)
        }
        return Payer(
            site: site.id, device: device,
            listing: try db.cached("SELECT listing FROM site WHERE id = \(site.id)")[0][0],
            time: time, new: time.new.flatMap { RangeSet($0).subtracting(book.handled).ranges },
            obsoleteFindings: obsolete.map { $0["id"] })
    }

    private func save(_ payer: Payer, _ db: Database) throws {
        for id in payer.obsoleteFindings { try db.cached("DELETE FROM finding WHERE id = \(id)") }
        try db.cached("DELETE FROM paid_time WHERE site = \(payer.site)")
        for period in payer.time.handled.ranges {
            try db.cached(
                """
                INSERT INTO paid_time
                VALUES (\(payer.site), \(period.lowerBound.rawValue), \(period.upperBound.rawValue))
                """
            )
        }
        try db.cached(
            """
            UPDATE site SET due = \(payer.time.due?.rawValue)
            WHERE id = \(payer.site) AND listing = \(payer.listing)
            """
        )
    }

    /// A withdrawal can cost more than a lantern derives in a month, so the owner decides.
    private func overstatedReadings(of payers: [Payer]) async throws -> [Finding] {
        let unpaid: [(payer: Payer, window: DeviceWindow)] = payers.flatMap { payer in
            payer.windows(payer.time.unpaid.ranges).map { (payer, $0) }
        }
        let problem: ImportProblem = ImportProblem(
            Phrase(
                "The payment was reverted or changed after it was recorded. Withdraw this reading.")
        )
        return zip(
            unpaid.map(\.payer), try await client.readings(overlapping: unpaid.map(\.window))
        ).flatMap { payer, reads in
            reads.map(\.row).map { row in
                let paid: UInt64 = payer.time.handled.intersection(RangeSet(row.start..<row.end))
                    .ranges
                    .reduce(0) { $0 + $1.upperBound.rawValue - $1.lowerBound.rawValue }
                let energy: UInt128 =
                    UInt128(row.energy.rawValue) * UInt128(paid)
                    / UInt128(max(1, row.end.rawValue - row.start.rawValue))
                return Finding(
                    connection: connection.id, device: payer.device, start: row.start.rawValue,
                    finish: row.end.rawValue,
                    wattHours: UInt64(energy), recorded: row.energy.rawValue, problem: problem,
                    found: now.rawValue, due: nil, isFinal: true)
            }
        }
    }
}
