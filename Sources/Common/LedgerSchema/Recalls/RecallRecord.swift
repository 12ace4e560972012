package import Ledger
import Localization
package import Primitives
package import Wire

/// A recall of false D-RECs, with its status at the time of the query.
package struct RecallRecord: Sendable {
    package let entry: LogIndex
    package let value: ProtoRecallValue
    package let status: ProtoRecallStatus
    /// The end of the restrictions that its opening causes; nil if they have ended.
    package private(set) var restrictsUntil: Timestamp?
    /// Whether it is open or in force, although one of its reviewers is banned.
    package private(set) var hasBannedReviewer: Bool = false
    /// Whether all its D-RECs are marked, by it or by another recall.
    package private(set) var isComplete: Bool

    package init(entry: LogIndex, value: ProtoRecallValue, at time: Timestamp) {
        self.entry = entry
        self.value = value
        status = value.status(at: time.rawValue)
        isComplete = value.isWhollyMarked
    }

    package var owed: UInt64 { status.isInForce ? value.owed : 0 }
    package var devices: DeviceRanges { DeviceRanges(kept: value.terms.devices) }
    package var isLive: Bool { status.isLive }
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
        Field("complete", "Applied to all its certificates", .flag) { $0.isComplete }
        Field("appellant", "Appealed by", .accountOrNone) { $0.value.appellant }
        Field("deadline", "Deadline", .timeOrNone, about: "To confirm, appeal or decide.") {
            $0.deadline?.rawValue ?? 0
        }
        Field("owedKilowattHours", "Owed", .kilowattHours) { $0.owed }
        Field("replacedKilowattHours", "Replaced", .kilowattHours) { $0.value.replaced }
        Field("restrictsUntil", "Producer restricted until", .later(.time)) {
            $0.restrictsUntil?.rawValue
        }
        Field("reviewerBanned", "A reviewer is banned", Kind.flag.later { !$0 }) {
            $0.hasBannedReviewer
        }
        Field("dismissed", "Dismissed", Kind.time.later) { $0.value.dismissed }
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
        guard let value = try records.message(ProtoRecallValue.self, for: .recall(entry)) else {
            return nil
        }
        var record: RecallRecord = .init(entry: entry, value: value, at: records.time)
        let key: StateKey = .restriction(of: AccountID(value.terms.producer), recall: number)
        if record.status == .open,
            let end = try records.message(ProtoRestrictionValue.self, for: key)?.until,
            end > records.time.rawValue
        {
            record.restrictsUntil = Timestamp(end)
        }
        if try records.state.firstUnmarked(in: value, at: records.time) != nil {
            record.isComplete = false
        }
        record.hasBannedReviewer =
            try record.isLive
            && [value.opener, value.confirmer].contains {
                try records.state.standing(ofReviewer: AccountID($0)) == .banned
            }
        return record
    }
}
