package import Intake
import Ledger
import LedgerSchema
import Localization
package import Primitives

/// Turns one owner's names of devices into the hashes that the ledger has.
///
/// New names are hashed with a secret of the owner. Devices of older programs have a plain hash.
package struct DeviceNaming: Sendable {
    package let owner: AccountID
    /// The number of devices whose names anybody can test by guessing.
    package let plainDevices: Int
    /// The first one is for new names.
    private let secrets: [NameSecret]
    /// The secrets that the owner's devices have, the most common first; nil for the plain hash.
    let usedSecrets: [NameSecret?]
    /// The reason why a name that is not found may be registered all the same.
    package let obstacle: ClientFailure?

    /// For a caller without a key, which finds only plain hashes.
    package init(plainOf owner: AccountID) {
        self.owner = owner
        plainDevices = 0
        secrets = []
        usedSecrets = [nil]
        obstacle = nil
    }

    init(_ response: V1.NameSecrets.Item) throws {
        owner = AccountID(response.account)
        plainDevices = response.plainDevices
        secrets = try response.secrets.map {
            guard let suffix = [UInt8](hex: $0.suffix),
                let secret = NameSecret(value: $0.secret, suffix: suffix)
            else { throw ClientFailure.failed(Phrase("The node's response is incomplete.")) }
            return secret
        }
        let counts: [(secret: NameSecret?, devices: Int)] =
            zip(secrets, response.secrets).map { ($0, $1.devices) } + [(nil, plainDevices)]
        usedSecrets =
            response.refusal == nil
            ? counts.filter { $0.devices > 0 }.sorted { $0.devices > $1.devices }.map(\.secret)
            : [nil]
        obstacle = Self.obstacle(in: response)
    }

    private static func obstacle(in response: V1.NameSecrets.Item) -> ClientFailure? {
        if let number = response.refusal {
            let code: RefusalCode = RefusalCode(number: number) ?? .notAuthorised
            let absence: Phrase = Phrase(
                "There is no account {account}.",
                ["account": AccountID(response.account).description])
            return .refused(FailureReason(code, code == .accountUnknown ? absence : nil))
        }
        guard let device = response.unknownSecretDevice.map({ DeviceID($0) }) else { return nil }
        return .failed(
            Phrase(
                "This node lacks the secret that hides the name of {device}.",
                ["device": device.description]),
            advice: "\(memberAdvice) If no member has the secret, close \(device).")
    }

    private static let memberAdvice: String =
        "Use the node of an authority, or an observer with the setting profilesFrom."

    /// The hash for registering a name. Check first that no device has the name.
    package func newHash(of id: ExternalID) throws -> Digest {
        if let obstacle { throw obstacle }
        guard let secret = secrets.first else {
            throw ClientFailure.failed(
                Phrase("This node has no secret for hiding the names of devices."),
                advice: Self.memberAdvice)
        }
        return hash(of: id, with: secret)
    }

    /// Every hash under which a device of this name may be registered.
    package func hashes(of id: ExternalID) -> [Digest] {
        usedSecrets.map { hash(of: id, with: $0) }
    }

    /// Whether a device with this hash has this name.
    package func isName(_ id: ExternalID, of hash: Digest) -> Bool {
        let seed: UInt64? = NameSecret.seedID(in: hash)
        return self.hash(of: id, with: secrets.first { $0.seedID == seed }) == hash
    }

    /// Without a secret: SHA-256(0x00 ‖ "drec/external-id/v1" ‖ 0x00 ‖ owner as 8 bytes ‖ name).
    func hash(of id: ExternalID, with secret: NameSecret?) -> Digest {
        // `/api` hashes names with a point, and files mean the same devices.
        let known: ExternalID? =
            id.text.utf8.contains(UInt8(ascii: ".")) ? ExternalID(platformName: id.text) : nil
        let name: [UInt8] = Array((known ?? id).folded.utf8)
        if let secret { return secret.hash(of: name) }
        var payload: [UInt8] = []
        payload.append(bigEndian: owner.rawValue)
        return Digest.tagged(.externalID, payload + name)
    }

    /// Whether anybody can test a guess of the name behind a hash.
    package static func isPlain(_ hash: Digest) -> Bool { NameSecret.seedID(in: hash) == nil }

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

    /// The device that a cell names by its number, such as D5. Digits alone are an owner's name.
    package static func number(in text: String) -> DeviceID? {
        text.hasPrefix("D") ? DeviceID(argument: text) : nil
    }
}
