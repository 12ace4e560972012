import Ledger
import Localization
package import NIOCore
package import Primitives
import Synchronization

/// A connection to a node: its public port for queries, its member port for submissions.
package struct NodeClient: Sendable {
    package let publicURL: String
    package let memberURL: String
    package let clock: WallClock
    /// Set if the node runs in this process.
    package var localSurvey: (any DeviceSurvey)?
    /// Nil if the client has no key, and so finds no device whose name is hidden.
    package var nameAccess: NameAccess?
    /// Nil if the node is this same program, or if any version will do.
    package var versionCheck: VersionCheck?
    let transport: any NodeTransport
    /// Receives progress messages for the terminal.
    let note: @Sendable (String) -> Void
    private let knownGenesis: KnownGenesis = .init()

    /// A network never changes its genesis file, so all copies of a client share one request.
    private final class KnownGenesis: Sendable {
        let document: Mutex<GenesisDocument?> = .init(nil)
        let firstRequest: AsyncLock = .init()
    }

    /// - Parameter timeout: the longest wait for a response to start or to continue.
    package init(
        publicURL: String, memberURL: String, timeout: TimeAmount = .seconds(60),
        clock: WallClock = .system, note: @escaping @Sendable (String) -> Void = { _ in }
    ) {
        self.publicURL = publicURL
        self.memberURL = memberURL
        self.clock = clock
        self.note = note
        transport = HTTPTransport(timeout: timeout)
    }

    /// A client of a node in this process. Its requests name the hosts `public` and `member`.
    package init(transport: any NodeTransport, clock: WallClock = .system) {
        publicURL = "http://public"
        memberURL = "http://member"
        note = { _ in }
        self.transport = transport
        self.clock = clock
    }

    /// The largest response that is read, in bytes.
    package static let answerLimit = 64 * 1_024 * 1_024

    /// A node's response, not decoded.
    package struct Answer: Sendable {
        package let status: UInt
        package let bytes: [UInt8]
        /// Seconds after which the request may be repeated.
        let retryAfter: UInt64?
        let location: String?

        package init(
            status: UInt, bytes: [UInt8], retryAfter: UInt64? = nil, location: String? = nil
        ) {
            self.status = status
            self.bytes = bytes
            self.retryAfter = retryAfter
            self.location = location
        }

        /// Nil if the body is not a node's problem document; it may come from a proxy.
        package var problem: V1.Problem? { decoded() }

        func decoded<Value: Decodable>() -> Value? {
            try? CanonicalJSON(parsing: bytes, limit: NodeClient.answerLimit).decoded()
        }
    }

    /// The node's report to its operator; nil if the member port is not reachable.
    package func operationReport() async throws -> WithJSON<V1.Operation>? {
        guard let answer = try? await send(.get, memberURL + MemberResource.operation.path),
            answer.status == 200
        else { return nil }
        return try MemberResource.operation.decode(answer.bytes)
    }

    /// The network's hash, which every transaction names.
    package func network() async throws -> Digest { try await genesis().hash }

    func genesis() async throws -> GenesisDocument {
        if let known = knownGenesis.document.withLock({ $0 }) { return known }
        return try await knownGenesis.firstRequest.run {
            if let known = knownGenesis.document.withLock({ $0 }) { return known }
            let document: GenesisDocument = try await requestGenesis()
            knownGenesis.document.withLock { $0 = document }
            return document
        }
    }

    private func requestGenesis() async throws -> GenesisDocument {
        let genesis = try await bytes(.genesis)
        do {
            return try GenesisDocument(parsing: genesis)
        } catch {
            throw ClientFailure.failed(
                Phrase("The node's genesis file is not valid."), advice: "(\(error))")
        }
    }

    /// The nonce that a key uses next.
    ///
    /// - Parameter gap: the number of nonces to skip, as far as there are enough left.
    package func nextNonce(of key: PublicKey, leavingOut gap: UInt64 = 0) async throws -> Nonce {
        try await Self.nonce(after: find(.key(key))?.highestNonce ?? 0, leavingOut: gap)
    }

    static func nonce(after highest: UInt64, leavingOut gap: UInt64) throws -> Nonce {
        guard highest < .max else {
            throw ClientFailure.failed(Phrase("The key has used its last nonce. Use another key."))
        }
        return Nonce(highest + 1 + min(gap, .max - highest - 1))
    }
}
