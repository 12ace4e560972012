import Foundation
import Gateway
import Ledger
import LedgerSchema
import Primitives
import Wire

/// What operators are told.
struct OperationAnswer: Described {
    let status: OperationStatus
    /// What is wrong, the worst first.
    let troubles: [NodeTrouble]

    static let fields = Fields<Self>("Operation") {
        Field("troubles", .list(trouble)) { $0.troubles }
        Field("authoritiesNeeded", .small) { $0.status.quorum }
        Field("headAgeMilliseconds", .optional(.number)) { $0.status.headAgeMilliseconds }
        Field("clockLagMilliseconds", .optional(.small)) { $0.status.clockLagMilliseconds }
        Field("agreement", .optional(agreement)) { $0.status.agreement }
        Field("authorities", .list(authority)) { $0.status.authorities }
        Field("lostViews", .list(lostView)) { $0.status.lostViews }
        Field("evidence", .list(evidence)) { $0.status.evidence }
        Field("finality", finality) { $0.status.finality }
        Field("disk", disk) { $0.status.disk }
        Field("observers", .small) { $0.status.observerCount }
        Field("clockOffsetMilliseconds", .optional(.small)) { $0.status.clockOffsetMilliseconds }
        Field("uptimeMilliseconds", .number) { $0.status.uptimeMilliseconds }
        Field("webhooks", .list(webhook)) { $0.status.webhooks }
        Field("runningKeys", Kind.list(.hash).later { $0.isEmpty }) {
            $0.status.running?.map { Data($0.bytes) } ?? []
        }
        Field("stalledBecause", .optional(.text), "In one line.") { $0.status.stalledBecause }
    }

    private static let trouble = Kind<NodeTrouble>.object {
        Field("kind", .text, "A word for programs; later versions have more.") { $0.kind.rawValue }
        Field("reason", .text, "What is wrong.") { $0.reason }
        Field("advice", .text, "What to do.") { $0.advice }
    }

    private static let agreement = Kind<OperationStatus.Agreement>.object {
        ChainAnswers.place.of { ($0.epoch, $0.view) }
        Field("leader", .small) { $0.leader }
        Field("own", .optional(.small)) { $0.ownIndex }
        Field("busy", .flag) { $0.isBusy }
        Field("behind", .flag) { $0.isBehind }
        Field("silentBecause", .optional(.text), "Why.") { $0.silentBecause }
    }

    private static let authority = Kind<OperationStatus.Authority>.object {
        Field("name", .text, "A name.") { $0.name }
        Field("self", .flag) { $0.isSelf }
        Field("connected", .flag) { $0.isConnected }
        Field("address", .optional(.text), "host:port") { $0.address }
        Field("lastVote", .optional(.record(ChainAnswers.place))) { $0.lastVote }
        Field("lastVoteTime", .optional(.milliseconds)) { $0.lastVoteMilliseconds }
        Field("silent", .flag) { $0.isSilent }
        Field("lastFailure", .optional(.text), "Why.") { $0.lastFailure }
        Field("version", .optional(.text), "The program version that it reports.") {
            $0.program?.version
        }
        Field("rules", .optional(.number)) { $0.program?.rules }
    }

    private static let lostView = Kind<OperationStatus.LostView>.object {
        ChainAnswers.place.of { ($0.epoch, $0.view) }
        Field("leader", .text, "A name.") { $0.leader }
        Field("reason", .text, "Why.") { $0.reason }
        Field("time", .milliseconds) { $0.milliseconds }
    }

    private static let evidence = Kind<OperationStatus.Evidence>.object {
        Field("authority", .text, "A name.") { $0.authority }
        Field("seat", .small) { $0.votes.seat }
        Field("fault", .text, "What was signed twice.") { $0.votes.fault.rawValue }
        ChainAnswers.place.of { ($0.votes.epoch, $0.votes.view) }
        Field("time", .milliseconds) { $0.milliseconds }
        Field("reportedByEntry", .optional(.entry)) { $0.reportedBy?.rawValue }
        Field("votes", .bytes) { $0.votes.report.canonicalBytes }
    }

    private static let finality = Kind<OperationStatus.Finality>.object {
        Field("count", .small) { $0.count }
        Field("medianMicroseconds", .optional(.small)) { microseconds($0.medianMilliseconds) }
        Field("p99Microseconds", .optional(.small)) { microseconds($0.p99Milliseconds) }
    }

    private static let disk = Kind<OperationStatus.Disk>.object {
        Field("chainBytes", .number) { $0.chainBytes }
        Field("freeBytes", .optional(.number)) { $0.freeBytes }
    }

    private static let webhook = Kind<OperationStatus.Webhook>.object {
        Field("id", .text, "16 hexadecimal digits.") { $0.id }
        Field("host", .text, "Of its address.") { $0.host }
        Field("place", .optional(.text), "In the format of Last-Event-ID.") { $0.place }
        Field("failures", .number) { $0.failures }
        Field("lastFailure", .optional(.text), "Why.") { $0.lastFailure }
        Field("lastSuccess", .optional(.milliseconds)) { $0.lastSuccess }
        Field("givenUpBecause", .optional(.text), "Why delivery has stopped.") {
            $0.givenUpBecause
        }
    }

    /// Whole microseconds: the project's JSON has no fractions.
    private static func microseconds(_ milliseconds: Double?) -> Int64? {
        milliseconds.flatMap { Int64(exactly: ($0 * 1_000).rounded()) }
    }
}
