import Catalogue
import Ledger
import Primitives
import Wire

/// An account's status and ties, as a node reports them.
struct Party {
    let id: String
    let isActive: Bool
    /// Nil unless it is of a kind that attests.
    let role: AttestorRole?
    /// Its sponsor and its delegates.
    private let ties: Set<String>

    init(_ json: CanonicalJSON) {
        id = json.text("id")
        isActive = ProtoAccountStatus(word: json.text("status")) == .active
        role = ProtoAccountKind(word: json.text("kind"))?.attests
        ties = Set([json.text("sponsor")] + (json["delegates"]?.array ?? []).compactMap(\.string))
    }

    func isIndependent(of other: Party) -> Bool {
        id != other.id && !ties.contains(other.id) && !other.ties.contains(id)
    }
}
