import Replica

extension SigningObstacle {
    /// What keeps an authority from signing, as the rest of a sentence.
    ///
    /// - Parameter name: of an authority by its index.
    func reason(_ name: (Int) -> String) -> String {
        switch self {
        case .noWord: "the node was not started with --resume-signing"
        case .unheard([]): "the node has only just started"
        case .unheard(let indices):
            "waiting to hear from \(indices.map(name).joined(separator: ", "))"
        case .quorumForgot(let remembering, let needed):
            """
            other authorities lost their votes too: \(remembering) remember their votes, \(needed) \
            are needed
            """
        case .alone:
            "it is the only authority, and blocks after this copy of the chain may have been final"
        case .isBehind: "newer blocks are being fetched first"
        }
    }

    /// What an operator can do.
    var advice: String {
        switch self {
        case .noWord:
            "If no other copy of this node runs anywhere, start it once with --resume-signing."
        case .unheard([]): "Wait."
        case .unheard:
            """
            Connect them. An authority that will not come back can be left out with --without NAME.
            """
        case .quorumForgot:
            "Read 'drec help back-up-and-restore' before you use --give-up-lost-blocks."
        case .alone:
            "Restore the newest copy of chain.sqlite. To give up what came after it, start once "
                + "with --resume-signing --give-up-lost-blocks."
        case .isBehind: "Wait."
        }
    }
}
