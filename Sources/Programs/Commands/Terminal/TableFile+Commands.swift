import Client
import Intake

extension TableFile {
    /// Reads a small table, and names the file in the message about a bad row.
    static func reading<Value>(_ path: String, _ read: (TableFile) throws -> Value) throws -> Value
    {
        do {
            return try read(try TableFile(path: path))
        } catch let problem as RowProblem {
            throw ClientFailure.failed("\(path), \(problem)")
        } catch let error as IntakeError {
            throw ClientFailure.failed("\(error)")
        }
    }
}
