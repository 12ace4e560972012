import Foundation
import Primitives

extension ProofFile {
    /// The file: canonical JSON (RFC 8785), sealed by the hash of all else that is in it.
    package var bytes: [UInt8] { sealed(members(state: .array(state.map(\.json)))) }

    /// Reads a file that is written in exactly this way, to the byte.
    ///
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/format``.
    package init(parsing bytes: [UInt8]) throws(ProofFailure) {
        let value: CanonicalJSON
        do {
            value = try CanonicalJSON(parsing: bytes, limit: ProofFile.byteLimit)
        } catch {
            throw ProofFailure(.format, error.description)
        }
        let root = try ProofMembers(
            value, "",
            [
                "mediaType", "network", "subject", "transitions", "head", "log", "entries",
                "reads", "state", "sha256",
            ])
        let mediaType = try root.string("mediaType")
        guard let version = Version.allCases.first(where: { $0.mediaType == mediaType }) else {
            let known = Version.allCases.map(\.mediaType).joined(separator: " or ")
            throw ProofFailure(.format, "mediaType: must be \(known); newer programs know more")
        }
        let (subject, depth) = try ProofFile.subject(try root.value("subject"), in: version)
        guard let network = Digest(hex: try root.string("network")) else {
            throw ProofFailure(.format, "network: must be 64 hexadecimal digits")
        }
        let log = try ProofMembers(
            try root.value("log"), "log", ["checkpoint", "earlier"])
        self.init(
            network: network, subject: subject,
            transitions: try root.list("transitions", Transition.init),
            head: try VotedHeader(try root.value("head"), "head"),
            checkpoint: try log.optional("checkpoint") { value, path throws(ProofFailure) in
                guard let text = value.string else {
                    throw ProofFailure(.format, "\(path): must be a string or null")
                }
                return text
            },
            earlier: try log.optional("earlier", EarlierLog.init),
            entries: try root.list("entries", Entry.init),
            reads: subject.partVersion == .eighth ? [] : try root.list("reads", Read.init),
            state: try root.list("state", Leaf.init),
            version: version)
        self.depth = depth
        if subject.partVersion == .eighth { groups = try root.list("reads", ReadGroup.init) }
        _ = try root.digest("sha256")
        // One way to write it: order, blanks, escapes, numbers, letters of hexadecimal digits, and
        // the seal. Leaves have only base64, whose spelling is checked already.
        guard sealed(members(state: try root.value("state"))) == bytes else {
            throw ProofFailure(.format, "not in canonical form, or changed since it was sealed")
        }
    }

    private static func subject(
        _ value: CanonicalJSON, in version: Version
    ) throws(ProofFailure) -> (ProofSubject, ProofDepth) {
        let hasDepth = version >= .sixth && version != .eighth && value.object?["depth"] != nil
        let named = try ProofMembers(
            value, "subject", hasDepth ? ["depth", "kind", "id"] : ["kind", "id"])
        guard
            let subject = ProofSubject(kind: try named.string("kind"), id: try named.string("id")),
            subject.isKnown(to: version)
        else { throw ProofFailure(.format, "subject: no id of its kind") }
        guard hasDepth else { return (subject, .readings) }
        guard let depth = ProofDepth(rawValue: try named.string("depth")), depth != .readings,
            subject.hasEnergy, !subject.isPart
        else {
            throw ProofFailure(.format, "subject.depth: issuance, holdings or totals, for D-RECs")
        }
        return (subject, depth)
    }

    /// An upper bound of the number of ``bytes``, within a few percent, without encoding the file.
    package var byteBound: Int {
        // Each allowance covers an object's member names, numbers and base64 padding.
        func size(_ allowance: Int, _ parts: Data..., hashes: Int = 0) -> Int {
            allowance + parts.reduce(hashes * Digest.byteCount) { $0 + $1.count } * 4 / 3
        }
        var sum = size(640, head.header, head.certificate, hashes: earlier?.consistency.count ?? 0)
        sum += 6 * (checkpoint?.utf8.count ?? 0)
        for one in transitions {
            sum += size(64, one.block.header, one.block.certificate, one.nextAuthorities)
        }
        for one in entries {
            let hashes = one.inclusion.count + 2 * one.signatures.count
            sum += size(100, one.body, one.receipt, hashes: hashes)
        }
        for one in reads {
            let hashes = one.placementInclusion.count + one.recordInclusion.count
            sum += size(136, one.placement, one.record, hashes: hashes)
        }
        for one in groups {
            sum += size(
                128, one.placements, one.records,
                hashes: one.placementHashes.count + one.recordHashes.count)
        }
        for one in state {
            sum += size(64, one.key, one.value, one.bitmap, hashes: one.siblings.count)
        }
        return sum
    }

    private func members(state: CanonicalJSON) -> [String: CanonicalJSON] {
        var named: [String: CanonicalJSON] = [
            "kind": .string(subject.kind), "id": .string(subject.id),
        ]
        if depth != .readings { named["depth"] = .string(depth.rawValue) }
        return [
            "mediaType": .string(version.mediaType),
            "network": .string(network.hex),
            "subject": .object(named),
            "transitions": .array(transitions.map(\.json)),
            "head": head.json,
            "log": [
                "checkpoint": checkpoint.map { .string($0) } ?? .null,
                "earlier": earlier?.json ?? .null,
            ],
            "entries": .array(entries.map(\.json)),
            "reads": .array(reads.map(\.json) + groups.map(\.json)),
            "state": state,
        ]
    }

    /// Writes the members once, and inserts their hash where its name belongs.
    private func sealed(_ members: [String: CanonicalJSON]) -> [UInt8] {
        let name: String = "sha256"
        var bytes: [UInt8] = []
        bytes.reserveCapacity(byteBound)
        CanonicalJSON.object(members.filter { $0.key < name }).write(into: &bytes)
        // A comma replaces the braces between the two halves.
        bytes.removeLast()
        let joint: Int = bytes.count
        CanonicalJSON.object(members.filter { $0.key > name }).write(into: &bytes)
        bytes[joint] = UInt8(ascii: ",")
        let seal: String = Base64.encode(Digest.sha256(bytes).bytes)
        bytes.insert(contentsOf: #","\#(name)":"\#(seal)""#.utf8, at: joint)
        return bytes
    }
}

extension ProofFile.VotedHeader {
    fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
        let members = try ProofMembers(value, path, ["header", "certificate"])
        self.init(
            header: try members.data("header"), certificate: try members.data("certificate"))
    }

    fileprivate var json: CanonicalJSON {
        ["header": .base64(header), "certificate": .base64(certificate)]
    }
}

extension ProofFile.Transition {
    fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
        let members = try ProofMembers(
            value, path, ["header", "certificate", "nextAuthorities"])
        self.init(
            block: ProofFile.VotedHeader(
                header: try members.data("header"),
                certificate: try members.data("certificate")),
            nextAuthorities: try members.data("nextAuthorities"))
    }

    fileprivate var json: CanonicalJSON {
        [
            "header": .base64(block.header), "certificate": .base64(block.certificate),
            "nextAuthorities": .base64(nextAuthorities),
        ]
    }
}

extension ProofFile.EarlierLog {
    fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
        let members = try ProofMembers(value, path, ["size", "root", "consistency"])
        self.init(
            size: try members.number("size"), root: try members.digest("root"),
            consistency: try members.digests("consistency"))
    }

    fileprivate var json: CanonicalJSON {
        [
            "size": .unsigned(size), "root": .base64(root.bytes),
            "consistency": .base64(consistency),
        ]
    }
}

extension ProofFile.Entry {
    fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
        let members = try ProofMembers(
            value, path, ["index", "body", "signatures", "receipt", "inclusion"])
        let bytes = try members.data("signatures")
        guard bytes.count.isMultiple(of: Signature.byteCount) else {
            throw ProofFailure(.format, "\(path).signatures: not of 64 bytes each")
        }
        let starts = stride(from: bytes.startIndex, to: bytes.endIndex, by: Signature.byteCount)
        self.init(
            index: try members.number("index"), body: try members.data("body"),
            signatures: starts.compactMap {
                Signature(bytes: bytes[$0..<$0 + Signature.byteCount])
            },
            receipt: try members.data("receipt"), inclusion: try members.digests("inclusion"))
    }

    fileprivate var json: CanonicalJSON {
        [
            "index": .unsigned(index), "body": .base64(body),
            "signatures": .base64(signatures.flatMap(\.bytes)), "receipt": .base64(receipt),
            "inclusion": .base64(inclusion),
        ]
    }
}

extension ProofFile.Read {
    fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
        let members = try ProofMembers(
            value, path,
            [
                "entry", "position", "placement", "placementInclusion", "record",
                "recordInclusion",
            ])
        guard let position = UInt32(exactly: try members.number("position")) else {
            throw ProofFailure(.format, "\(path).position: too large")
        }
        self.init(
            entry: try members.number("entry"), position: position,
            placement: try members.data("placement"),
            placementInclusion: try members.digests("placementInclusion"),
            record: try members.data("record"),
            recordInclusion: try members.digests("recordInclusion"))
    }

    fileprivate var json: CanonicalJSON {
        [
            "entry": .unsigned(entry), "position": .unsigned(UInt64(position)),
            "placement": .base64(placement), "placementInclusion": .base64(placementInclusion),
            "record": .base64(record), "recordInclusion": .base64(recordInclusion),
        ]
    }
}

extension ProofFile.ReadGroup {
    fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
        let members = try ProofMembers(
            value, path, ["entry", "placements", "placementHashes", "records", "recordHashes"])
        self.init(
            entry: try members.number("entry"), placements: try members.data("placements"),
            placementHashes: try members.digests("placementHashes"),
            records: try members.data("records"),
            recordHashes: try members.digests("recordHashes"))
    }

    fileprivate var json: CanonicalJSON {
        [
            "entry": .unsigned(entry), "placements": .base64(placements),
            "placementHashes": .base64(placementHashes),
            "records": .base64(records), "recordHashes": .base64(recordHashes),
        ]
    }
}

extension ProofFile.Leaf {
    fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
        let members = try ProofMembers(value, path, ["key", "value", "bitmap", "siblings"])
        self.init(
            key: try members.data("key"), value: try members.data("value"),
            bitmap: try members.data("bitmap"), siblings: try members.digests("siblings"))
    }

    fileprivate var json: CanonicalJSON {
        [
            "key": .base64(key), "value": .base64(value), "bitmap": .base64(bitmap),
            "siblings": .base64(siblings),
        ]
    }
}

extension CanonicalJSON {
    fileprivate static func base64(_ bytes: some ContiguousBytes) -> CanonicalJSON {
        .string(Base64.encode(bytes))
    }

    /// Hashes one after the other.
    fileprivate static func base64(_ digests: [Digest]) -> CanonicalJSON {
        var bytes: [UInt8] = Array(repeating: 0, count: digests.count * Digest.byteCount)
        bytes.withUnsafeMutableBytes { buffer in
            for (index, digest) in digests.enumerated() {
                digest.store(into: buffer, at: index * Digest.byteCount)
            }
        }
        return .string(Base64.encode(bytes))
    }
}
