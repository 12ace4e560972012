package import Ledger
package import LedgerSchema
package import Primitives

extension Resource<V1.Recall> {
    package static func recall(_ entry: LogIndex) -> Self { Self(RecallRecord.list.path(entry)) }
}

extension Resource<V1.RecallScope> {
    package static func holders(ofRecall entry: LogIndex) -> Self {
        Self(RecallRecord.list.path(entry, "holders"))
    }

    package static func replacements(of producer: AccountID, from devices: DeviceRanges?) -> Self {
        Self("/v1/replacements", ["producer": producer]).adding(
            devices.map { ["devices": $0.text.replacing(" ", with: "")] } ?? [:])
    }

    package static func recallPlan(_ readings: FalseReadings) -> Self {
        Self("/v1/recall-plan", ["document": readings.document]).adding([
            "devices": readings.devices.text.replacing(" ", with: ""),
            "start": "\(readings.period.lowerBound)", "end": "\(readings.period.upperBound)",
        ])
    }
}

extension ListResource<V1.Recall> {
    /// Newest first.
    package static func recalls(producer: AccountID? = nil) -> Self {
        Self(RecallRecord.list, [.recallProducer: producer])
    }
}
