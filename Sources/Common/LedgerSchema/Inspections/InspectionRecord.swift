import Foundation
import Ledger
package import Localization
package import Primitives
package import Wire

/// A random inspection, with its status at the time of the query.
package struct InspectionRecord: Sendable {
    package let entry: LogIndex
    package let value: ProtoInspectionValue
    package let status: ProtoInspectionStatus
    /// Whether its inspector is banned or suspended, so that it does not count.
    package private(set) var isVoid: Bool = false

    package init(entry: LogIndex, value: ProtoInspectionValue, at time: Timestamp) {
        self.entry = entry
        self.value = value
        let isOverdue: Bool = time.rawValue > value.drawn + LedgerLimits.inspectionSeconds
        status = value.revealed > 0 ? .published : isOverdue ? .abandoned : .open
    }

    /// Nil until it is published.
    package var bound: InspectionBound? {
        status == .published
            ? InspectionBound(
                value.sample, value.findings, of: value.plan, otherDraws: value.otherDraws) : nil
    }

    /// The number of draws by the outcome of their device's visit; unspecified without one.
    package var drawsByOutcome: [ProtoVisitOutcome: Int] {
        let outcomes: [UInt64: ProtoVisitOutcome] = Dictionary(
            value.findings.map { ($0.device, $0.outcome) }, uniquingKeysWith: { $1 })
        return value.sample.devices.reduce(into: [:]) {
            $0[outcomes[$1.device] ?? .unspecified, default: 0] += Int($1.draws)
        }
    }
}

extension InspectionRecord: NumberedItem {
    package static let fields: Fields<InspectionRecord> = Fields("Inspection") {
        Field("entry", "Inspection", .entry) { $0.entry.rawValue }
        Field("status", "Status", .choice) { $0.status }
        Field("inspector", "Inspector", .account) { $0.value.inspector }
        Field("document", "Case", .entry) { $0.value.document }
        Field("drawn", "Drawn", .time) { $0.value.drawn }
        Field("block", "Block", .block) { $0.value.height }
        Field("deadline", "Deadline", .time) { $0.value.deadline }
        Field("published", "Published", .timeOrNone) { $0.value.revealed }
        Field("plan", "Plan", .optional(.record(InspectionActions.plan))) {
            $0.value.hasPlan ? $0.value.plan : nil
        }
        Field("seed", "Seed", .hashOrNone) { $0.value.seed }
        Field("frameWattHours", "Energy", .wattHoursOrNone) { $0.value.sample.frameWattHours }
        Field("estimatePpm", "Overstated, estimate", .optional(.number), scale: .partsPerMillion) {
            $0.bound?.estimate
        }
        Field(
            "atMostPpm", "Overstated, at most", .optional(.number), about: "At 95 % confidence.",
            scale: .partsPerMillion
        ) { $0.bound?.atMost }
        Field("otherDraws", "Other draws", .laterNumber, about: "They share the 5 % of risk.") {
            $0.value.otherDraws
        }
        Field("void", "Does not count", Kind.flag.later { !$0 }) { $0.isVoid }
    }

    /// What a list leaves out, since it may name a thousand devices.
    package static let visitFields: Fields<InspectionRecord> = Fields("InspectionVisits") {
        Field("sample", "Sample", .optional(.record(InspectionActions.sample))) {
            $0.value.hasSample ? $0.value.sample : nil
        }
        Field("findings", "Findings", .list(.record(InspectionActions.finding))) {
            $0.value.findings
        }
    }

    package static let list: ListDescription<InspectionRecord> = ListDescription(
        "inspections", Phrase("Inspections"), verb: "inspection list",
        count: { Phrase("{count} inspection", plural: "{count} inspections", count: $0) },
        filters: [
            Filter(.inspector, "inspector", "Inspector", .account) { [.number($0.value.inspector)] }
        ])

    package static let numbers: ItemNumbers = .leaves(.inspection)
    package var position: UInt64 { entry.rawValue }

    package static func read(_ number: UInt64, from records: some RecordReader) throws
        -> InspectionRecord?
    {
        let entry: LogIndex = LogIndex(number)
        return try records.message(ProtoInspectionValue.self, for: .inspection(entry)).map {
            var record: InspectionRecord = .init(entry: entry, value: $0, at: records.time)
            record.isVoid =
                try records.state.standing(ofReviewer: AccountID($0.inspector)) != .active
            return record
        }
    }
}

/// Each inspector's latest published inspection for each part of some energy.
package struct InspectionCoverage: Sendable {
    /// The energy for which one inspection is its inspector's latest.
    package struct Part: Sendable {
        package let inspection: InspectionRecord
        package var wattHours: UInt64 = 0
        /// The part that a newer inspection, by another inspector, covers too.
        package var sharedWattHours: UInt64 = 0

        package init(_ inspection: InspectionRecord) { self.inspection = inspection }
    }

    /// The ranges of one request.
    package static let rangeLimit: Int = 100

    /// Newest first.
    package var parts: [Part] = []

    package init() {}

    package static let fields: Fields<InspectionCoverage> = Fields("InspectionCoverage") {
        Field("parts", "Inspections", .list(.record(part))) { $0.parts }
    }

    private static let part: Fields<Part> = Fields("InspectedEnergy") {
        Field("inspection", "Inspection", .record(InspectionRecord.fields)) { $0.inspection }
        Field("wattHours", "Energy", .wattHours) { $0.wattHours }
        Field("sharedWattHours", "Also in a newer one", Kind.wattHours.later) { $0.sharedWattHours }
    }
}

extension ProtoInspectionStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .open: Phrase("Visits under way")
        case .published: Phrase("Published")
        case .abandoned: Phrase("Abandoned")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }

    package var tone: Choice.Tone { self == .published ? .good : self == .open ? .waiting : .bad }
}

extension ProtoInspectionPlan {
    /// The energy that it covers, as a heading.
    package var phrase: Phrase {
        let first: CivilDay = CivilDay(Timestamp(start))
        let last: CivilDay = CivilDay(Timestamp(max(end, 1) - 1))
        if producer > 0 {
            return Phrase(
                "Energy that {producer} generated from {first} to {last}",
                ["producer": AccountID(producer).description, "first": first, "last": last])
        }
        return ranges.isEmpty
            ? Phrase("All energy from {first} to {last}", ["first": first, "last": last])
            : Phrase(
                "Energy of selected certificates, from {first} to {last}",
                ["first": first, "last": last])
    }
}
