package import Primitives

/// What a proof is about.
package enum ProofSubject: Hashable, Sendable {
    /// Where D-RECs came from, who owned them, and what they are now.
    case drecs(DRECRange)
    /// The same of all D-RECs that an entry redeemed, and for whom it did.
    case redemption(LogIndex)
    /// A revision of a device, by when it takes effect, and the entry that made it.
    case device(DeviceID, effective: Timestamp)
    /// An account as it is now, and the entry that registered it.
    case account(AccountID)
    /// The present state and the readings of ranges of one series, without earlier owners.
    case energy([DRECRange])
    /// The revisions of devices.
    case devices([ClosedRange<UInt64>])
    /// An account's claims, ascending by id: their successors, and what was bound to them later.
    case claims([Digest], of: AccountID)

    /// The name in a file.
    package var kind: String {
        switch self {
        case .drecs: "drecs"
        case .redemption: "redemption"
        case .device: "device"
        case .account: "account"
        case .energy: "energy"
        case .devices: "devices"
        case .claims: "claims"
        }
    }

    /// Whether the subject consists of D-RECs.
    package var hasEnergy: Bool {
        switch self {
        case .drecs, .redemption, .energy: true
        case .device, .account, .devices, .claims: false
        }
    }

    /// The id in a file: `DREC101-2021-42..99`, `#1234`, `D5@1546300800`, `A17`.
    package var id: String {
        switch self {
        case .drecs(let range): range.description
        case .redemption(let entry): entry.description
        case .device(let id, let effective): "\(id)@\(effective.rawValue)"
        case .account(let id): id.description
        case .energy(let ranges):
            (ranges.first.map { "DREC\($0.series)-" } ?? "")
                + Self.text(ranges.map { $0.first.rawValue...$0.last.rawValue }, prefix: "")
        case .devices(let runs): Self.text(runs, prefix: "D")
        case .claims(let ids, let account): "\(account):" + ids.map(\.hex).joined(separator: ",")
        }
    }

    /// Nil unless the two spell a subject as ``kind`` and ``id`` do.
    init?(kind: String, id: String) {
        switch (kind, kind == "device" ? nil : Identifier(id)) {
        case ("drecs", .drecs(let range)): self = .drecs(range)
        case ("redemption", .logEntry(let entry)): self = .redemption(entry)
        case ("account", .account(let account)): self = .account(account)
        case ("device", nil):
            let parts = id.split(separator: "@", omittingEmptySubsequences: false)
            guard parts.count == 2, case .device(let device)? = Identifier(parts[0]),
                let effective = UInt64(decimal: parts[1])
            else { return nil }
            self = .device(device, effective: Timestamp(effective))
        default:
            guard let part = ProofSubject(part: id), part.kind == kind else { return nil }
            self = part
        }
        guard self.id == id else { return nil }
    }
}
