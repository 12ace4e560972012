package import Ledger
package import Localization
import SwiftProtobuf
package import Wire

extension ProtoAuthorityChangeStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .proposed: Phrase("Waiting for approvals")
        case .approved: Phrase("Approved")
        case .fixed: Phrase("About to take effect")
        case .inForce: Phrase("In force")
        case .withdrawn: Phrase("Withdrawn")
        case .lapsed: Phrase("Lapsed")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoVoteKind: Labelled {
    package var phrase: Phrase {
        switch self {
        case .notarize: Phrase("To notarize a block")
        case .nullify: Phrase("To skip the view")
        case .finalize: Phrase("To finalize a block")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension DoubleVote.Fault: Phrased {
    package var phrase: Phrase {
        switch self {
        case .conflictingNotarize: Phrase("Notarized two blocks")
        case .conflictingFinalize: Phrase("Finalized two blocks")
        case .nullifyFinalize: Phrase("Voted both to skip a view and to finalize its block")
        }
    }
}
