import Client
import Foundation
import GRDB
import Intake
import PortalCore
import Primitives

/// One device's payments in the portal's file, and the paid time that was dealt with.
struct PaymentBook {
    var history: PaymentHistory = .init()
    /// By uploads and for them. It is not recorded again if the owner withdraws it.
    var handled: RangeSet<Timestamp> = .init()
    private var handledByInbox: RangeSet<Timestamp> = .init()

    /// For a child process, which opens the portal's file only if its upload has payments.
    static func reader(in folder: String, clock: WallClock) -> PaymentImport.Earlier {
        { devices in
            try await PortalStore(path: folder + "/portal.sqlite", clock: clock).queue.read {
                try load(devices, $0).mapValues(\.history)
            }
        }
    }

    static func load(_ devices: [DeviceID], _ db: Database) throws -> [DeviceID: PaymentBook] {
        let numbers: SQL =
            "(SELECT value FROM json_each(\("\(devices.map(\.rawValue))" as String)))"
        var books: [DeviceID: PaymentBook] = [:]
        for row in try db.cached(
            "SELECT device, payments, handled, unpaid FROM payer WHERE device IN \(numbers)")
        {
            var book: PaymentBook = .init()
            book.history.sent = unpack(row[1], width: 4) {
                .init(
                    id: $0[$1], paid: Timestamp($0[$1 + 1]), days: Int(clamping: $0[$1 + 2]),
                    sender: AccountID($0[$1 + 3]))
            }
            book.handled = unpackTime(row[2])
            book.history.unpaid = unpackTime(row[3])
            books[DeviceID(row[0] as UInt64)] = book
        }
        let linked: SQL = "deviceNumber IN \(numbers) AND stage = 'linked'"
        for row in try db.cached(
            """
            SELECT deviceNumber, paid, iif(isReverted, 0, coalesce(days, usualDays)), idHash
            FROM site JOIN payment ON site = site.id
            JOIN connection ON connection = connection.id
            WHERE \(linked) AND paid >= json_extract(inbox, '$.firstPayment')
            """)
        {
            books[DeviceID(row[0] as UInt64), default: .init()].history.inbox.append(
                .init(id: row[3], paid: Timestamp(row[1] as UInt64), days: row[2]))
        }
        for row in try db.cached(
            """
            SELECT deviceNumber, start, finish FROM site JOIN paid_time ON site = id
            WHERE \(linked)
            """)
        {
            books[DeviceID(row[0] as UInt64), default: .init()].handledByInbox.insert(
                contentsOf: Timestamp(row[1] as UInt64)..<Timestamp(row[2] as UInt64))
        }
        return books
    }

    func time(addsUp: Bool, at now: Timestamp) -> PaidTime {
        PaidTime(history.days, addsUp: addsUp, handled: handled.union(handledByInbox), now: now)
    }

    /// - Parameter retry: the time for periods that are over and not handled.
    func row(for device: DeviceWindow.Device, addsUp: Bool, at now: Timestamp, retry: Timestamp)
        -> StatementArguments
    {
        let time: PaidTime = time(addsUp: addsUp, at: now)
        let payments: Data = Self.pack(
            history.sent.flatMap { [$0.id, $0.paid.rawValue, UInt64($0.days), $0.sender.rawValue] })
        return [
            device.number, device.ownerNumber, device.nameHash, payments, Self.pack(time: handled),
            Self.pack(time: history.unpaid), (time.new.isEmpty ? time.due : retry)?.rawValue,
        ]
    }

    static func save(_ rows: [StatementArguments], _ db: Database) throws {
        let statement: Statement = try db.cachedStatement(
            sql: "INSERT OR REPLACE INTO payer VALUES (?, ?, ?, ?, ?, ?, ?)")
        for row in rows {
            statement.setUncheckedArguments(row)
            try statement.execute()
        }
    }

    private static func pack(time: RangeSet<Timestamp>) -> Data {
        pack(time.ranges.flatMap { [$0.lowerBound.rawValue, $0.upperBound.rawValue] })
    }

    private static func unpackTime(_ bytes: Data) -> RangeSet<Timestamp> {
        RangeSet(unpack(bytes, width: 2) { Timestamp($0[$1])..<Timestamp($0[$1 + 1]) })
    }

    private static func pack(_ numbers: [UInt64]) -> Data {
        numbers.map(\.littleEndian).withUnsafeBytes { Data($0) }
    }

    private static func unpack<Item>(
        _ bytes: Data, width: Int, _ item: ([UInt64], _ first: Int) -> Item
    ) -> [Item] {
        let numbers: [UInt64] = bytes.withUnsafeBytes { raw in
            (0..<raw.count / 8).map {
                UInt64(littleEndian: raw.loadUnaligned(fromByteOffset: 8 * $0, as: UInt64.self))
            }
        }
        return (0..<numbers.count / width).map { item(numbers, width * $0) }
    }
}
