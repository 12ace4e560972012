import Client
import Primitives
import Synchronization

/// An account's key on a hardware token.
final class TokenKey: AccountKey {
    /// What to do if the token has no key of that name, or has one.
    enum Creation { case never, ifMissing, always }

    /// By URI, so that a command asks for the PIN once.
    private static let opened: Mutex<[String: TokenKey]> = Mutex([:])

    let publicKey: PublicKey
    private let session: Mutex<TokenSession>

    static func open(_ uri: String, creating creation: Creation) throws -> TokenKey {
        if creation != .always, let known = opened.withLock({ $0[uri] }) { return known }
        let key: TokenKey = try TokenKey(uri, creation)
        opened.withLock { $0[uri] = key }
        return key
    }

    private init(_ uri: String, _ creation: Creation) throws {
        let address: TokenAddress = try TokenAddress(uri)
        let name: String = address.object
        let session: TokenSession = try TokenSession(address, mayWrite: creation != .never)
        if try session.publicKey() == nil {
            if creation != .never { try session.generate() }
        } else if creation == .always {
            throw ClientFailure.failed("the token already has a key \(name)")
        }
        guard let key = try session.publicKey().flatMap({ PublicKey(bytes: $0) }) else {
            throw ClientFailure.failed("the token has no key \(name): make it with drec key new")
        }
        publicKey = key
        self.session = Mutex(session)
    }

    /// A faulty token's signature can reveal its key, so one that is wrong is never sent.
    func signature(_ tag: HashTag, _ payload: [UInt8]) throws -> Signature {
        let message: [UInt8] = tag.prefix + payload
        let bytes: [UInt8] = try session.withLock { try $0.sign(message) }
        guard let signature = Signature(bytes: bytes), publicKey.verifies(signature, tag, payload)
        else { throw ClientFailure.failed("the token's signature does not match its public key") }
        return signature
    }
}
