import LedgerSchema
import Logging
import OffChainStore
import Synchronization

/// What a node remembers about documents until it stops.
final class DocumentNotes: Sendable {
    /// The fields or one file of a document.
    struct Part: Hashable, Sendable {
        let key: DocumentStore.Key
        let number: Int
    }

    /// A document whose files are still at another node, and a reader's request for it.
    typealias Download = (record: DocumentRecord, authorization: String)

    /// For so long other members are not asked again for something that none of them has.
    private static let lostTime: Duration = .seconds(10)
    private static let lostLimit: Int = 10_000
    /// A download that is dropped is queued again when its document is next opened.
    private static let downloadLimit: Int = 1_024

    let downloads: AsyncStream<Download>
    private let queue: AsyncStream<Download>.Continuation
    private let lost: Mutex<[Part: ContinuousClock.Instant]> = Mutex([:])
    private let damaged: Mutex<[Part: UInt64]> = Mutex([:])
    private let logger: Logger

    init(logger: Logger) {
        let made = AsyncStream<Download>.makeStream(
            bufferingPolicy: .bufferingNewest(Self.downloadLimit))
        downloads = made.stream
        queue = made.continuation
        self.logger = logger
    }

    func download(_ record: DocumentRecord, _ authorization: String) {
        queue.yield((record, authorization))
    }

    func isLost(_ part: Part) -> Bool {
        lost.withLock { $0[part].map { .now - $0 < Self.lostTime } ?? false }
    }

    func noteLost(_ part: Part) {
        lost.withLock { lost in
            if lost.count >= Self.lostLimit { lost = [:] }
            lost[part] = .now
        }
    }

    /// The numbers of the documents that do not match their hashes, ascending.
    var damagedDocuments: [UInt64] { damaged.withLock { Set($0.values).sorted() } }

    func isDamaged(_ part: Part) -> Bool { damaged.withLock { $0[part] != nil } }

    func noteDamaged(_ part: Part, of record: DocumentRecord) {
        guard damaged.withLock({ $0.updateValue(record.position, forKey: part) }) == nil else {
            return
        }
        logger.error("a document is damaged", metadata: ["document": "\(record.position)"])
    }

    func noteIntact(_ part: Part) { damaged.withLock { $0[part] = nil } }

    func forget(_ erased: [DocumentStore.Key]) {
        damaged.withLock { $0 = $0.filter { !erased.contains($0.key.key) } }
    }
}
