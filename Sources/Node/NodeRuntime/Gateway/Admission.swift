import FairShares
import Ledger
import LedgerSchema
import Primitives
import Store
import Wire

/// Charges transactions to their senders' shares, whichever way they reach the node.
///
/// The rules limit neither how many transactions an account sends, nor how many documents it
/// commits to without uploading them.
struct Admission: Sendable {
    /// Stands for the senders that the state does not know yet, such as a takeover key.
    static let unknownSender: AccountID = AccountID(0)

    let shares: ShareBook
    let store: ChainStore
    /// Milliseconds since 1970.
    let time: @Sendable () -> UInt64
    let rounds: RoundCharges = RoundCharges()

    /// A small transaction takes more room in tables and queues than its bytes.
    static func weight(of transaction: Transaction) -> Int {
        transaction.steps.reduce(0) { $0 + max(Inbox.size(of: $1), 4_000) }
    }

    /// A group's sender pays for all of its steps.
    ///
    /// - Parameters:
    ///   - sender: the account of a key whose signature has been checked.
    ///   - isForwarded: true if it comes from a peer. Such documents count apart, so that they
    ///     leave the account its uploads at this node.
    /// - Throws: ``FairShares/ShareExceeded``.
    func charge(_ transaction: Transaction, to sender: AccountID, isForwarded: Bool = false)
        async throws
    {
        let now: Timestamp = Timestamp(time() / 1_000)
        let documents: [ProtoTransactionBody] = transaction.steps.map(\.body).filter {
            !$0.commitDocument.commitment.isEmpty
        }
        let byAuthor: [UInt64: [ProtoTransactionBody]] = .init(grouping: documents, by: \.account)
        for (author, bodies) in byAuthor { try await checkThreads(of: bodies, by: author) }
        for (author, bodies) in byAuthor {
            // Anybody can name any author, so the share is the sender's for that author.
            let client: AccountID = isForwarded ? Self.unknownSender : AccountID(author)
            try rounds.charge(bodies.count, of: transaction, author: AccountID(author), at: now) {
                try shares.spend($0, of: .documents, for: .account(sender), client: client, at: now)
            }
        }
        try shares.spend(
            Self.weight(of: transaction), of: .transactions, for: .account(sender), at: now)
    }

    /// A thread that the group itself starts cannot get more documents than a group has steps.
    private func checkThreads(of documents: [ProtoTransactionBody], by author: UInt64) async throws
    {
        for (thread, new) in Dictionary(grouping: documents, by: \.commitDocument.thread)
        where thread > 0 {
            let count: Int = try await store.read {
                try $0.documents([
                    .documentThread: .number(thread - 1), .documentAuthor: .number(author),
                ]).count
            }
            try shares.check(stored: count + new.count, of: .threadDocuments)
        }
    }
}
