import Client
import Foundation
import GRDB
import Intake
import Ledger
import Localization
package import PortalCore
package import Primitives

/// Records the payments of files and tokens when their days are over. Only time without a reading
/// is recorded, so repeating it after a kill or a restore changes nothing.
package struct RecordPayments: Routine {
    private static let batchSize: Int = LedgerLimits.readsPerTransaction

    // One key may sign for many owners, and each transaction needs the next nonce.
    package let schedule: Schedule = .init(
        "portal", step: "kept payments", every: .seconds(2), atOnce: 1,
        timeLimit: .seconds(6 * 3_600))
    private let jobs: JobService

    private var context: PortalContext { jobs.context }

    package init(_ jobs: JobService) { self.jobs = jobs }

    static func place(_ owner: AccountID) -> Seal.Place {
        Seal.Place(table: "payment_sender", id: "\(owner)")
    }

    package func due(at now: Timestamp) async throws -> [AccountID] {
        try await context.store.read(
            """
            SELECT owner FROM payment_sender AS sender WHERE retry <= \(now.rawValue)
            AND EXISTS (SELECT 1 FROM payer WHERE owner = sender.owner AND due <= \(now.rawValue))
            """
        ) { $0.account("owner") }
    }

    package func run(_ owner: AccountID, at now: Timestamp) async throws {
        let senders: [(account: AccountID, seed: [UInt8])] = try await context.store.read(
            "SELECT * FROM payment_sender WHERE owner = \(owner)"
        ) { ($0.account("account"), $0.bytes("seed")) }
        guard let sender = senders.first else { return }
        // An upload may be about to record the same days.
        try await jobs.exclusively(for: sender.account, job: nil) {
            try await recordAll(of: owner, from: sender, at: now)
        }
    }

    private func recordAll(
        of owner: AccountID, from sender: (account: AccountID, seed: [UInt8]), at now: Timestamp
    ) async throws {
        var problem: Phrase?
        var retry: UInt64 = 0
        do {
            guard let key = try await context.keys.open(sender.seed, at: Self.place(owner)) else {
                throw ClientFailure.refused(Phrase("The key of this job is no longer available."))
            }
            // Its keys stay on the ledger for a while, so the ledger would not refuse them.
            if try await context.store.isOfExpiredToken(key.publicKey, at: now) {
                throw ClientFailure.refused(FailureReason(.keyRemoved))
            }
            while case let devices = try await dueDevices(of: owner, at: now), !devices.isEmpty {
                if let refusal = try await record(devices, of: owner, key, at: now) {
                    problem = refusal
                }
            }
        } catch ClientFailure.refused(let reason) {
            let hasNoAccess: Bool = [.notAuthorised, .keyRemoved].contains(reason.code)
            problem =
                hasNoAccess
                ? Phrase(
                    """
                    Their sender has lost its access to {account}. They wait until the next \
                    payment is sent for it.
                    """, ["account": owner.description])
                : reason.phrase
            retry = now.rawValue + Timestamp.secondsPerDay
        }
        guard let problem else { return }
        let week: UInt64 = now.rawValue / (7 * Timestamp.secondsPerDay)
        try await context.store.write(
            """
            UPDATE payment_sender SET retry = \(retry)
            WHERE owner = \(owner) AND seed = \(Data(sender.seed))
            """,
            notifying: Set([owner, sender.account]).map {
                Notice(
                    kind: .paymentsRefused, account: $0, source: "payments \(owner) \(week)",
                    time: now, name: problem)
            })
    }

    private func dueDevices(of owner: AccountID, at now: Timestamp) async throws -> [DeviceWindow
        .Device]
    {
        try await context.store.read(
            """
            SELECT device, name_hash FROM payer
            WHERE owner = \(owner) AND due <= \(now.rawValue) LIMIT \(Self.batchSize)
            """
        ) { row in
            Digest(hex: row[1] as String).map {
                .init(DeviceID(row[0] as UInt64), owner: owner, nameHash: $0)
            }
        }
    }

    /// - Returns: the reason for one of the refused periods, which are tried again a day later.
    private func record(
        _ devices: [DeviceWindow.Device], of owner: AccountID, _ key: SigningKey, at now: Timestamp
    ) async throws -> Phrase? {
        let addsUp: Bool = try await !context.client.addingCredit(among: [owner]).isEmpty
        let books: [DeviceID: PaymentBook] = try await context.store.queue.read {
            try PaymentBook.load(devices.map(\.id), $0)
        }
        let new: [DeviceID: [Range<Timestamp>]] = books.mapValues {
            $0.time(addsUp: addsUp, at: now).new
        }
        var done: [DeviceID: RangeSet<Timestamp>] = new.mapValues { RangeSet($0) }
        // Paid time stays open while its reading awaits a withdrawal.
        for row in try await unpaidReadings(of: devices, books) {
            done[row.device]?.remove(contentsOf: row.start..<row.end)
        }
        let periods: [DeviceWindow] = devices.flatMap { device in
            new[device.id, default: []].map {
                DeviceWindow(device, start: $0.lowerBound, end: $0.upperBound, wattHours: 0)
            }
        }
        let refused: [DeviceWindow: ImportProblem] = try await context.client.recordOpenParts(
            of: periods
        ) { try await submit($0, of: owner, key) }
        var problem: Phrase?
        for (window, refusal) in refused {
            done[window.device.id]?.remove(contentsOf: window.start..<window.end)
            problem = Phrase(sentences: [
                Phrase("Refused: {devices}.", ["devices": "\(window.device.id)"]), refusal.phrase,
            ])
        }
        try await save(done, of: devices, planned: new, addsUp: addsUp, at: now)
        return problem
    }

    /// - Returns: the refused windows.
    private func submit(_ windows: [DeviceWindow], of owner: AccountID, _ key: SigningKey)
        async throws -> [DeviceWindow: ImportProblem]
    {
        var refused: [DeviceWindow: ImportProblem] = [:]
        for batch in windows.batched(upTo: Self.batchSize) {
            let result: WindowImport = try await .init(
                batch, replaces: false, isDerived: true,
                Signer(client: context.client, account: owner, keys: [key], path: ""))
            try await context.issueOnRelease(
                result.entriesUnderReview.sorted(), of: owner, with: key)
            refused.merge(result.refused) { $1 }
        }
        return refused
    }

    private func unpaidReadings(of devices: [DeviceWindow.Device], _ books: [DeviceID: PaymentBook])
        async throws -> [ReadRow]
    {
        let unpaid: [DeviceWindow] = devices.flatMap { device in
            books[device.id, default: .init()].history.unpaid.ranges.map {
                DeviceWindow(device, start: $0.lowerBound, end: $0.upperBound, wattHours: 0)
            }
        }
        return try await context.client.readings(overlapping: unpaid).joined().map(\.row)
    }

    /// Reads the books again, since an upload may have added to them.
    private func save(
        _ done: [DeviceID: RangeSet<Timestamp>], of devices: [DeviceWindow.Device],
        planned: [DeviceID: [Range<Timestamp>]], addsUp: Bool, at now: Timestamp
    ) async throws {
        try await context.store.queue.write { db in
            let books: [DeviceID: PaymentBook] = try PaymentBook.load(devices.map(\.id), db)
            var rows: [StatementArguments] = []
            for device in devices {
                guard var book = books[device.id], let time = done[device.id] else { continue }
                book.handled.formUnion(time)
                let pause: UInt64 =
                    time == RangeSet(planned[device.id, default: []]) ? 1 : Timestamp.secondsPerDay
                rows.append(
                    book.row(
                        for: device, addsUp: addsUp, at: now, retry: Timestamp(now.rawValue + pause)
                    ))
            }
            try PaymentBook.save(rows, db)
        }
    }
}
