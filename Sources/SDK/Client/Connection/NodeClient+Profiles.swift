package import Ledger
package import Primitives

/// Private profiles, which only the member port serves.
extension NodeClient {
    package func putProfile(_ profile: Profile) async throws {
        let answer = try await send(
            .put, memberURL + MemberResource.profiles, body: profile.bytes,
            type: "application/json")
        guard answer.status == 204 else { throw failure(answer, MemberResource.profiles) }
    }

    /// Stores profiles in as few requests as the node takes.
    func putProfiles(_ profiles: [Profile]) async throws {
        // In the registry's order, so that each of its commits writes fewer pages.
        let documents = profiles.map { (profile: $0, root: $0.root, json: $0.bytes) }
            .sorted { $0.root < $1.root }
        let (head, tail) = (Array(#"{"profiles":["#.utf8), Array("]}".utf8))
        let batches = documents.batched(upTo: Profile.batchLimit).flatMap { documents in
            documents.batched(upTo: Profile.byteLimit - head.count - tail.count) {
                $0.json.count + 1
            }
        }
        try await forEachAtOnce(batches, atMost: 10) { batch in
            guard batch.count > 1 else { return try await putProfile(batch[0].profile) }
            let answer = try await send(
                .post, memberURL + MemberResource.profiles,
                body: head + batch.map(\.json).joined(separator: [UInt8(ascii: ",")]) + tail,
                type: "application/json")
            guard answer.status == 204 else { throw failure(answer, MemberResource.profiles) }
        }
    }

    /// A profile that the node stores; nil if it has none or it was erased.
    ///
    /// - Parameter key: of the owner, a delegate or the initiative; others may not read it.
    package func profile(root: Digest, by key: any AccountKey) async throws -> [UInt8]? {
        try await profile(root: root, with: NameAccess(key: key))
    }

    func profile(root: Digest, with access: NameAccess) async throws -> [UInt8]? {
        let answer = try await send(
            .get, memberURL + MemberResource.profile(root),
            authorization: access.authorization(self, root: root))
        if answer.status == 404 { return nil }
        guard answer.status == 200 else { throw failure(answer, MemberResource.profiles) }
        return answer.bytes
    }

    /// Erases a profile at its owner's request.
    package func eraseProfile(root: Digest, by key: any AccountKey) async throws {
        let payload = try await network().bytes + root.bytes
        let body: CanonicalJSON = [
            "publicKey": .string(key.publicKey.hex),
            "signature": .string(try key.signature(.profileErasure, payload).bytes.hex),
        ]
        let answer = try await send(
            .post, memberURL + MemberResource.erasure(of: root), body: body.canonicalBytes,
            type: "application/json")
        guard answer.status == 204 else { throw failure(answer, MemberResource.profiles) }
    }
}
