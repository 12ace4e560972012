import Consensus
import Primitives

/// Whether everything is here that was final at some moment.
///
/// A client may have heard "final" from one node and go on at another, which hears of it later. So
/// before something is refused for want of what came earlier, the authorities are asked how far
/// they are. A block that was final before the question has a quorum of votes; enough answers are
/// those of which more than *f* come from that quorum, and the certificates in them show its view.
struct Freshness: Sendable {
    /// A question that is under way.
    struct Question {
        let number: UInt64
        let since: Instant
        var answered: Set<PublicKey> = []
        /// The last view that a certificate of an answer belongs to.
        var horizon: View
    }

    /// Asked on each new link, so that it is known who answers at all.
    static let acquaintance: UInt64 = 1 << 61

    /// The number of the last question.
    private(set) var asked: UInt64
    private(set) var question: Question?
    /// The last question that enough have answered, and how far they were.
    private(set) var answered: (number: UInt64, horizon: View) = (0, View(0))
    /// When the question is asked again.
    private(set) var due: Instant?
    /// Authorities with a link, and those that have answered any question.
    private var linked: Set<PublicKey> = []
    private var answerers: Set<PublicKey> = []

    init(after number: UInt64 = 0) { asked = number }

    mutating func connect(_ key: PublicKey) { linked.insert(key) }
    mutating func disconnect(_ key: PublicKey) { linked.remove(key) }

    mutating func begin(at now: Instant, horizon: View) {
        asked += 1
        question = Question(number: asked, since: now, horizon: horizon)
    }

    mutating func isAsked(again instant: Instant) { due = instant }

    mutating func take(_ hello: Hello, of key: PublicKey, counts: Bool) {
        answerers.insert(key)
        guard var current = question, current.number == hello.answers else { return }
        current.horizon = max(current.horizon, hello.provenView)
        if counts { current.answered.insert(key) }
        question = current
    }

    /// Ends the question where enough have answered.
    ///
    /// - Parameter isPatient: false where those may be left out who never answer and are there:
    ///   they run a release that does not know the question.
    /// - Returns: whether it has ended.
    mutating func end(needed: Int, isPatient: Bool) -> Bool {
        guard let question else { return false }
        let mute = isPatient ? 0 : linked.subtracting(answerers).count
        guard question.answered.count + mute >= needed else { return false }
        answered = (question.number, question.horizon)
        self.question = nil
        due = nil
        return true
    }

    /// Nobody waits for an answer any more, or the answers are of another epoch.
    mutating func forget() {
        question = nil
        due = nil
        answered = (0, View(0))
    }
}

extension ReplicaMachine {
    /// Numbers this process's questions apart from those before a restart, whose answers may still
    /// arrive and would pass for fresh ones. Call it before the first event.
    ///
    /// - Parameter offset: far from that of the node's earlier processes; a random number will do.
    package mutating func numberQuestions(from offset: UInt64) {
        freshness = Freshness(after: offset % (Freshness.acquaintance / 2))
    }

    /// Whether the final state has all that was final when something came in.
    ///
    /// - Parameter question: the last one before that.
    func isFresh(since question: UInt64) -> Bool {
        !hasOthers
            || freshness.answered.number > question
                && consensus.applied >= freshness.answered.horizon
    }

    /// Asks the authorities how far they are, unless that is under way.
    mutating func askHowFar() {
        guard freshness.question == nil, !has(.refusesAtOnce) else { return }
        freshness.begin(at: now, horizon: consensus.hello.provenView)
        sendQuestion()
    }

    private mutating func sendQuestion() {
        guard let question = freshness.question else { return }
        freshness.isAsked(
            again: now.advanced(byMilliseconds: ReplicaLimits.fetchRetryMilliseconds))
        guard answersNeeded > 0 else { return }
        effects.append(
            .broadcast(
                .fetch(CertificateKey(asking: question.number, in: consensus.epoch))))
    }

    /// Of the others; so many that a liar's or a forgetful one's silence hides nothing.
    private var answersNeeded: Int {
        let committee = consensus.committee
        return committee.count + committee.faults + 1 - committee.quorum
            - (consensus.remembersVotes ? 1 : 0)
    }

    /// An answer counts from those who know this epoch or an earlier one: a later one has to be
    /// learned first.
    mutating func hearAnswer(_ hello: Hello, from index: Int) {
        guard hello.answers > 0, hello.epoch <= consensus.epoch,
            let key = consensus.committee.key(at: index)
        else { return }
        let forgot = consensus.hasForgotten(index, in: View(consensus.finalised.view.rawValue + 1))
        freshness.take(hello, of: key, counts: !forgot)
    }

    /// Looks at what was answered, and asks again what was not.
    mutating func followQuestion(_ final: any FinalChain) throws {
        if let question = freshness.question {
            let patience = consensus.parameters.answerMilliseconds
            let isPatient =
                patience == 0 || now < question.since.advanced(byMilliseconds: patience)
            if freshness.end(needed: answersNeeded, isPatient: isPatient) {
                try judgePool(final, saysAgain: false)
            }
        }
        tellInquirers()
        guard let due = freshness.due, due <= now else { return }
        if inquirers.isEmpty, !pool.entries.contains(where: { $0.isOwn && !$0.isShared }) {
            freshness.forget()
        } else {
            sendQuestion()
        }
    }

    // MARK: For readers

    /// Somebody wants to read a state that has all that is final now.
    mutating func inquire(_ number: UInt64) { inquirers.append((number, freshness.asked)) }

    private mutating func tellInquirers() {
        guard !inquirers.isEmpty else { return }
        let waiting = inquirers
        inquirers = waiting.filter { !isFresh(since: $0.question) }
        effects += waiting.filter { isFresh(since: $0.question) }.map { .isUpToDate($0.number) }
        if !inquirers.isEmpty { askHowFar() }
    }
}
