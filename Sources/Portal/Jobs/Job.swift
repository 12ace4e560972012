import Client
import Intake
import Ledger
import Primitives
import Wire

/// A file on its way into the ledger; it goes on when the browser is closed and the node restarted.
struct Job: Sendable {
    enum Kind: Int64, CaseIterable, Sendable {
        case reads = 1
        case devices = 2
        /// An attestor's own readings, which are compared and never recorded.
        case comparison = 3

        /// One of these is needed to upload such a file.
        var roles: KeyRoles {
            switch self {
            case .reads: .metering
            case .devices: .devices
            case .comparison: [.attesting, .metering]
            }
        }
    }

    enum State: Int64, CaseIterable, Sendable {
        /// Uploaded, and looked at by its owner.
        case preview = 0
        case waiting = 1
        case done = 2

        case stopped = 3
    }

    /// Numbers of rows by their result.
    struct Counts: Equatable, Sendable {
        var recorded = 0
        var known = 0
        var refused = 0
        /// Recorded rows that needed a review or attestation.
        var held = 0
        var unattested = 0
        /// Known rows that an earlier upload had left pending a review.
        var stillHeld = 0
    }

    let id: Int64
    let account: AccountID
    let publicKey: PublicKey
    /// The signing key, closed by the node's own; nil before its owner has said yes.
    let seed: [UInt8]?
    let kind: Kind
    /// The file's name where it came from.
    let name: String
    let choices: ReadChoices
    let state: State
    /// Bytes of the file.
    let done: Int64
    let size: Int64
    let counts: Counts
    /// The reason why it stopped.
    let problem: ImportProblem?
    let channel: ProtoChannel
    let made: UInt64
    /// Whether what is recorded gives way to what the file says.
    let replaces: Bool
    /// The readings that an attestor compares with the file.
    let evidence: LogIndex?

    var url: PortalURL { .job(id) }
    var menu: PortalURL { kind == .devices ? .devices : .readings }

    /// Uploads hold private data, so only users who could have sent one may see or discard it.
    func isOpen(to roles: KeyRoles) -> Bool { !roles.isDisjoint(with: kind.roles) }

    static func place(_ id: Int64) -> Seal.Place { Seal.Place(table: "job", id: "\(id)") }
}
