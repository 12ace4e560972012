import GRDB

extension Database {
    /// How a transaction begins and ends. A node does each many times a second, so the statements
    /// are prepared once.
    enum TransactionStep: String {
        /// Takes no lock before something is read.
        case beginReading = "BEGIN DEFERRED TRANSACTION"
        case beginWriting = "BEGIN IMMEDIATE TRANSACTION"
        case commit = "COMMIT TRANSACTION"
    }

    func run(_ step: TransactionStep) throws { try direct(step.rawValue).run() }

    /// Lets a body see one state of the database.
    func consistently<Result>(_ body: () throws -> Result) throws -> Result {
        try run(.beginReading)
        return try endingReading(body)
    }

    /// Runs a body, and ends the transaction that is open after it, in which nothing was written.
    func endingReading<Result>(_ body: () throws -> Result) throws -> Result {
        do {
            let result = try body()
            if isInsideTransaction { try run(.commit) }
            return result
        } catch {
            // Also where the task was cancelled, when GRDB runs no other statement.
            if isInsideTransaction { try rollback() }
            throw error
        }
    }
}
