package import Primitives
import Wire

/// Meters' signatures take most of the time of a signed reading, and only the state knows their
/// keys. A node therefore verifies them ahead, and the rules do so only for a key that differs.
extension Transaction {
    /// The devices with signed rows, in the order of the rows; one may occur again.
    package var signingDevices: [DeviceID] {
        steps.flatMap { $0.reads.filter { $0.meterSignature != nil }.map(\.device) }
    }

    /// The same transaction, which remembers the keys that verify all signed rows of their device.
    ///
    /// One invalid signature refuses the transaction, so nothing is verified after it.
    package func verifyingMeters(with keys: [DeviceID: PublicKey]) -> Transaction {
        if isGroup {
            return Transaction(self, steps: groupSteps.map { $0.verifyingMeters(with: keys) })
        }
        guard let network = Digest(bytes: body.network) else { return self }
        for row in reads where row.meterSignature != nil {
            guard let key = keys[row.device] else { continue }
            guard row.isSigned(by: key, network: network) else { return self }
        }
        return Transaction(self, verifiedMeterKeys: keys)
    }
}

extension ReadRow {
    func isSigned(by key: PublicKey, network: Digest) -> Bool {
        guard let meterSignature else { return false }
        var signed: [UInt8] = network.bytes
        appendSignedPart(to: &signed)
        return key.verifies(meterSignature, .read, signed)
    }
}
