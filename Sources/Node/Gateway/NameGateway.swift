package import Ledger
package import LedgerSchema
package import Primitives

/// Hands out the secrets with which owners' names of devices are hashed.
package protocol NameGateway: Sendable {
    /// - Throws: ``GatewayError/notPermitted(_:)`` if the request's signature or pass is invalid.
    func secrets(of owners: [AccountID], for request: NameRequest) async throws -> [OwnerSecrets]

    /// A profile for this node's portal, whose previews have no key; nil if it is not stored.
    ///
    /// - Throws: ``GatewayError/notPermitted(_:)`` if the pass is invalid.
    func profile(_ root: Digest, pass: String) async throws -> [UInt8]?
}

/// The proof that a caller may ask for secrets.
package enum NameRequest: Sendable {
    /// Signed for ``LedgerSchema/NameSecret/requestRoot``.
    case signed(ProfileRequest)
    /// The pass of the node's own portal, which checks its users' permissions itself.
    case portal(pass: String)
}

/// The ways in which one owner's names are hashed.
package struct OwnerSecrets: Equatable, Sendable {
    package let owner: AccountID
    /// Set if the caller may not know the secrets. All else is then empty.
    package var refusal: RefusalCode?
    /// The first one is for new names.
    package var secrets: [Use] = []
    /// The number of devices whose hash has no secret.
    package var plainDevices: Int = 0
    /// An active device whose secret this node lacks.
    package var unknownSecretDevice: DeviceID?

    /// A secret, and the number of devices whose names it hides.
    package struct Use: Equatable, Sendable {
        package let secret: NameSecret
        package let devices: Int

        package init(_ secret: NameSecret, devices: Int) {
            self.secret = secret
            self.devices = devices
        }
    }

    package init(owner: AccountID, refusal: RefusalCode? = nil) {
        self.owner = owner
        self.refusal = refusal
    }
}

extension LedgerGateway {
    package var names: (any NameGateway)? { nil }
}
