/// A key that signs for an account. It may be on a hardware token, so signing can fail.
package protocol AccountKey: Sendable {
    var publicKey: PublicKey { get }

    /// Signs `0x00 ‖ tag ‖ 0x00 ‖ payload`.
    func signature(_ tag: HashTag, _ payload: [UInt8]) throws -> Signature
}

extension SigningKey: AccountKey {
    package func signature(_ tag: HashTag, _ payload: [UInt8]) -> Signature { sign(tag, payload) }
}
