import Ledger
import Localization
package import Primitives
package import Wire

/// EACs that were requested from a registry together, and what it answered. The registry's
/// retirement of some of them splits the run.
package struct CertificateRecord: Sendable {
    package let series: SeriesID
    /// The first EAC.
    package let first: UInt64
    /// With the last EAC and the first number of this part of the run.
    package let value: ProtoCertificateValue
    /// The registry's retirement of all of them.
    package let retired: ProtoRegistryRetirementValue?
    /// The facts about their D-RECs.
    package var facts: [Standing.Fact] = []

    package init(
        series: SeriesID, first: UInt64, value: ProtoCertificateValue,
        retired: ProtoRegistryRetirementValue?
    ) {
        self.series = series
        self.first = first
        self.value = value
        self.retired = retired
    }

    package var range: ProtoRange {
        ProtoRange(eacs: series.project.rawValue, series.vintage, first, value.last)
    }

    package var parts: [Standing.Part] {
        DRECRange(range).map { Standing(of: $0, facts: facts).parts } ?? []
    }

    /// The registry's serial numbers of the EACs that a range touches; nil if it touches none of
    /// them, or the registry has not answered.
    package func numbers(within range: DRECRange) -> ClosedRange<UInt64>? {
        let own = first...value.last
        guard value.issued > 0, range.series == series, own.overlaps(range.touchedEACs)
        else { return nil }
        let shared = own.clamped(to: range.touchedEACs)
        return value.number + (shared.lowerBound - first)...value.number
            + (shared.upperBound - first)
    }

    /// Whether the registry gave the run any of these numbers.
    package func hasSome(of numbers: ClosedRange<UInt64>) -> Bool {
        value.issued > 0 && numbers.overlaps(value.number...value.number + (value.last - first))
    }
}

extension CertificateRecord: Listed {
    package static let fields = Fields<CertificateRecord>("Certificate") {
        Field("range", "D-RECs", .drecs) { $0.range }
        Field(
            "eacs", "Registry certificates",
            .code("^EAC[0-9]+-[0-9]+-[0-9]+(\\.\\.[0-9]+)?$", "EAC102-2026-1..4")
        ) {
            $0.eacs
        }
        Field("programme", "Programme", .number) { $0.value.programme }
        Field("issued", "Issued", .timeOrNone, about: "Null while the registry has not answered.") {
            $0.value.issued
        }
        Field("block", "Block of numbers", .textOrNone) { $0.value.block }
        Field("number", "First number", .numberOrNone) { $0.value.number }
        Field("document", "Registry’s document", .hashOrNone) { $0.value.document }
        Field("entry", "By entry", .entry) { $0.value.entry }
        Field("retirement", "Registry’s retirement", .optional(.text)) { $0.retired?.id }
        Standing.fields.of { (record: Self) in record.parts }
    }

    private var eacs: String { series.name(of: first...value.last) }

    package static let list = ListDescription<CertificateRecord>(
        "eacs", Phrase("Registry certificates"), verb: "registry list",
        count: {
            Phrase("{count} registry request", plural: "{count} registry requests", count: $0)
        },
        filters: [
            Filter(.certificateSeries, "series", "Series", .series) { [.series($0.series)] }
        ]
    )

    package var position: LotPosition { LotPosition(series: series, serial: DRECSerial(first)) }

    package static func page(
        _ query: ListQuery<CertificateRecord>, behind position: LotPosition?, limit: Int,
        from records: some RecordReader
    ) throws -> ListPage<CertificateRecord, LotPosition> {
        try records.certificates(query, behind: position, limit: limit)
    }
}

extension ListQuery<CertificateRecord> {
    /// Registry's numbers, of which a run must have at least one.
    package var numbers: ClosedRange<UInt64>? {
        get {
            guard case .number(let first) = self[.certificateFirstNumber],
                case .number(let last) = self[.certificateLastNumber], first <= last
            else { return nil }
            return first...last
        }
        set {
            self[.certificateFirstNumber] = newValue.map { .number($0.lowerBound) }
            self[.certificateLastNumber] = newValue.map { .number($0.upperBound) }
        }
    }
}

/// A programme of an official registry, as it is latest.
package struct ProgrammeRecord: Sendable {
    package let number: UInt64
    package let effective: Timestamp
    package let value: ProtoProgramme
    /// The value of 1 EDM in the programme's currency; nil if the initiative has published none.
    package var rate: ProtoQuote?

    package init(number: UInt64, effective: Timestamp, value: ProtoProgramme) {
        self.number = number
        self.effective = effective
        self.value = value
    }
}

extension ProgrammeRecord: Described {
    package static let fields = Fields<ProgrammeRecord>("Programme") {
        Field("number", "Programme", .number) { $0.number }
        Field("effective", "In force from", .time) { $0.effective.rawValue }
        RouteActions.programme.of { $0.value }
        Field("rate", "Value of 1 EDM", .later(.record(MarketActions.quote))) { $0.rate }
    }
}

/// What stands behind some energy.
package struct VerifiedEnergy: Described {
    /// The most items of each list in one answer.
    package static let limit = 100

    package let isAttested: Bool
    package let verifications: [AttestedSubmission]
    /// Wh that lack standing evidence.
    package let frozenWattHours: UInt64
    package let certificates: [CertificateRecord]
    /// In the order of the axis.
    package let freezes: [FreezeRecord]
    /// The latest first.
    package let cancellations: [CancellationRecord]
    /// Whether there are more freezes or cancellations than the limit.
    package let isTruncated: Bool

    package init(
        isAttested: Bool, verifications: [AttestedSubmission], frozenWattHours: UInt64,
        certificates: [CertificateRecord], freezes: [FreezeRecord] = [],
        cancellations: [CancellationRecord] = []
    ) {
        self.isAttested = isAttested
        self.verifications = verifications
        self.frozenWattHours = frozenWattHours
        self.certificates = certificates
        self.freezes = Array(freezes.prefix(VerifiedEnergy.limit))
        self.cancellations = Array(cancellations.prefix(VerifiedEnergy.limit))
        isTruncated = max(freezes.count, cancellations.count) > VerifiedEnergy.limit
    }

    package static let fields = Fields<VerifiedEnergy>("VerifiedEnergy") {
        Field("attested", "Attested", .flag) { $0.isAttested }
        Field("verifications", "Verified by", .list(.record(AttestedSubmission.fields))) {
            $0.verifications
        }
        Field("frozenWattHours", "Lacks evidence", .wattHours) { $0.frozenWattHours }
        Field("certificates", "Certificates", .list(.record(CertificateRecord.fields))) {
            $0.certificates
        }
        Field("freezes", "Frozen", .list(.record(FreezeRecord.fields))) { $0.freezes }
        Field("cancellations", "Cancelled", .list(.record(CancellationRecord.fields))) {
            $0.cancellations
        }
        Field("truncated", "More freezes or cancellations", .flag) { $0.isTruncated }
    }
}
