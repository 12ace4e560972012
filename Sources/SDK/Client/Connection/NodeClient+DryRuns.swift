import Foundation
import Ledger
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// The node's own rules on rows that nobody has signed yet.
extension NodeClient {
    /// The registrations that the ledger would refuse now.
    func refusedRows(_ devices: [ProtoDeviceRegistration], account: AccountID) async throws -> [V1
        .RefusedRow]
    {
        let list: String = try ProtoDeviceRegistration.jsonString(from: devices)
        return try decoded(await dryRun(#""devices":\#(list)"#, of: account)).refused
    }

    /// The rows that the ledger would refuse now.
    ///
    /// - Parameter isDeferred: whether rows above the expected generation are held, not refused.
    func refusedRows(_ reads: [ReadRow], account: AccountID, isDeferred: Bool = false) async throws
        -> [V1.RefusedRow]
    {
        try await dryRun(reads, account: account, replacing: [], isDeferred: isDeferred).refused
    }

    /// The same after withdrawing the replaced readings.
    func dryRun(
        _ reads: [ReadRow], account: AccountID, replacing replaced: [ProtoReplacedReads],
        isDeferred: Bool = false
    ) async throws -> V1.RefusedRows {
        var members: String = #""reads":\#(try ProtoReadColumns(reads).jsonString())"#
        if !replaced.isEmpty {
            members += #","replaces":\#(try ProtoReplacedReads.jsonString(from: replaced))"#
        }
        if isDeferred { members += #","deferred":true"# }
        return try decoded(await dryRun(members, of: account))
    }

    /// The rows that the ledger would refuse if those of attested devices came as evidence.
    func refusedEvidence(_ reads: [ReadRow], account: AccountID) async throws -> [V1.RefusedRow] {
        let columns: String = try ProtoReadColumns(reads).jsonString()
        let answer: Answer = try await dryRun(#""reads":\#(columns),"attested":true"#, of: account)
        return try decoded(answer).refused
    }

    /// The fate of each row's energy, if one owner's rows were accepted in this order.
    ///
    /// - Parameter usesAllowance: whether the owner asks to issue unapproved rows as declared.
    func outcomes(of reads: [ReadRow], account: AccountID, usesAllowance: Bool) async throws
        -> [RowOutcome]
    {
        var outcomes: [RowOutcome] = []
        var declared: UInt64 = 0
        for batch in reads.batched(upTo: LedgerLimits.readsPerTransaction) {
            let columns: String = try ProtoReadColumns(batch).jsonString()
            let spent: UInt64 = usesAllowance ? declared : .max
            let answer: Answer = try await dryRun(
                #""reads":\#(columns),"gradeAfterWattHours":"\#(spent)""#, of: account)
            guard let found = try decoded(answer).rowOutcomes, found.count == batch.count else {
                throw ClientFailure.failed(Phrase("The node's response is incomplete."))
            }
            for (row, outcome) in zip(batch, found)
            where outcome == .issued(.declared, facility: nil) {
                declared += row.energy.rawValue
            }
            outcomes += found
        }
        return outcomes
    }

    private func dryRun(_ members: String, of account: AccountID) async throws -> Answer {
        try await send(
            .post, memberURL + MemberResource.dryRun.path,
            body: Array(#"{"account":"\#(account)",\#(members)}"#.utf8), type: "application/json")
    }

    private func decoded(_ answer: Answer) throws -> V1.RefusedRows {
        guard answer.status == 200 else { throw failure(answer, MemberResource.dryRun.path) }
        return try MemberResource.dryRun.decode(answer.bytes)
    }
}

extension V1.RefusedRows {
    fileprivate var rowOutcomes: [RowOutcome]? {
        guard let outcomes, let facilities else { return nil }
        return zip(outcomes, facilities).map { outcome, facility in
            switch outcome {
            case "declared": .issued(.declared, facility: facility)
            case "reviewed": .issued(.reviewed, facility: facility)
            case "paused": .paused
            default: .waiting
            }
        }
    }
}
