import Consensus
import Foundation
import Ledger
import Peering
import Primitives
import Synchronization

/// Answers peers' questions for profiles. Those that arrive together share one read of the
/// registry, which costs far more than a look-up.
final class ProfileAnswers: Sendable {
    /// A question, with its room in the peer's window.
    struct Question: Sendable {
        let root: Digest
        let peer: PublicKey
        let share: PeerWindow.Share
    }

    private struct State {
        var waiting: [Question] = []
        var isAnswering = false
    }

    /// Bounds the memory of one read, since a profile may have a megabyte.
    private static let atOnce = 64

    private let state = Mutex(State())

    /// - Returns: whether the caller must run ``answerAll(from:_:)``.
    func add(_ question: Question) -> Bool {
        state.withLock { state in
            state.waiting.append(question)
            defer { state.isAnswering = true }
            return !state.isAnswering
        }
    }

    func answerAll(from exchange: ProfileExchange, _ peering: PeeringService?) async {
        while let questions = next() {
            // Without an answer the question goes to another authority.
            let answers = (try? await exchange.answers(to: questions.map(\.root))) ?? []
            for (question, answer) in zip(questions, answers) {
                guard let bytes = answer else { continue }
                peering?.send(
                    PeerMessage.profileAnswer(bytes).bytes, to: question.peer, lane: .bulk)
            }
            for question in questions { question.share.giveBack() }
        }
    }

    private func next() -> [Question]? {
        state.withLock { state in
            let questions = Array(state.waiting.prefix(ProfileAnswers.atOnce))
            state.waiting.removeFirst(questions.count)
            state.isAnswering = !questions.isEmpty
            return questions.isEmpty ? nil : questions
        }
    }
}
