import ArgumentParser
import Client
import Primitives

/// The account or device that a profile command acts on.
protocol ProfileSubject: ParsableArguments, SendableMetatype {
    associatedtype ID: ExpressibleByArgument, CustomStringConvertible

    /// Its group of commands.
    static var noun: String { get }
    static var exampleID: String { get }
    /// These arguments in a command's example, with a leading space.
    static var exampleArguments: String { get }
    /// The most recently committed root, which may belong to a future revision.
    static func latestRoot(_ id: ID, _ client: NodeClient) async throws -> Digest?
    /// The roots of all versions, beginning with the latest one.
    static func allRoots(_ id: ID, _ client: NodeClient) async throws -> [Digest]
    /// The device that the action names; none for the account that signs.
    var device: DeviceID? { get }
    func id(_ signing: SigningOptions) throws -> ID
}

/// The account that is acted for.
struct AccountSubject: ProfileSubject {
    static let noun = "account"
    static let exampleID = "A4"
    static let exampleArguments = ""

    static func latestRoot(_ id: AccountID, _ client: NodeClient) async throws -> Digest? {
        try await client.get(.account(id)).profileRoot
    }

    static func allRoots(_ id: AccountID, _ client: NodeClient) async throws -> [Digest] {
        try await client.profileRoots(of: id)
    }

    var device: DeviceID? { nil }
    func id(_ signing: SigningOptions) throws -> AccountID { try signing.account() }
}

/// A device of that account.
struct DeviceSubject: ProfileSubject {
    static let noun = "device"
    static let exampleID = "D5"
    static let exampleArguments = " D5"

    static func latestRoot(_ id: DeviceID, _ client: NodeClient) async throws -> Digest? {
        try await client.first(.revisions(of: id))?.profileRoot
    }

    static func allRoots(_ id: DeviceID, _ client: NodeClient) async throws -> [Digest] {
        try await client.profileRoots(of: id)
    }

    @Argument(help: "The device.") var id: DeviceID

    var device: DeviceID? { id }
    func id(_ signing: SigningOptions) -> DeviceID { id }
}
