package import Primitives
package import Wire

extension V1 {
    /// A recall of false D-RECs.
    package struct Recall: Response {
        package let entry: LogIndex
        package let status: ProtoRecallStatus
        package let producer: AccountID
        package let document: LogIndex
        package let devices: [ProtoDeviceRange]
        package let start: Timestamp?
        package let end: Timestamp?
        package let ranges: [DRECRange]
        package let kilowattHours: UInt64
        package let opener: AccountID
        package let opened: Timestamp
        package let confirmer: AccountID?
        package let complete: Bool
        package let appellant: AccountID?
        package let deadline: Timestamp?
        package let owedKilowattHours: UInt64
        package let replacedKilowattHours: UInt64
        package var restrictsUntil: Timestamp?
        package var reviewerBanned: Bool?
        package var dismissed: Timestamp?
    }

    /// The D-RECs of a recall, by their holders.
    package struct RecallScope: Response {
        package let ranges: [DRECRange]
        package let holders: [RecallHolder]
    }

    /// An account's part of a recall.
    package struct RecallHolder: Response {
        package let account: AccountID
        package var kilowattHours: UInt64
        package var redeemedKilowattHours: UInt64
        package var replacedKilowattHours: UInt64
        package var waivedKilowattHours: UInt64?
        /// Those that are not replaced, divided where their lots end.
        package var ranges: [DRECRange]
    }

    /// A step of a recall.
    package struct RecallAction: Response {
        package let step: ProtoRecallStep
        package let recall: LogIndex?
        package let terms: RecallTerms?
        package let ranges: [DRECRange]
        package let holder: AccountID?
        package let replacements: [DRECRange]
    }

    /// The subject of a new recall.
    package struct RecallTerms: Response {
        package let producer: AccountID
        package let document: LogIndex
        package let ranges: [DRECRange]
        package let devices: [ProtoDeviceRange]
        package let start: Timestamp?
        package let end: Timestamp?
    }

    /// A step of a recall was taken.
    package struct RecallChanged: Event {
        package let recall: LogIndex
        package let producer: AccountID
        package let step: ProtoRecallStep
        package let ranges: [DRECRange]
        package let owedKilowattHours: UInt64
    }
}
