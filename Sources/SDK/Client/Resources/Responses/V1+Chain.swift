package import Ledger
package import Primitives
package import Wire

extension V1 {
    /// A node's head and readiness.
    package struct Status: Response {
        package let advice: String?
        package let authorities: [String]
        package let epoch: UInt64
        package let headHash: Digest
        package let headTime: PreciseTime
        package let height: Height
        package let history: History?
        package let logRoot: Digest
        package let logSize: UInt64
        package let network: Network
        package let notReadyBecause: String?
        package let pendingTransactions: Int
        package let ready: Bool
        package let stateRoot: Digest
        package let version: String
        package let view: UInt64
        package let warning: String?
    }

    /// The name and hash of a network.
    package struct Network: Response {
        package let hash: Digest
        package let name: String
    }

    /// The start of the history on a node that holds only its end.
    package struct History: Response {
        package let afterBlock: Height
        package let firstEntry: LogIndex
        package let time: PreciseTime
    }

    /// A block without its transactions.
    package struct Block: Response {
        package let authoritiesHash: Digest
        package let epoch: UInt64
        package let finalization: Finalization
        package let firstEntry: LogIndex
        package let hash: Digest
        package let height: Height
        package let logRoot: Digest
        package let logSize: UInt64
        package let nextAuthoritiesHash: Digest
        package let parametersHash: Digest
        package let parentHash: Digest
        package let proposer: Int
        package let stateRoot: Digest
        package let time: PreciseTime
        package let transactionCount: UInt64
        package let view: UInt64
    }

    /// The votes that made a block final.
    package struct Finalization: Response {
        package let epoch: UInt64
        package let parentView: UInt64
        package let signatures: [String]
        package let signers: [Int]
        package let view: UInt64
    }

    /// A final transaction and its events.
    package struct Transaction: Response {
        package let id: Digest
        package let entry: LogIndex
        package let account: AccountID
        package let action: Action
        package let block: Height
        package let channel: ProtoChannel
        package var conditions: [Condition]?
        package let events: Events
        package var group: GroupPlace?
        package let notAfter: Timestamp
        package let readsCount: Int
        package let readsRoot: Digest?
        package var refersBack: Int?
        package var round: Round?
        package let signers: [TransactionSigner]
        package let time: Timestamp
    }

    /// A step's place in its group.
    package struct GroupPlace: Response {
        package let firstEntry: LogIndex
        package let hash: Digest
        package let position: Int
        package let steps: Int
    }

    /// The round of an operation that an entry starts.
    package struct Round: Response {
        package let isLast: Bool
        package let number: Int
        package let operation: String
        package let previousEntry: LogIndex?
        package let role: KeyRoles
        package let userData: String
    }

    /// A subject that had not changed since an entry's author read it.
    package struct Condition: Response {
        package let number: UInt64
        package let readBefore: UInt64
        package let subject: String
    }

    /// A key that signed a transaction.
    package struct TransactionSigner: Response {
        package let nonce: UInt64
        package let publicKey: PublicKey
    }

    /// A transaction that is not final.
    package struct PendingTransaction: Response {
        package let id: Digest
        package let problem: Problem?
        package let status: TransactionStatus?
    }

    /// The result of looking up an identifier.
    package struct Found: Response {
        package let id: String
        package let kind: String
        package let path: String
    }

    /// An error response (RFC 9457).
    package struct Problem: Response {
        package let code: String
        package let detail: String
        package let errors: [ProblemLocation]
        package let excess: UInt64?
        package let history: History?
        package let limit: UInt64?
        package let refusal: Int?
        package let status: Int
        package let title: String
    }

    /// The parameter or field that caused a problem.
    package struct ProblemLocation: Response {
        package let detail: String
        package let parameter: String?
        package let pointer: String?
    }
}
