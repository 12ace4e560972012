package import Client
package import Intake
package import Ledger
package import PortalCore
package import Primitives
package import Wire

/// A file on its way into the ledger; it goes on when the browser is closed and the node restarted.
package struct Job: Sendable {
    /// The content of the file. The numbers are stored.
    package enum Kind: Int64, CaseIterable, Sendable {
        case reads = 1
        case devices = 2
        /// An attestor's own readings, which are compared and never recorded.
        case comparison = 3

        /// One of these is needed to upload such a file.
        package var roles: KeyRoles {
            switch self {
            case .reads: .metering
            case .devices: .devices
            case .comparison: [.attesting, .metering]
            }
        }
    }

    /// The numbers are stored.
    package enum State: Int64, CaseIterable, Sendable {
        /// Uploaded, and looked at by its owner.
        case preview = 0
        case waiting = 1
        case done = 2

        case stopped = 3
    }

    /// Numbers of rows by their result.
    package struct Counts: Equatable, Sendable {
        package var recorded: Int
        package var known: Int
        package var refused: Int
        /// Recorded rows that needed a review or attestation.
        package var held: Int
        package var unattested: Int
        /// Known rows that an earlier upload had left pending a review.
        package var stillHeld: Int
        /// Recorded rows that no approval covered.
        package var waiting: Int
        /// The energy that was issued without an approval.
        package var declaredWattHours: UInt64

        package var result: ImportResult {
            var result: ImportResult = .init()
            result.recorded = recorded
            result.known = known
            result.refused = refused
            result.declaredWattHours = declaredWattHours
            return result
        }

        package init(
            recorded: Int = 0, known: Int = 0, refused: Int = 0, held: Int = 0, unattested: Int = 0,
            stillHeld: Int = 0, waiting: Int = 0, declaredWattHours: UInt64 = 0
        ) {
            self.recorded = recorded
            self.known = known
            self.refused = refused
            self.held = held
            self.unattested = unattested
            self.stillHeld = stillHeld
            self.waiting = waiting
            self.declaredWattHours = declaredWattHours
        }
    }

    package let id: Int64
    package let account: AccountID
    package let publicKey: PublicKey
    /// The signing key, closed by the node's own; nil before its owner has said yes.
    let seed: [UInt8]?
    package let kind: Kind
    /// The file's name where it came from.
    package let name: String
    package let choices: ReadChoices
    package let state: State
    /// Bytes of the file.
    package let done: Int64
    package let size: Int64
    package let counts: Counts
    /// The reason why it stopped.
    package let problem: ImportProblem?
    package let channel: ProtoChannel
    package let made: UInt64
    /// Whether what is recorded gives way to what the file says.
    package let replaces: Bool
    /// The readings that an attestor compares with the file.
    package let evidence: LogIndex?
    /// Nil until it is done, and for a job of an earlier version.
    package var result: ImportResult?

    package var url: PortalURL { .job(id) }
    package var menu: PortalURL { kind == .devices ? .devices : .readings }

    /// Uploads hold private data, so only users who could have sent one may see or discard it.
    package func isOpen(to roles: KeyRoles) -> Bool { !roles.isDisjoint(with: kind.roles) }

    static func place(_ id: Int64) -> Seal.Place { Seal.Place(table: "job", id: "\(id)") }
}
