import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Sanctions and independence count whenever an account's word or money does (L36).
extension DoubleCountingGuard {
    func checkSeller(_ action: ProtoBuy) async throws {
        guard try await hasOldRules(),
            let seller = try await client.find(.offer(LogIndex(action.offer)))?.seller,
            try await client.get(.account(seller)).status != .active
        else { return }
        throw refusal(
            .accountNotActive,
            Phrase("The seller {account} is suspended.", ["account": "\(seller)"]))
    }

    func checkReviewer(_ action: ProtoReviewEvidence) async throws {
        let id = signer.account
        guard try await hasOldRules(),
            let owner = try await client.find(.deferredEvidence(LogIndex(action.evidence)))?
                .account, owner != id,
            let reviewer = try await client.find(.account(id))
        else { return }
        let isBanned = try await client.all(.attestors).contains {
            $0.account == id && $0.bannedByEntry != nil
        }
        guard !isBanned else {
            throw refusal(
                .reviewerNotIndependent, Phrase("{account} is banned.", ["account": "\(id)"]))
        }
        guard reviewer.isIndependent(of: try await client.get(.account(owner))) else {
            throw refusal(
                .reviewerNotIndependent,
                Phrase(
                    "{reviewer} and {owner} are sponsor or delegate of each other.",
                    ["reviewer": "\(id)", "owner": "\(owner)"]))
        }
        for key in signer.keys {
            guard let record = try await client.find(.key(key.publicKey)) else { continue }
            if record.account == id, record.roles.contains(.attesting) { return }
        }
        throw refusal(
            .notAuthorised,
            Phrase("{account} needs the signature of its own attesting key.", ["account": "\(id)"]))
    }

    /// Counts only attestors who are listed, active, unbanned and independent now.
    func checkQuorum(_ verification: V1.Verification) async throws {
        let owner = try await client.get(.account(verification.account))
        guard owner.status == .active else {
            throw refusal(
                .accountNotActive,
                Phrase("The owner {account} is suspended.", ["account": "\(owner.id)"]))
        }
        let now = client.clock.now
        let listed = try await client.all(.attestors).filter {
            $0.bannedByEntry == nil && $0.until >= now
        }.map(\.account)
        var counts: [AttestorRole: UInt32] = [:]
        var unfit: [String] = []
        for id in verification.standingAttestors {
            let attestor = try await client.get(.account(id))
            if listed.contains(id), attestor.status == .active, attestor.isIndependent(of: owner),
                let role = attestor.kind.attests
            {
                counts[role, default: 0] += 1
            } else {
                unfit.append("\(id)")
            }
        }
        guard !unfit.isEmpty else { return }
        let policy = try await client.policy(at: now)
        guard counts[.auditors] ?? 0 < policy.auditors || counts[.operators] ?? 0 < policy.operators
        else { return }
        throw refusal(
            .quorumMissing,
            Phrase(
                "No longer listed, active and independent of the owner: {accounts}.",
                ["accounts": unfit.joined(separator: ", ")])
        )
    }

    /// Attested projects take no energy that is derived from payments.
    func checkEstimates(_ submissions: [Signer.Submission]) async throws {
        var isEvidence = false
        var devices: [DeviceID] = []
        for submission in submissions {
            switch submission.action {
            case .submitEvidence: isEvidence = channel == .paymentEvent
            case .updateDevice(let update) where update.details.source == .paymentEvent:
                devices.append(DeviceID(update.device))
            default: break
            }
        }
        guard isEvidence || !devices.isEmpty, try await hasOldRules() else { return }
        if isEvidence {
            throw refusal(.notEligible, Phrase("Energy derived from payments cannot be attested."))
        }
        for device in try await attested(among: devices)
        where try await client.get(.device(device)).dataSource != .paymentEvent {
            throw estimate(of: device)
        }
    }

    func estimate(of device: DeviceID) -> ClientFailure {
        refusal(
            .notEligible,
            Phrase(
                "{device}: energy derived from payments cannot be attested.",
                ["device": "\(device)"]))
    }

    /// No route lists a project's devices, but a dry run names those that are attested. Either kind
    /// of reading may be the valid one, depending on when the device was registered.
    private func attested(among devices: [DeviceID]) async throws -> [DeviceID] {
        let start = client.clock.now.rawValue - 600
        let rows = devices.flatMap { device in
            [ProtoReadKind.history, .delta].map {
                ReadRow(
                    device: device, start: Timestamp(start), end: Timestamp(start + 1),
                    energy: .zero,
                    kind: $0)
            }
        }
        return try await client.refusedRows(rows, account: signer.account)
            .filter { $0.refusalCode == .deviceAssigned && rows.indices.contains($0.row) }
            .map { rows[$0.row].device }
    }
}

extension V1.Account {
    /// Whether the roles that clients have delegated to it are in force. The portal holds private
    /// data that the ledger does not guard, so it applies the ledger's rule itself.
    package var mayActForClients: Bool { status == .active }

    /// Whether neither account is the other, its sponsor or its delegate.
    package func isIndependent(of other: V1.Account) -> Bool {
        id != other.id && !isTied(to: other.id) && !other.isTied(to: id)
    }

    private func isTied(to other: AccountID) -> Bool {
        sponsor == other || delegates.contains(other)
    }
}
