/// The reason why a host was not contacted.
package enum AddressError: Error, Equatable, CustomStringConvertible {
    case noAddress
    case slowLookUp
    case privateAddress

    package var description: String {
        switch self {
        case .noAddress: "the host has no address"
        case .slowLookUp: "the host's address was not found in time"
        case .privateAddress: "the host is on this machine or in a private network"
        }
    }
}
