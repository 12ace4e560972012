import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Withdraws readings by device and day, so that nobody needs their entries and rows.
extension FleetSteps {
    /// Each entry takes a step.
    func withdrawReadings(_ input: inout RequestReader) async throws -> Summary {
        // Readings that arrive between two rounds were not confirmed.
        let end: LogIndex = plan.earlier.first?.index ?? LogIndex(.max)
        let readings: [RecordedReads.Read] = try await readingsToWithdraw(&input).filter {
            $0.entry < end
        }
        plan.consequences = Self.consequences(ofWithdrawing: readings)
        var candidates: [Plan.Candidate] = []
        let entries: [LogIndex: [RecordedReads.Read]] = Dictionary(grouping: readings, by: \.entry)
        var rowCount: Int = 0
        // The latest first, since a counter goes back one reading at a time.
        for (entry, rows) in entries.sorted(by: { $0.key > $1.key }) {
            // No round takes more, so the other entries need not be read.
            guard candidates.count < LedgerLimits.groupSteps, rowCount < Self.rowsPerRound else {
                plan.isLast = false
                break
            }
            let withdrawal: ReadWithdrawal = try await .init(placedFor: entry, client)
            let action: ProtoWithdrawReads = withdrawal.action(
                forRows: rows.map { Int($0.place) }.sorted())
            candidates.append(.init(.withdrawReads(action), reads: withdrawal.recorded))
            rowCount += withdrawal.recorded.count
        }
        try await plan.add(asManyAsFit: candidates)
        try await requireConfirmation(&input)
        return Summary { receipts in
            let events: [V1.ReadsWithdrawn] = receipts.flatMap {
                $0.events.all(V1.ReadsWithdrawn.self)
            }
            let count: Int = events.reduce(0) { $0 + $1.count }
            let lost: UInt64 = events.reduce(0) { $0 + $1.lostWattHours }
            return Phrase(
                "Withdrawn readings: {part} of {total}. Other readings lost {energy} kWh.",
                ["part": count, "total": count, "energy": PhraseValue.number(lost.thousandth)])
        }
    }

    private static let rowsPerRound: Int = 10 * LedgerLimits.readsPerTransaction

    /// - Returns: in the first round, at least one.
    private func readingsToWithdraw(_ input: inout RequestReader) async throws -> [RecordedReads
        .Read]
    {
        input.require(.devices, .from, .until)
        let start: Timestamp? = input.day(.from)
        let end: Timestamp? = input.day(.until)
        guard let devices = input.devices(), let start, let end else { throw input.invalid }
        if end <= start {
            input.invalid.problems[.until] = Phrase("It must be after the first day.")
        }
        try input.invalid.check()
        try await business.requireOwn(devices)
        let periods: [DevicePeriod] = try await client.devices(devices.devices).values.compactMap {
            device in
            device.details.map {
                DevicePeriod(
                    device.id, from: Timestamp($0.solarStart(of: start.rawValue)),
                    to: Timestamp($0.solarStart(of: end.rawValue)))
            }
        }
        var found: [RecordedReads.Read] = []
        for batch in periods.batched(upTo: 100) {
            for (period, readings) in zip(batch, try await client.resolve(batch)) {
                found += readings.filter {
                    (period.start..<period.end).contains(
                        Timestamp(($0.row.start.rawValue + $0.row.end.rawValue) / 2))
                }
            }
            guard found.count <= LedgerLimits.readsPerTransaction else {
                throw InvalidRequest([.until: Phrase("Withdraw at most 5,000 readings at a time.")])
            }
        }
        guard !found.isEmpty || !isFirstRound else {
            throw InvalidRequest([.from: Phrase("No reading has its middle in these days.")])
        }
        return found
    }

    private static func consequences(ofWithdrawing readings: [RecordedReads.Read]) -> Phrase {
        let rows: [ReadRow] = readings.map(\.row)
        let energy: UInt64 = rows.reduce(0) { $0 + $1.energy.rawValue }
        let scope = Phrase(
            "You withdraw {count} reading with {energy} kWh.",
            plural: "You withdraw {count} readings with {energy} kWh.", count: rows.count,
            ["energy": PhraseValue.number(energy.thousandth)])
        let cost = Phrase(
            """
            Every certificate with any of this energy is withdrawn for good. Each reading can so \
            cost up to 2 kWh of others.
            """)
        return Phrase(sentences: [scope, cost])
    }
}
