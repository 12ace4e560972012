import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

extension LedgerHarness {
    /// Replaces rows of earlier submissions of the developer's; no rows stand for all.
    @discardableResult
    mutating func replace(
        _ old: [(entry: AppliedTransaction, rows: [UInt32])], by rows: [ReadRow],
        counters: [ProtoCorrectedCounter] = []
    ) throws -> AppliedTransaction {
        var action = ProtoSubmitReads()
        action.usesAllowance = usesAllowance
        action.counters = counters
        action.replaces = old.map { entry, rows in
            .with {
                $0.entry = entry.index.rawValue
                $0.recorded = ProtoReadColumns(entry.recorded)
                $0.rows = rows
            }
        }
        return try apply(.submitReads(action), as: 3, by: "developer", reads: rows)
    }

    /// Submits a correction of some rows of evidence, and has it attested.
    @discardableResult
    mutating func correct(
        _ evidence: AppliedTransaction, rows named: [Int] = [], by rows: [ReadRow],
        counters: [ProtoCorrectedCounter] = []
    ) throws -> AppliedTransaction {
        var marks = RowMarks()
        for row in named { marks.insert(row) }
        var action = ProtoSubmitEvidence()
        action.corrects = evidence.index.rawValue
        action.corrected = ProtoReadColumns(evidence.recorded)
        (action.rows, action.counters) = (marks.runs, counters)
        let correction = try apply(.submitEvidence(action), as: 3, by: "developer", reads: rows)
        try attest(correction, as: School.auditor, by: "auditor")
        try attest(correction, as: School.metering, by: "metering")
        return correction
    }

    @discardableResult
    mutating func issue(_ evidence: AppliedTransaction) throws -> AppliedTransaction {
        try issue(evidence, evidence.recorded)
    }

    /// Evidence that is attested and issued.
    @discardableResult
    mutating func issued(_ rows: [ReadRow]) throws -> AppliedTransaction {
        let evidence = try attested(rows)
        try issue(evidence)
        return evidence
    }

    /// The lots of a project, as `2023 1...614 retired`.
    func lots(of project: UInt64) throws -> [String] {
        try leaves(.lot, of: project, ProtoLotValue.self).map {
            "\($0.key.word1) \($0.key.word2)...\($0.value.last) \($0.value.status)"
        }
    }

    /// The holes of the school's project in Wh, as `2023 0..<500 awaited`.
    func holes() throws -> [String] {
        try leaves(.frozen, of: School.project, ProtoFrozenValue.self).map { key, hole in
            "\(key.word1) \(key.word2..<key.word2 + hole.length)" + (hole.awaited ? " awaited" : "")
        }
    }

    private func leaves<Value: Message>(
        _ kind: StateKind, of project: UInt64, _ type: Value.Type
    ) throws -> [(key: StateKey, value: Value)] {
        try leaves.filter { $0.key.kind == kind && $0.key.word0 == project }
            .sorted { $0.key < $1.key }.map { ($0.key, try Value(serializedBytes: $0.value)) }
    }

    /// Switches the network to rules 7.
    mutating func switchRules() throws {
        var parameters = execution.context.parameters
        parameters.rules = 7
        try apply(.setParameters(.with { $0.parameters = parameters }), as: 1, by: "initiative")
        try seal(at: Timestamp(now.rawValue + parameters.minimumDelaySeconds + 120))
    }

    mutating func suspend(_ account: UInt64) throws {
        try apply(.suspendAccount(.with { $0.account = account }), as: 1, by: "initiative")
    }
}

extension AppliedTransaction {
    /// Its rows as the ledger recorded them.
    var recorded: [ReadRow] { windows.map { SampleNetwork.row($0) } }

    /// Where it placed energy, as `2023 0..<500`.
    var places: [String] {
        placements.map { "\($0.series.vintage) \($0.offset..<$0.offset + $0.length)" }
    }
}
