import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// An invented plant whose energy waits, is approved and sold, and is then recalled and replaced
/// (L47 to L54). Each round ends with the approval's revocation, so that the next one waits again.
struct Fraudster {
    private typealias Submission = ClientScript.Submission

    private enum Step: CaseIterable { case submit, approve, mint, sell, open, confirm, replace }

    /// More than any other client generates in a run, and less than one reading here.
    static let allowanceWattHours: UInt64 = 2_000_000
    private static let drecsPerRound: UInt64 = 2_400
    /// Later readings would reach into another year.
    private static let rounds: UInt64 = 30
    /// 2021-01-02T00:00:00Z in seconds.
    private static let firstDay: UInt64 = 1_609_545_600
    private static let people: [(name: String, kind: ProtoAccountKind)] = [
        ("mirage", .developer), ("victim", .buyer), ("inspector", .auditor), ("witness", .auditor),
    ]

    private(set) var script: ClientScript = ClientScript()
    private var preparations: Int = 0
    private var steps: ArraySlice<Step> = Step.allCases[...]
    private var round: UInt64 = 0
    private var reading: UInt64 = 0
    private var papers: UInt64 = 0
    private var recall: UInt64 = 0

    /// Returns the next step's transactions, or those that the node has not finalised yet.
    mutating func nextTransactions(_ view: Governor.View, pen: inout Pen) throws -> [Data] {
        let missing: [Data] = script.open { view.place($0) != nil }
        guard missing.isEmpty, round < Self.rounds else { return missing }
        guard preparations == 2 else {
            preparations += 1
            return try script.sign(preparation, view, pen: &pen)
        }
        let next: [Submission] = try submissions(steps.removeFirst(), script.entries(view), view)
        if steps.isEmpty {
            steps = Step.allCases[...]
            round += 1
        }
        return try script.sign(next, view, pen: &pen)
    }

    private var preparation: [Submission] {
        guard preparations == 1 else {
            var action: ProtoRegisterDevices = ProtoRegisterDevices()
            action.devices = [Workload.device("mirage", "MWI")]
            return [Submission(action: .registerDevices(action), signers: ["mirage"])]
        }
        return Self.people.map {
            Submission(
                action: .registerAccount(School.registration($0.name, $0.kind)),
                signers: [World.keeper, $0.name])
        }
    }

    /// - Parameter entries: the log indexes of the previous step's valid transactions.
    private mutating func submissions(_ step: Step, _ entries: [UInt64], _ view: Governor.View)
        throws -> [Submission]
    {
        switch step {
        case .submit:
            return try [
                Submission(
                    action: .submitReads(.with { $0.usesAllowance = true }), signers: ["mirage"],
                    reads: [row(view)]),
                document(.evidence, by: "mirage", to: approver, view),
            ]
        case .approve:
            reading = entries[0]
            papers = entries[1]
            return try [review(revokes: false, view)]
        case .mint: return try [mint(by: "victim", isValid: true, view)]
        case .sell:
            return try [
                document(.case, by: "inspector", to: "mirage", view),
                trade(1...4, from: "mirage", to: "victim", isValid: true, view),
                mint(by: "inspector", isValid: false, view),
            ]
        case .open: return try [opening(case: entries[0], view)]
        case .confirm:
            recall = entries[0]
            // The producer tries to get rid of D-RECs while they are being marked.
            return try [
                trade(11...12, from: "mirage", to: "victim", isValid: false, view),
                Submission(action: .recall(action(.confirm)), signers: ["witness"]),
                Submission(
                    action: .recall(action(.confirm)), signers: ["inspector"], isValid: false),
            ]
        case .replace:
            return try [
                trade(2...3, from: "victim", to: "mirage", isValid: false, view), replacement(view),
                review(revokes: true, view),
            ]
        }
    }

    // MARK: Approvals

    private func devices(_ view: Governor.View) throws -> ProtoDeviceRange {
        let key: StateKey = .externalID(Digest.sha256(Array("mirage".utf8)))
        var range: ProtoDeviceRange = ProtoDeviceRange()
        range.first = try view.state.message(ProtoReferenceValue.self, for: key)?.number ?? 0
        range.last = range.first
        return range
    }

    private func row(_ view: Governor.View) throws -> ReadRow {
        let start: UInt64 = Self.firstDay + round * 10 * Timestamp.secondsPerDay
        return ReadRow(
            device: DeviceID(try devices(view).first), start: Timestamp(start),
            end: Timestamp(start + 10 * Timestamp.secondsPerDay),
            energy: WattHours(Self.drecsPerRound * WattHours.perDREC), kind: .history)
    }

    /// After each recall, the other auditor must approve the device.
    private var approver: String { round.isMultiple(of: 2) ? "inspector" : "witness" }

    private var commitment: Data { Data(Digest.sha256(Array("papers \(round)".utf8)).bytes) }

    private func document(
        _ kind: ProtoDocumentKind, by author: String, to reader: String, _ view: Governor.View
    ) throws -> Submission {
        var action: ProtoCommitDocument = ProtoCommitDocument()
        action.kind = kind
        action.readers = [try view.account(reader)]
        action.commitment = commitment
        return Submission(action: .commitDocument(action), signers: [author])
    }

    private func review(revokes: Bool, _ view: Governor.View) throws -> Submission {
        var action: ProtoReviewDocument = ProtoReviewDocument()
        action.document = papers
        action.devices = [try devices(view)]
        action.revoke = revokes
        if !revokes {
            action.commitment = commitment
            action.firstDay = Self.firstDay
        }
        return Submission(action: .reviewDocument(action), signers: [approver])
    }

    private func mint(by name: String, isValid: Bool, _ view: Governor.View) throws -> Submission {
        var action: ProtoMint = ProtoMint()
        action.evidence = reading
        action.owner = try view.account("mirage")
        return Submission(
            action: .mint(action), signers: [name], reads: [try row(view)], isValid: isValid)
    }

    // MARK: Recalls

    /// Some of this round's D-RECs, counted from 1. The reviewed pool is the owner's last one.
    private func drecs(_ numbers: ClosedRange<UInt64>, _ view: Governor.View) throws -> ProtoRange {
        let owner: UInt64 = try view.account("mirage")
        let leaf: StateLeaf? = try view.state.last(
            atOrBefore: StateKey(.defaultProject, owner, .max),
            downTo: StateKey(.defaultProject, owner, 0))
        var range: ProtoRange = ProtoRange()
        range.project = try ProtoReferenceValue(serializedBytes: leaf?.value ?? Data()).number
        range.vintage = 2021
        range.first = round * Self.drecsPerRound + numbers.lowerBound
        range.last = round * Self.drecsPerRound + numbers.upperBound
        return range
    }

    private func trade(
        _ numbers: ClosedRange<UInt64>, from sender: String, to recipient: String, isValid: Bool,
        _ view: Governor.View
    ) throws -> Submission {
        var action: ProtoTrade = ProtoTrade()
        action.ranges = [try drecs(numbers, view)]
        action.to = try view.account(recipient)
        return Submission(action: .trade(action), signers: [sender], isValid: isValid)
    }

    private func action(_ step: ProtoRecallStep) -> ProtoRecall {
        var action: ProtoRecall = ProtoRecall()
        action.step = step
        if step != .open { action.recall = recall }
        return action
    }

    private func opening(case number: UInt64, _ view: Governor.View) throws -> Submission {
        var action: ProtoRecall = action(.open)
        action.terms.producer = try view.account("mirage")
        action.terms.document = number
        action.terms.devices = [try devices(view)]
        action.terms.ranges = [try drecs(1...12, view)]
        return Submission(action: .recall(action), signers: ["inspector"])
    }

    /// The debt depends on whether the producer's last transfer came before the marking.
    private func replacement(_ view: Governor.View) throws -> Submission {
        let owed: UInt64 = try view.state.recall(LogIndex(recall))?.owed ?? 0
        var action: ProtoRecall = action(.replace)
        action.holder = try view.account("victim")
        action.ranges = try [drecs(1...4, view)] + (owed > 4 ? [drecs(11...12, view)] : [])
        action.replacements = [try drecs(21...20 + max(owed, 1), view)]
        return Submission(action: .recall(action), signers: ["mirage"])
    }
}
