import Intake
import Ledger
import Primitives

extension ReadImport {
    /// Reports a row from a time when its meter was on another device, and returns whether it did.
    mutating func refusesAsClaimed(_ record: Intake.ReadRecord) async throws -> Bool {
        guard let device = try await recorded.device(record.externalID),
            let until = try await meters.claimedUntil(device, signer.client),
            record.start ?? record.end < until
        else { return false }
        let code = RefusalCode.claimedElsewhere
        report.refuse(
            record.line, record.externalID,
            "line \(record.line), \(record.externalID): \(code.rawValue) \(code.sentence) Another "
                + "device had its meter until \(until).",
            ["refusal": .integer(Int64(code.rawValue))])
        return true
    }
}
