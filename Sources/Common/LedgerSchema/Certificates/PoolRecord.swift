import Ledger
import Localization
package import Primitives
package import Wire

/// A project and its series.
package struct PoolRecord: Sendable {
    package let id: PoolID
    package let value: ProtoProjectValue
    /// Ascending by vintage.
    package let series: [SeriesRecord]

    package init(id: PoolID, value: ProtoProjectValue, series: [SeriesRecord]) {
        self.id = id
        self.value = value
        self.series = series
    }

    /// The key by which all spellings of a facility's name are found.
    package static func hash(ofFacility name: String) -> Digest {
        Digest.sha256(Array(RegistryName.normalized(name).utf8))
    }
}

/// Totals of one series.
package struct SeriesRecord: Sendable {
    package let id: SeriesID
    package let value: ProtoSeriesValue
    package var faults = FaultTotals()

    package init(id: SeriesID, value: ProtoSeriesValue) {
        self.id = id
        self.value = value
    }

    /// Wh that have not completed a D-REC yet.
    package var openWattHours: UInt64 { value.issuedWattHours % WattHours.perDREC }

    /// All of its D-RECs; nil before the first is complete.
    package var minted: DRECRange? {
        DRECRange(
            series: id, first: DRECSerial(1),
            last: DRECSerial(value.issuedWattHours / WattHours.perDREC))
    }

    package var energy: EnergyTotals {
        EnergyTotals(issuedWattHours: value.issuedWattHours, byStatus: value, faults: faults)
    }

    /// The ledger's own books: kWh by the status of lots, and whether they add up to the energy
    /// that was issued.
    package var conservation:
        (terms: [(name: String, label: String, kilowattHours: UInt64)], holds: Bool)
    {
        let terms = ProtoLotStatus.counted.map {
            (
                name: $0 == .registryLocked ? "locked" : $0.name, label: $0.label,
                kilowattHours: value[$0]
            )
        }
        let sum = (value.unspent &+ value.spent) &* WattHours.perDREC &+ openWattHours
        return (terms, sum == value.issuedWattHours)
    }
}

extension PoolRecord: NumberedItem {
    package static let fields = Fields<PoolRecord>("Project") {
        Field("id", "Pool", .project) { $0.id.rawValue }
        Field("owner", "Owner", .account) { $0.value.owner }
        Field("country", "Country", .country) { $0.value.country }
        Field("kind", "Kind", .choice) { $0.value.kind }
        Field("entry", "Created by", .entry) { $0.value.entry }
        Field(
            "programme", "Programme", .numberOrNone,
            about: "Of a facility; null for others."
        ) { $0.value.programme }
        Field("region", "Region", .textOrNone, about: "ISO 3166-2.") { $0.value.region }
        Field("facility", "Facility at the registry", .textOrNone) { $0.value.facility }
        Field("series", "Series", .list(.record(SeriesRecord.fields))) { $0.series }
        Field("grade", "Grade", .choice) { $0.value.effectiveGrade }
    }

    package static let list = ListDescription<PoolRecord>(
        "projects", Phrase("Pools"), verb: "pool list",
        count: { Phrase("{count} pool", plural: "{count} pools", count: $0) },
        filters: [
            Filter(.projectCountry, "country", "Country", .country) {
                [.country($0.value.country)]
            },
            Filter(
                .projectVintage, "vintage", "Year generated", .year,
                about: "Only projects with a series of this year of generation."
            ) {
                $0.series.map { .number(UInt64($0.id.vintage)) }
            },
            Filter(.projectKind, "kind", "Kind", .choice(ProtoProjectKind.self)) {
                [.choice($0.value.kind)]
            },
            Filter(.projectOwner, "owner", "Owner", .account) { [.number($0.value.owner)] },
        ]
    )

    package static let numbers = ItemNumbers.projects
    package var position: UInt64 { id.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> PoolRecord? {
        try records.project(PoolID(number))
    }
}

extension SeriesRecord: Described {
    package static let fields = Fields<SeriesRecord>("Series") {
        Field("id", "Series", .series) { $0.id }
        Field("vintage", "Vintage", .small) { $0.id.vintage }
        Field("owner", "Owner", .account) { $0.value.owner }
        Field("issuedWattHours", "Issued", .wattHours) { $0.value.issuedWattHours }
        statuses.of { (series: Self) in series.value }
        Field("openWattHours", "Open", .wattHours) { $0.openWattHours }
        EnergyTotals.fields.of { (series: Self) in series.energy }
        Field("holeWattHours", "In holes that evidence can fill", .wattHours) {
            $0.value.frozenWattHours
        }
    }

    /// A field for the kWh in each status.
    package static let statuses = Fields<ProtoSeriesValue> {
        ProtoLotStatus.counted.map { status in
            Field<ProtoSeriesValue>("\(status)KilowattHours", phrase: status.phrase, .kilowattHours)
            {
                $0[status]
            }
        }
    }
}
