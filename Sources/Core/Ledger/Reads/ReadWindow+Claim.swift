package import Primitives
import Wire

/// The two names of a claim to energy (L3). Both are SHA-256 over RFC 8785 text, so that whoever
/// has a read can compute them with any language's JSON.
extension ReadWindow {
    /// How the energy was told: the name of the read's kind.
    package var methodID: String {
        switch kind {
        case .history: "history"
        case .delta: "delta"
        case .aggregate: "aggregate"
        default: "unknown"
        }
    }

    /// `SHA-256(JCS({device_did, start_ts, end_ts, quantity_wh, method_id}))`
    ///
    /// Times are seconds since 1970, UTC. A number above 2⁵³ − 1 would be a decimal string; no
    /// accepted read has one.
    ///
    /// - Parameter network: the network's hash, which the device's DID names.
    package func evidenceHash(network: Digest) -> Digest {
        evidenceHash(did: did(network))
    }

    /// `SHA-256(JCS({device_did, start_ts, end_ts, quantity_wh, evidence_hash}))`
    ///
    /// - Parameter evidence: ``evidenceHash(network:)``, where it is at hand.
    package func claimID(network: Digest, evidence: Digest? = nil) -> Digest {
        claimID(did: did(network), evidence: evidence ?? evidenceHash(network: network))
    }

    /// The claim ids of many windows; a device's DID is made once for each run of its windows.
    package static func claimIDs(of windows: [ReadWindow], network: Digest) -> [Digest] {
        var last: (device: DeviceID, did: String)?
        return windows.map { window in
            let did = last?.device == window.device ? last?.did ?? "" : window.did(network)
            last = (window.device, did)
            return window.claimID(did: did, evidence: window.evidenceHash(did: did))
        }
    }

    private func did(_ network: Digest) -> String {
        DeviceDID(device, network: network).description
    }

    private func evidenceHash(did: String) -> Digest { hash(did, "method_id", methodID) }

    private func claimID(did: String, evidence: Digest) -> Digest {
        hash(did, "evidence_hash", evidence.hex)
    }

    /// Writes the text directly, because nodes hash every attested reading: no value needs
    /// escaping, and both names sort between `end_ts` and `quantity_wh`.
    private func hash(_ did: String, _ name: String, _ value: String) -> Digest {
        func number(_ value: UInt64) -> String {
            value < 1 << 53 ? String(value) : "\"" + String(value) + "\""
        }
        var text = "{\"device_did\":\""
        text.reserveCapacity(320)
        text += did
        text += "\",\"end_ts\":" + number(end.rawValue)
        text += ",\"" + name + "\":\""
        text += value
        text += "\",\"quantity_wh\":" + number(energy.rawValue)
        text += ",\"start_ts\":" + number(start.rawValue) + "}"
        return Digest.sha256(Array(text.utf8))
    }
}
