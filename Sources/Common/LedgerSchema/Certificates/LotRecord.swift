import Ledger
import Localization
package import Primitives
package import Wire

/// A run of D-RECs with one owner and one status.
package struct LotRecord: Sendable {
    package let range: DRECRange
    package let owner: AccountID
    package let status: ProtoLotStatus
    /// The entry by which the owner got the lot; for a spent one the entry that spent it.
    package let entry: LogIndex
    /// The facts that the rest of the state adds to its status, such as frozen energy.
    package var findings: [Standing.Fact] = []
    /// Only the holding of a range has them.
    package var refills: [RefillRecord] = []
    /// Of its pool; nil until it is looked up.
    package var grade: ProtoGrade?
    /// The recall that marked it. The findings say whether the mark counts.
    package var recall: LogIndex?
    package var replacedBy: LogIndex?

    package init(range: DRECRange, owner: AccountID, status: ProtoLotStatus, entry: LogIndex) {
        self.range = range
        self.owner = owner
        self.status = status
        self.entry = entry
    }

    package var facts: [Standing.Fact] {
        switch status {
        case .listed: [.verdict(.offered, range)] + findings
        case .redeemed: [.verdict(.redeemed, range)] + findings
        case .retired: [.verdict(.retired, range)] + findings
        case .active, .registryLocked, .unspecified, .UNRECOGNIZED: findings
        }
    }

    package var standing: Standing { Standing(of: range, facts: facts) }
}

extension Standing {
    /// The standing of a range that these lots hold.
    package init(of range: DRECRange, in lots: [LotRecord]) {
        self.init(of: range, facts: lots.flatMap(\.facts))
    }
}

/// Where a list of lots goes on: behind a serial, at which a lot may or may not begin.
package struct LotPosition: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let series: SeriesID
    package let serial: DRECSerial

    package init(series: SeriesID, serial: DRECSerial) {
        self.series = series
        self.serial = serial
    }

    /// Behind the beginning of a lot.
    package init(_ range: DRECRange) {
        self.init(series: range.series, serial: range.first)
    }

    /// Reads `101-2021-42`; nil for anything else.
    package init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 3, let project = UInt64(decimal: parts[0]),
            let vintage = UInt64(decimal: parts[1]).flatMap({ UInt32(exactly: $0) }),
            let serial = UInt64(decimal: parts[2]), serial <= DRECRange.maximumSerial
        else { return nil }
        self.init(
            series: SeriesID(project: PoolID(project), vintage: vintage),
            serial: DRECSerial(serial))
    }

    package var description: String { "\(series)-\(serial.rawValue)" }

    package static func < (left: LotPosition, right: LotPosition) -> Bool {
        (left.series, left.serial) < (right.series, right.serial)
    }
}

extension LotRecord: Listed {
    package static let fields = Fields<LotRecord>("Lot") {
        Field("range", "D-RECs", .drecs) { ProtoRange($0.range) }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.range.count }
        Field("owner", "Owner", .account) { $0.owner.rawValue }
        Field("status", "Status", .choice) { $0.status }
        Field("entry", "Ledger entry", .entry) { $0.entry.rawValue }
        Field("standing", "Standing", .verdict) { $0.standing.worst }
        // Lists have many lots, and for most of them one word says everything.
        Field("standingParts", "Parts", .list(.record(Standing.Part.fields))) {
            $0.findings.isEmpty ? [] : $0.standing.parts
        }
        Field("grade", "Grade", .later(.choice)) { $0.grade }
        Field("recall", "Recall", .later(.entry)) { $0.recall?.rawValue }
        Field("replacedBy", "Replaced by", .later(.entry)) { $0.replacedBy?.rawValue }
    }

    package static let list = ListDescription<LotRecord>(
        "lots", Phrase("Certificates"), verb: "lot list",
        count: { Phrase("{count} lot", plural: "{count} lots", count: $0) },
        note: Phrase(
            """
            Each certificate is 1 kWh. Consecutive certificates that one owner received together \
            form a lot.
            """),
        filters: [
            Filter(.lotStatus, "status", "Status", .choice(ProtoLotStatus.self)) {
                [.choice($0.status)]
            },
            Filter(.lotSeries, "series", "Series", .series) { [.series($0.range.series)] },
            Filter(.lotVintage, "vintage", "Year generated", .year) {
                [.number(UInt64($0.range.series.vintage))]
            },
            // What a lot's energy is from is no part of the record: the store knows.
            Filter(.lotCountry, "country", "Country", .country, nil),
            Filter(
                .lotDeviceKind, "deviceKind", "Device type", .choice(ProtoDeviceKind.self),
                about: "Some of the lot's energy is from a device of this kind at the time.",
                nil),
            Filter(
                .lotOffTaker, "offTaker", "Off-taker", .choice(ProtoOffTaker.self),
                about: """
                    Some of the lot's energy is from a device that had this off-taker at the time.
                    """,
                nil),
            Filter(.lotOwner, "owner", "Owner", .account) { [.number($0.owner.rawValue)] },
        ]
    )

    package var position: LotPosition { LotPosition(range) }

    package static func page(
        _ query: ListQuery<LotRecord>, behind position: LotPosition?, limit: Int,
        from records: some RecordReader
    ) throws -> ListPage<LotRecord, LotPosition> {
        try records.lots(query, behind: position, limit: limit)
    }
}

/// Lists in the order of the axes.
extension Listed where Position == LotPosition {
    package static var isDescending: Bool { false }

    package static func position(_ text: String) -> LotPosition? { LotPosition(text) }

    package static func text(of position: LotPosition) -> String { position.description }

    package static func count(
        _ query: ListQuery<Self>, upTo limit: Int, in records: some RecordReader
    ) throws -> ListCount {
        ListCount(of: try page(query, behind: nil, limit: limit, from: records))
    }
}
