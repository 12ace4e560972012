package import Foundation
import Ledger
package import Primitives
import SwiftProtobuf
import Wire

/// A step that an earlier run has sent by itself, and that is final.
package struct SingleStep: Sendable {
    let receipt: FinalReceipt
    /// Nil for a step that no new plan will repeat.
    let action: ProtoTransactionBody.OneOf_Action?
}

extension NodeClient {
    package func singleStep(at entry: LogIndex, signed bytes: Data? = nil) async throws
        -> SingleStep
    {
        let body: ProtoTransactionBody? = try bytes.map {
            try .init(serializedBytes: ProtoSignedTransaction(serializedBytes: $0).body)
        }
        return SingleStep(receipt: try await receipt(of: entry), action: body?.action)
    }
}

/// Sends a plan's steps one by one, while a network still runs rules 10.
///
/// Those rules know no groups, rounds or conditions. A dry run comes first, so that a refusal
/// leaves a plan half done only after a race. A portal's journal stands in for the rounds.
struct SingleSteps {
    let channel: ProtoChannel
    /// The steps that are final.
    private(set) var sent: [FinalReceipt]
    /// The steps of earlier runs that a new plan may name again.
    private var interrupted: [SingleStep]

    init(channel: ProtoChannel, after earlier: [SingleStep] = []) {
        self.channel = channel
        sent = earlier.map(\.receipt)
        interrupted = earlier.filter { $0.action != nil }
    }

    /// - Throws: a refusal of any step but the first, since a new plan might repeat the others.
    mutating func send(_ plan: Plan, readBefore entries: UInt64, uploads: inout Uploads)
        async throws -> RoundVerdict
    {
        let steps: [Plan.Content] = plan.steps
        var final: [FinalReceipt] = []
        var checksNumber: Bool = plan.subjects.contains {
            if case .documents = $0 { true } else { false }
        }
        do {
            if steps.count > 1, interrupted.isEmpty { _ = try await plan.tried() }
            // A full quota must lock nothing.
            try await uploads.upload(steps.filter { $0.document?.draft.references.isEmpty == true })
            for (position, planned) in steps.enumerated() {
                var step: Plan.Content = try resolving(planned, after: final, in: plan)
                if let done = takeInterrupted(step.action) {
                    final.append(done)
                    continue
                }
                if checksNumber, case .commitDocument(var action) = step.action,
                    action.kind == .message
                {
                    action.checkedBefore = entries
                    step.action = .commitDocument(action)
                    checksNumber = false
                }
                try await uploads.upload([step])
                Signer.journal?.willSign(
                    isLast: plan.isLast && position == steps.count - 1,
                    result: plan.result?.entry(among: final))
                let receipt: FinalReceipt = try await step.signer.submit(
                    step.action, reads: step.reads, channel: step.channel ?? channel)
                final.append(receipt)
                sent.append(receipt)
            }
        } catch ClientFailure.refused(let reason)
            where final.isEmpty && reason.number != nil || reason.isOvertakenInSale
        {
            return .refused(reason, isShared: false)
        }
        return .final(final)
    }

    private mutating func takeInterrupted(_ action: ProtoTransactionBody.OneOf_Action)
        -> FinalReceipt?
    {
        let index: Int? = interrupted.firstIndex { earlier in
            guard case .commitDocument(let new) = action,
                case .commitDocument(let old) = earlier.action
            else { return earlier.action == action }
            return new.commitment == old.commitment && new.document == old.document
        }
        return index.map { interrupted.remove(at: $0).receipt }
    }

    /// Other entries can come between the steps, so distances become numbers.
    private func resolving(_ planned: Plan.Content, after final: [FinalReceipt], in plan: Plan)
        throws -> Plan.Content
    {
        var step: Plan.Content = planned
        if var draft = step.document?.draft,
            let salt = step.document?.contents.profile.fields[0].salt
        {
            for (name, earlier) in draft.references {
                draft.fields[name] = "\(final[earlier.position].index.rawValue)"
            }
            draft.references = [:]
            let contents: Document = try draft.contents(at: 0, salt: salt)
            let author: AccountID = step.signer.account
            let commitment: Digest = contents.commitment(network: plan.network, author: author)
            step.document = (draft, contents)
            step.action = .commitDocument(draft.action(committingTo: commitment, by: author))
        }
        if let earlier = step.reference {
            let entry: UInt64 = final[earlier.position].index.rawValue
            step.action = step.action.referring(to: entry) ?? step.action
        }
        return step
    }
}

extension FailureReason {
    /// A colleague's invoice or the buyer's mark came between the steps. A sale's next plan has
    /// only the steps that are missing.
    fileprivate var isOvertakenInSale: Bool {
        code == .stepNotAllowed || field?.hasSuffix("checkedBefore") == true
    }
}

extension V1.OperationState {
    var hasOperations: Bool { Rules(number: rules).hasOperations }
}

extension Signer {
    /// Submits the items of a ``SetOperation`` as independent transactions, in their order.
    ///
    /// - Parameter isMinimal: whether the receipts need no events.
    /// - Throws: any failure that is no refusal, after reporting the others of its request.
    func submit<Subject>(
        each items: [(subject: Subject, submission: Submission)], channel: ProtoChannel,
        isMinimal: Bool = true, report: (Subject, BulkResult) -> Void
    ) async throws {
        var (open, width) = (items[...], Signer.atOnce)
        while !open.isEmpty {
            let next = open.prefix(width).map(\.submission)
            let results: [Result<FinalReceipt, any Error>]
            do {
                results = try await submit(firstOf: next, channel: channel, isMinimal: isMinimal)
            } catch  where next.count > 1 && Signer.refusal(error) != nil {
                // The checks before signing do not say which one they mean.
                width = next.count / 2
                continue
            }
            width = min(Signer.atOnce, 2 * width)
            var failure: (any Error)?
            for result in results {
                let subject = open.removeFirst().subject
                do {
                    report(subject, .done(try result.get()))
                } catch {
                    guard let reason = Signer.refusal(error) else {
                        failure = failure ?? error
                        continue
                    }
                    report(subject, .refused(reason))
                }
            }
            if let failure { throw failure }
        }
    }
}
