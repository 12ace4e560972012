import Foundation
package import Ledger
package import Localization
package import Primitives
import SwiftProtobuf
import Synchronization
package import Wire

/// One round of an operation: steps that apply together or not at all.
///
/// A procedure reads the ledger and fills it. Only the runner uploads and signs.
package final class Plan: Sendable {
    /// A step of this round.
    package struct Step: Equatable, Sendable {
        package let position: Int
    }

    /// The number that an operation answers with, also when it is repeated.
    package enum Result: Equatable, Sendable {
        case step(Step)
        case entry(LogIndex)
    }

    /// Something that must not change between reading it and applying the steps.
    package enum Subject: Hashable, Sendable {
        /// By any of its documents or sales. A page is a thread.
        case thread(LogIndex)
        case reservation(LogIndex)
        case device(DeviceID)
        case documents(of: AccountID)
    }

    /// What one step signs and uploads.
    package struct Content: Sendable {
        package var action: ProtoTransactionBody.OneOf_Action
        package let reads: [ReadRow]
        package let signer: Signer
        package let reference: Step?
        package var document: (draft: DocumentDraft, contents: Document)?
        /// Replaces the operation's channel.
        var channel: ProtoChannel?
    }

    private struct State {
        var steps: [Content] = []
        var subjects: [Subject] = []
        var bytes: Int = 0
        var consequences: Phrase?
        var result: Result?
        var isLast: Bool = true
        var isPreview: Bool = false
        var refusals: Int = 0
        var isFull: Bool = false
        var recordsEnd: Bool = true
    }

    /// The steps of this operation's earlier rounds, in order.
    package let earlier: [FinalReceipt]
    /// How often this run's plans were overtaken by other work.
    package let lostRaces: Int
    let network: Digest
    let signer: Signer
    /// The same for every plan of this round, and known only to the signing key.
    private let seed: [UInt8]
    private let state: Mutex<State> = .init(State())

    init(by signer: Signer, network: Digest, seed: [UInt8], earlier: [FinalReceipt], lostRaces: Int)
    {
        self.signer = signer
        self.network = network
        self.seed = seed
        self.earlier = earlier
        self.lostRaces = lostRaces
    }

    package var steps: [Content] { state.withLock { $0.steps } }
    package var subjects: [Subject] { state.withLock { $0.subjects } }

    /// What the user should read before it is signed; nil if its name says all.
    package var consequences: Phrase? {
        get { state.withLock { $0.consequences } }
        set { state.withLock { $0.consequences = newValue } }
    }

    /// The last step, unless another is set.
    package var result: Result? {
        get { state.withLock { $0.result } ?? steps.indices.last.map { .step(Step(position: $0)) } }
        set { state.withLock { $0.result = newValue } }
    }

    /// False if the procedure is to be asked again once these steps are final.
    package var isLast: Bool {
        get { state.withLock { $0.isLast } }
        set { state.withLock { $0.isLast = newValue } }
    }

    /// Has the procedure asked again after these steps, for work that colleagues may have added
    /// meanwhile and that no condition can name. Usually it finds none, so the end takes no entry,
    /// and a repetition asks it once more.
    package func checkAgainAfterwards() {
        state.withLock { ($0.isLast, $0.recordsEnd) = (false, false) }
    }

    var recordsEnd: Bool { state.withLock { $0.recordsEnd } }

    /// Whether it is only shown, and will not be signed.
    package internal(set) var isPreview: Bool {
        get { state.withLock { $0.isPreview } }
        set { state.withLock { $0.isPreview = newValue } }
    }

    /// The number of steps that dry runs have refused after other steps.
    var refusals: Int {
        get { state.withLock { $0.refusals } }
        set { state.withLock { $0.refusals = newValue } }
    }

    /// Whether a step had to wait for the next round, so that all later ones must wait too.
    package var isFull: Bool { state.withLock { $0.isFull } }

    func markFull() { state.withLock { ($0.isFull, $0.isLast) = (true, false) } }

    /// Unpredictable bytes that stay the same when the round is planned again.
    package func secret(_ purpose: String) -> Digest { .keyed(seed, over: Array(purpose.utf8)) }

    /// - Parameters:
    ///   - other: signs in place of the operation's signer.
    ///   - reference: the step whose entry the action's reference field will name.
    @discardableResult
    package func add(
        _ action: ProtoTransactionBody.OneOf_Action, reads: [ReadRow] = [],
        by other: Signer? = nil, referringTo reference: Step? = nil
    ) -> Step {
        append(Content(action: action, reads: reads, signer: other ?? signer, reference: reference))
    }

    /// - Parameter first: the step that starts the document's thread.
    @discardableResult
    package func add(_ draft: DocumentDraft, by other: Signer? = nil, inThreadOf first: Step? = nil)
        throws -> Step
    {
        let author: Signer = other ?? signer
        let position: Int = steps.count
        let salt: [UInt8] = Array(secret("salt \(position)").bytes.prefix(Profile.saltByteCount))
        let contents: Document = try draft.contents(at: position, salt: salt)
        let commitment: Digest = contents.commitment(network: network, author: author.account)
        let action: ProtoCommitDocument = draft.action(committingTo: commitment, by: author.account)
        return append(
            Content(
                action: .commitDocument(action), reads: [], signer: author, reference: first,
                document: (draft, contents)))
    }

    /// The threads and devices that steps write to are required without this.
    package func require(unchanged subject: Subject) {
        state.withLock { if !$0.subjects.contains(subject) { $0.subjects.append(subject) } }
    }

    /// Whether one more step fits, with room to spare for a few small ones.
    package func hasRoom(for action: ProtoTransactionBody.OneOf_Action, reads: [ReadRow] = [])
        -> Bool
    {
        let spare: Int = 4
        let added: Int = Self.size(of: action, reads, keys: signer.keys.count)
        return state.withLock {
            $0.steps.count + spare < LedgerLimits.groupSteps
                && $0.bytes + added + spare * 4_096 <= LedgerLimits.groupBytes
        }
    }

    /// Whether all other steps only explain one action, so that an open proposal of that action
    /// stands for the whole plan.
    var hasOneAction: Bool {
        let actions: Int = steps.count { step in
            switch step.action {
            case .commitDocument, .commentOnProposal: false
            default: true
            }
        }
        return actions <= 1 && !isFull
    }

    /// Whether both would sign the same actions for the same accounts.
    func hasSameSteps(as other: Plan) -> Bool {
        steps.elementsEqual(other.steps) {
            $0.action == $1.action && $0.reads == $1.reads && $0.signer.account == $1.signer.account
        }
    }

    /// Removes steps that have written to no thread.
    func removeSteps(from position: Int) {
        state.withLock { state in
            for step in state.steps[position...] {
                state.bytes -= Self.size(of: step.action, step.reads, keys: step.signer.keys.count)
            }
            state.steps.removeSubrange(position...)
        }
    }

    func append(_ content: Content) -> Step {
        if let thread = content.action.thread { require(unchanged: .thread(thread)) }
        if case .updateDevice(let update) = content.action {
            require(unchanged: .device(DeviceID(update.device)))
        }
        let size: Int = Self.size(
            of: content.action, content.reads, keys: content.signer.keys.count)
        return state.withLock {
            $0.steps.append(content)
            $0.bytes += size
            return Step(position: $0.steps.count - 1)
        }
    }

    /// No signed step is larger.
    private static func size(
        of action: ProtoTransactionBody.OneOf_Action, _ reads: [ReadRow], keys: Int
    ) -> Int {
        var body: ProtoTransactionBody = .init()
        body.action = action
        let (envelope, perKey): (Int, Int) = (256, 128)
        return body.canonicalBytes.count + ProtoReadColumns(reads).canonicalBytes.count + envelope
            + perKey * keys
    }
}

extension ProtoTransactionBody.OneOf_Action {
    /// A document or a sale of the existing thread that the action writes to.
    fileprivate var thread: LogIndex? {
        switch self {
        case .commitDocument(let action) where action.document > 0: LogIndex(action.document - 1)
        case .commitDocument(let action) where action.thread > 0: LogIndex(action.thread - 1)
        case .openSale(let action): LogIndex(action.request)
        case .settleSale(let action): LogIndex(action.sale)
        default: nil
        }
    }
}
