package import Intake
import Ledger
package import Primitives

/// How owners' own ids of devices are found on the chain, which knows only their hashes.
package enum DeviceNaming {
    /// SHA-256(0x00 ‖ "drec/external-id/v1" ‖ 0x00 ‖ owner as 8 bytes ‖ id in lower case).
    package static func hash(of id: ExternalID, owner: AccountID) -> Digest {
        var payload: [UInt8] = []
        payload.append(bigEndian: owner.rawValue)
        payload += Array(id.folded.utf8)
        return Digest.tagged(.externalID, payload)
    }

    /// SHA-256(0x00 ‖ "drec/meter-serial/v1" ‖ 0x00 ‖ serial number in upper case, without blanks),
    /// nil unless 1 to 64 printable ASCII characters are left.
    package static func hash(ofMeter serial: String) -> Digest? {
        let shown = serial.filter { $0 != " " }
        // Judged before the case is changed: some letters outside of ASCII become ASCII by it.
        guard (1...64).contains(shown.utf8.count),
            shown.utf8.allSatisfy({ (0x21...0x7e).contains($0) })
        else { return nil }
        return Digest.tagged(.meterSerial, Array(shown.uppercased().utf8))
    }

    /// The device that an owner calls so, as it is in force now.
    static func device(_ hash: Digest, _ client: NodeClient) async throws -> OwnedDevice? {
        let answer = try await client.json("/v1/devices?externalIdHash=\(hash)")
        return answer["items"]?.array?.first.flatMap(OwnedDevice.init)
    }
}

/// What an importer knows of a device.
package struct OwnedDevice {
    package let id: DeviceID
    let registered: Timestamp
    let commissioned: Timestamp
    /// Whether it was changed since its registration, as by a handover.
    let isRevised: Bool
    package let capacity: Watts
    /// All that the public endpoint tells of it.
    package let json: CanonicalJSON

    /// Nil for an answer that is no device.
    init?(_ json: CanonicalJSON) {
        guard let id = DeviceID(argument: json.text("id")),
            let registered = json.time("registered"),
            let commissioned = json.time("commissioned"),
            let watts = json.number("capacityWatts")
        else { return nil }
        self.id = id
        self.registered = registered
        self.commissioned = commissioned
        isRevised = json.time("effective") != commissioned
        capacity = Watts(watts)
        self.json = json
    }
}
