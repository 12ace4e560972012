import Consensus
import Ledger
import Primitives
import Wire

/// An operator's confirmation that an authority whose votes were lost may sign again (D5).
package struct ResumeConfirmation: Equatable, Sendable {
    /// Names of authorities that will not come back and are not waited for.
    package let without: [String]
    /// What only lost machines knew to be final may be decided anew.
    package let givesUpLostBlocks: Bool

    package init(without: [String] = [], givesUpLostBlocks: Bool = false) {
        self.without = without
        self.givesUpLostBlocks = givesUpLostBlocks
    }

    /// The confirmation with keys instead of names.
    ///
    /// - Throws: ``NodeError/unknownAuthority(_:known:)``.
    func resolved(in authorities: AuthoritySet) throws(NodeError) -> ResumptionWord {
        let names = authorities.members.map(\.name)
        var keys: [PublicKey] = []
        for name in without {
            guard let index = names.firstIndex(of: name),
                let key = authorities.voteKey(of: index)
            else { throw .unknownAuthority(name, known: names) }
            keys.append(key)
        }
        return ResumptionWord(without: keys, givesUpLostBlocks: givesUpLostBlocks)
    }
}
