import Ledger
import Localization
package import Primitives
package import Wire

/// A recall of false D-RECs, with its status at the time of the query.
package struct RecallRecord: Sendable {
    package let entry: LogIndex
    package let value: ProtoRecallValue
    package let status: ProtoRecallStatus

    package init(entry: LogIndex, value: ProtoRecallValue, at time: Timestamp) {
        self.entry = entry
        self.value = value
        status = value.status(at: time.rawValue)
    }

    package var owed: UInt64 { status.isInForce ? value.owed : 0 }
    package var ranges: [DRECRange] { value.terms.ranges.compactMap { DRECRange($0) } }

    /// The last second for its next step; nil once it has ended.
    package var deadline: Timestamp? {
        status == .open || status.isContestable ? Timestamp(value.deadline) : nil
    }
}

extension RecallRecord: NumberedItem {
    package static let fields: Fields<RecallRecord> = Fields("RecallSummary") {
        Field("entry", "Recall", .entry) { $0.entry.rawValue }
        Field("status", "Status", .choice) { $0.status }
        Field("producer", "Producer", .account) { $0.value.terms.producer }
        Field("document", "Case", .entry) { $0.value.terms.document }
        Field("devices", "Devices", .list(.deviceRange)) { $0.value.terms.devices }
        Field("start", "From", .timeOrNone) { $0.value.terms.start }
        Field("end", "Until", .timeOrNone) { $0.value.terms.end }
        Field("ranges", "D-RECs", .list(.drecs)) { $0.value.terms.ranges }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.value.terms.ranges.kilowattHours }
        Field("opener", "Opened by", .account) { $0.value.opener }
        Field("opened", "Opened", .time) { $0.value.opened }
        Field("confirmer", "Confirmed by", .accountOrNone) { $0.value.confirmer }
        Field("complete", "Wholly marked", .flag) { $0.value.isWhollyMarked }
        Field("appellant", "Appealed by", .accountOrNone) { $0.value.appellant }
        Field("deadline", "Deadline", .timeOrNone, about: "To confirm, appeal or decide.") {
            $0.deadline?.rawValue ?? 0
        }
        Field("owedKilowattHours", "Owed", .kilowattHours) { $0.owed }
        Field("replacedKilowattHours", "Replaced", .kilowattHours) { $0.value.replaced }
    }

    package static let list: ListDescription<RecallRecord> = ListDescription(
        "recalls", Phrase("Recalls"), verb: "recall list",
        count: { Phrase("{count} recall", plural: "{count} recalls", count: $0) },
        filters: [
            Filter(.recallProducer, "producer", "Producer", .account) {
                [.number($0.value.terms.producer)]
            }
        ])

    package static let numbers: ItemNumbers = .leaves(.recall)
    package var position: UInt64 { entry.rawValue }

    package static func read(_ number: UInt64, from records: some RecordReader) throws
        -> RecallRecord?
    {
        let entry: LogIndex = LogIndex(number)
        return try records.message(ProtoRecallValue.self, for: .recall(entry)).map {
            RecallRecord(entry: entry, value: $0, at: records.time)
        }
    }
}
