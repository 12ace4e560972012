package import Ledger
package import Primitives

/// Private profiles, which only the member port serves.
extension NodeClient {
    package func putProfile(_ profile: Profile) async throws {
        let answer = try await send(
            .put, memberURL + MemberResource.profiles, body: profile.json.canonicalBytes,
            type: "application/json")
        guard answer.status == 204 else { throw failure(answer, MemberResource.profiles) }
    }

    /// Stores profiles in as few requests as the node takes.
    func putProfiles(_ profiles: [Profile]) async throws {
        var rest = profiles[...]
        while !rest.isEmpty {
            var bytes = #"{"profiles":[]}"#.utf8.count
            var documents: [CanonicalJSON] = []
            for profile in rest.prefix(Profile.batchLimit) {
                let json = profile.json
                bytes += json.canonicalBytes.count + 1
                guard bytes <= Profile.byteLimit else { break }
                documents.append(json)
            }
            guard documents.count > 1 else {
                try await putProfile(rest.removeFirst())
                continue
            }
            let body: CanonicalJSON = ["profiles": .array(documents)]
            let answer = try await send(
                .post, memberURL + MemberResource.profiles, body: body.canonicalBytes,
                type: "application/json")
            // A node of 0.6.0 takes one at a time, and syncs those that arrive together once.
            if [404, 405].contains(answer.status) {
                return try await forEachAtOnce(rest, atMost: KeptProfiles.atOnce, putProfile)
            }
            guard answer.status == 204 else { throw failure(answer, MemberResource.profiles) }
            rest.removeFirst(documents.count)
        }
    }

    /// A profile that the node stores; nil if it has none or it was erased.
    ///
    /// - Parameter key: of the owner, a delegate or the initiative; others may not read it.
    package func profile(root: Digest, by key: SigningKey) async throws -> [UInt8]? {
        // Good for some minutes.
        let request = ProfileRequest(
            root: root, time: SystemClock.now, network: try await network(), signedBy: key)
        let answer = try await send(
            .get, memberURL + MemberResource.profile(root), authorization: request.authorization)
        if answer.status == 404 { return nil }
        guard answer.status == 200 else { throw failure(answer, MemberResource.profiles) }
        return answer.bytes
    }

    /// Erases a profile at its owner's request.
    package func eraseProfile(root: Digest, by key: SigningKey) async throws {
        let payload = try await network().bytes + root.bytes
        let body: CanonicalJSON = [
            "publicKey": .string(key.publicKey.hex),
            "signature": .string(key.sign(.profileErasure, payload).bytes.hex),
        ]
        let answer = try await send(
            .post, memberURL + MemberResource.erasure(of: root), body: body.canonicalBytes,
            type: "application/json")
        guard answer.status == 204 else { throw failure(answer, MemberResource.profiles) }
    }
}
