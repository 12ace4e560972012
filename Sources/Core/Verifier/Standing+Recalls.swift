package import Primitives
package import Wire

extension Standing.Fact {
    /// The facts that a lot's mark adds, for nodes and verifiers alike; none if it is void.
    package static func ofMark(
        on range: DRECRange, isReplaced: Bool, recallIs status: ProtoRecallStatus
    ) -> [Standing.Fact] {
        guard isReplaced || status.isInForce else { return [] }
        let note: Standing.Note = status.isContestable && !isReplaced ? .recallOpen : .recalled
        return [.verdict(.frozen, range), .note(note, range)]
            + (isReplaced ? [.note(.recallReplaced, range)] : [])
    }
}
