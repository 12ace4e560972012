package import Primitives

/// A device that was found by one of its names.
package struct NamedDevice: Equatable, Sendable {
    package let id: DeviceID
    package let owner: AccountID
    /// The hash of its external id.
    package let hash: Digest

    package init(id: DeviceID, owner: AccountID, hash: Digest) {
        self.id = id
        self.owner = owner
        self.hash = hash
    }
}
