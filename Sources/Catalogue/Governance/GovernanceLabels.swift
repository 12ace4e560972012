package import Ledger
import SwiftProtobuf
package import Wire

extension ProtoAuthorityChangeStatus: Labelled {
    package var label: String {
        switch self {
        case .proposed: "Waiting for approvals"
        case .approved: "Approved"
        case .fixed: "About to take effect"
        case .inForce: "In force"
        case .withdrawn: "Withdrawn"
        case .lapsed: "Lapsed"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}

extension ProtoVoteKind: Labelled {
    package var label: String {
        switch self {
        case .notarize: "To notarize a block"
        case .nullify: "To skip the view"
        case .finalize: "To finalize a block"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}

extension DoubleVote.Fault {
    package var label: String {
        switch self {
        case .conflictingNotarize: "Notarized two blocks"
        case .conflictingFinalize: "Finalized two blocks"
        case .nullifyFinalize: "Voted both to skip a view and to finalize its block"
        }
    }
}
