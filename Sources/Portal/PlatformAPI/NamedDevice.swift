import Primitives

/// A device that was found by one of its names.
struct NamedDevice: Equatable, Sendable {
    let id: DeviceID
    let owner: AccountID
    /// The hash of its external id.
    let hash: Digest
}
