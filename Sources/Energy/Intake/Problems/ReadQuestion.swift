/// A question that the user must answer before any reading of a file is recorded.
package enum ReadQuestion: Hashable, Sendable {
    /// No column is evidently the generation. The suggestion is empty unless there is a likely one.
    case column([ColumnUse], suggestion: [String])
    /// The column that the user named can never be energy.
    case notEnergy(ColumnUse)
    /// The file has no header, and the user named a column that is none of its numbers.
    case noSuchColumn(String, count: Int)
    /// A title, a total or a label in the column `labels` says that the energy is something else.
    case contradiction(line: Int, text: String, meaning: ColumnMeaning, labels: String?)
    /// The column has energy at every hour of the day.
    case energyAtNight(column: String, device: ExternalID)
    /// The column has much energy of both signs.
    case netEnergy(column: String)
    /// The rows are of several meters or flows, which the texts of a column tell apart.
    case severalSeries(column: String, texts: [String])
    /// The same times come again with other values, and no column says why.
    case repeatedTimes(line: Int, earlier: Int)
    /// The values never fall.
    case counterOrEnergy
    /// A column of payments has states that are not known to mean success or failure.
    case paymentStatus(column: String, texts: [String])
    case unitMissing(column: String)
    /// Dates about a month apart can start their periods, or end them as those of bills do.
    case startOrEnd(column: String)
    /// The user's column mapping leaves no column for the time.
    case timeMissing
    /// The user's column mapping gives two columns a role that only one can have.
    case repeatedRole(ColumnRole)
    /// A question that no caller needs to tell from others.
    case worded(ImportProblem)
}
