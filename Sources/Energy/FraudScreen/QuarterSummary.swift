/// The figures of a device's quarter that its daily yields do not show.
struct QuarterSummary: Sendable {
    let quarter: Quarter
    /// The mean ledger entry of its readings; nil for files.
    let meanEntry: Double?
    /// The figures of its ``HourProfile``; nil without readings of at most an hour.
    let excessShare: Double?
    let clockErrorHours: Double?
}
