import Ledger
import Localization
package import Primitives
package import Wire

/// A public statement that D-RECs were taken out of use.
package struct RetirementRecord: Sendable {
    package let entry: LogIndex
    /// Nil where the node does not hold the entry itself.
    package let transaction: Digest?
    package let value: ProtoRetirementValue
    /// The registry's id of the retirement, if the registry retired them and not their holder.
    package var registryID: String?
    /// The facts that the state adds to the retirement.
    package var findings: [DRECRange: [Standing.Fact]] = [:]

    package init(entry: LogIndex, transaction: Digest?, value: ProtoRetirementValue) {
        self.entry = entry
        self.transaction = transaction
        self.value = value
    }

    /// kWh retired.
    package var count: UInt64 { value.ranges.kilowattHours }

    package var parts: [Standing.Part] {
        let verdict: Standing.Verdict = value.reason == .correction ? .withdrawn : .retired
        return value.ranges.compactMap { DRECRange($0) }.flatMap { range in
            let facts: [Standing.Fact] = [.verdict(.retired, range), .verdict(verdict, range)]
            return Standing(of: range, facts: facts + (findings[range] ?? [])).parts
        }
    }
}

extension RetirementRecord: NumberedItem {
    package static let fields = Fields<RetirementRecord>("Retirement") {
        Field("entry", "Entry", .entry) { $0.entry.rawValue }
        Field("transaction", "Transaction", .optional(.transaction)) { $0.transaction }
        Field("account", "Written off by", .account) { $0.value.account }
        Field("ranges", "D-RECs", .list(.drecs)) { $0.value.ranges }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.count }
        Field("reason", "Reason", .choice) { $0.value.reason }
        Field("time", "Time", .time) { $0.value.time }
        Field("registryRetirement", "Registry’s retirement", .optional(.text)) { $0.registryID }
        Standing.fields.of { (record: Self) in record.parts }
    }

    package static let list = ListDescription<RetirementRecord>(
        "retirements", Phrase("Write-offs"), verb: "written-off list",
        count: { Phrase("{count} write-off", plural: "{count} write-offs", count: $0) },
        filters: [
            Filter(
                .retirementReason, "reason", "Reason", .choice(ProtoRetirementReason.self),
                about: "Why it was retired."
            ) {
                [.choice($0.value.reason)]
            },
            Filter(.retirementVintage, "vintage", "Year generated", .year) {
                $0.value.ranges.map { .number(UInt64($0.vintage)) }
            },
            Filter(.retirementYear, "year", "Year written off", .year) { [.year($0.value.time)] },
            Filter(.retirementAccount, "account", "Written off by", .account) {
                [.number($0.value.account)]
            },
        ]
    )

    package static let numbers = ItemNumbers.leaves(.retirement)
    package var position: UInt64 { entry.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> RetirementRecord? {
        let entry = LogIndex(number)
        let own = try records.message(ProtoRetirementValue.self, for: .retirement(entry)).map {
            RetirementRecord(
                entry: entry, transaction: try records.transactionID(at: entry), value: $0)
        }
        guard var record = try own ?? records.registryRetirement(at: entry) else { return nil }
        let holder = AccountID(record.value.account)
        for range in record.value.ranges.compactMap({ DRECRange($0) }) {
            record.findings[range] = try records.findings(
                about: LotRecord(range: range, owner: holder, status: .retired, entry: entry))
        }
        return record
    }
}
