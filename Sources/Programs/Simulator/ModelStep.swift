import Consensus
import Primitives

/// One observed step of a node, for the model in `Tests/ConsensusModel` to accept or reject.
package struct ModelStep: Encodable, Sendable {
    enum Action: String, Encodable {
        /// Facts about the run: a lying node, an epoch's members, a block's header.
        case liar, committee, block
        /// A node signs a vote or accepts a certificate, makes it durable, or sends its vote.
        case sign, accept, store, send
        /// A node starts from its disk, enters a view, or writes a final block.
        case start, enter, commit
        /// D5: a node loses its disk, or signs again above a view.
        case lose, resume
    }

    let action: Action
    var node: Int?
    var epoch: UInt64?
    var view: UInt64?
    var kind: String?
    var isCertificate: Bool?
    var parentView: UInt64?
    var block: String?
    var parent: String?
    var isBoundary: Bool?
    var members: [Int]?

    init(_ action: Action, node: Int? = nil, epoch: UInt64? = nil, view: UInt64? = nil) {
        self.action = action
        self.node = node
        self.epoch = epoch
        self.view = view
    }

    init(_ action: Action, node: Int, _ record: Record) {
        let position: Position = record.position
        self.init(action, node: node, epoch: position.epoch.rawValue, view: position.view.rawValue)
        let subject: VoteSubject?
        switch record {
        case .vote(let vote): subject = vote.subject
        case .certificate(let certificate):
            subject = certificate.subject
            isCertificate = true
        }
        switch record.kind {
        case .notarize: kind = "notarize"
        case .nullify: kind = "nullify"
        case .finalize: kind = "finalize"
        }
        parentView = subject?.parentView.rawValue
        block = subject?.blockHash.hex
    }
}
