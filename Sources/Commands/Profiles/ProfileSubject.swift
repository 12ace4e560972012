import ArgumentParser
import Primitives

/// What a profile is about, as the verbs that change it are told.
protocol ProfileSubject: ParsableArguments, SendableMetatype {
    associatedtype ID: ExpressibleByArgument, CustomStringConvertible

    /// Its group of verbs.
    static var noun: String { get }
    static var exampleID: String { get }
    /// What a verb's example has for these arguments, behind a blank.
    static var exampleArguments: String { get }
    /// Where the node tells the root that was committed to last, which may be a planned one.
    static func latest(_ id: ID) -> String
    /// The device that the action names; none for the account that signs.
    var device: DeviceID? { get }
    func id(_ signing: SigningOptions) throws -> ID
}

/// The account that is acted for.
struct AccountSubject: ProfileSubject {
    static let noun = "account"
    static let exampleID = "A4"
    static let exampleArguments = ""
    static func latest(_ id: AccountID) -> String { "/v1/accounts/\(id)" }

    var device: DeviceID? { nil }
    func id(_ signing: SigningOptions) throws -> AccountID { try signing.account() }
}

/// A device of that account.
struct DeviceSubject: ProfileSubject {
    static let noun = "device"
    static let exampleID = "D5"
    static let exampleArguments = " D5"
    static func latest(_ id: DeviceID) -> String { "/v1/devices/\(id)/revisions?limit=1" }

    @Argument(help: "The device.") var id: DeviceID

    var device: DeviceID? { id }
    func id(_ signing: SigningOptions) -> DeviceID { id }
}
