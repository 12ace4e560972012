import Catalogue
import Ledger
import Primitives
import Wire

/// Sanctions and independence count whenever an account's word or money does (L36).
extension ClaimGuard {
    func checkSeller(_ action: ProtoBuy) async throws {
        guard try await hasOldRules(),
            let seller = try await client.jsonIfPresent("/v1/offers/\(action.offer)")?.text(
                "seller"),
            try await !account(seller).isActive
        else { return }
        throw refusal(.accountNotActive, "The seller \(seller) is suspended.")
    }

    func checkReviewer(_ action: ProtoReviewEvidence) async throws {
        let id = "\(signer.account)"
        guard try await hasOldRules(),
            let owner = try await client.jsonIfPresent("/v1/evidence/\(action.evidence)")?
                .text("account"), owner != id,
            let reviewer = try await client.jsonIfPresent("/v1/accounts/\(id)")
        else { return }
        let isBanned = try await client.all("/v1/attestors").contains {
            $0.text("account") == id && $0["bannedByEntry"] != .null
        }
        guard !isBanned else { throw refusal(.reviewerNotIndependent, "\(id) is banned.") }
        guard Party(reviewer).isIndependent(of: try await account(owner)) else {
            throw refusal(
                .reviewerNotIndependent, "\(id) and \(owner) are sponsor or delegate of each other."
            )
        }
        for key in signer.keys {
            let record = try await client.jsonIfPresent("/v1/keys/\(key.publicKey.hex)")
            if record?.text("account") == id, record?["roles"]?.array?.contains("attesting") == true
            {
                return
            }
        }
        throw refusal(.notAuthorised, "\(id) needs the signature of its own attesting key.")
    }

    /// Counts only attestors who are listed, active, unbanned and independent now.
    func checkQuorum(_ verification: CanonicalJSON) async throws {
        let owner = try await account(verification.text("account"))
        guard owner.isActive else {
            throw refusal(.accountNotActive, "The owner \(owner.id) is suspended.")
        }
        let now = SystemClock.now
        let listed = try await client.all("/v1/attestors").filter {
            $0["bannedByEntry"] == .null && $0.time("until") ?? Timestamp(0) >= now
        }.map { $0.text("account") }
        var counts: [AttestorRole: UInt32] = [:]
        var unfit: [String] = []
        for id in verification.standingAttestors {
            let attestor = try await account(id)
            if listed.contains(id), attestor.isActive,
                attestor.isIndependent(of: owner),
                let role = attestor.role
            {
                counts[role, default: 0] += 1
            } else {
                unfit.append(id)
            }
        }
        guard !unfit.isEmpty else { return }
        let policy = try await client.policy(at: now)
        guard counts[.auditors] ?? 0 < policy.auditors || counts[.operators] ?? 0 < policy.operators
        else { return }
        throw refusal(
            .quorumMissing,
            "No longer listed, active and independent of the owner: "
                + unfit.joined(separator: ", ") + "."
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
        if isEvidence { throw estimate("The file") }
        for device in try await attested(among: devices) {
            let details = ProtoDeviceDetails(try await client.json("/v1/devices/\(device)"))
            if details?.source != .paymentEvent { throw estimate("\(device)") }
        }
    }

    func estimate(_ subject: String) -> ClientFailure {
        refusal(.notEligible, "\(subject): energy derived from payments cannot be attested.")
    }

    /// No route lists a project's devices, but a dry run names those that are attested. Either kind
    /// of reading may be the valid one, depending on when the device was registered.
    private func attested(among devices: [DeviceID]) async throws -> [DeviceID] {
        let start = SystemClock.now.rawValue - 600
        let rows = devices.flatMap { device in
            [ProtoReadKind.history, .delta].map {
                ReadRow(
                    device: device, start: Timestamp(start), end: Timestamp(start + 1),
                    energy: .zero,
                    kind: $0)
            }
        }
        return try await client.dryRun(rows, account: signer.account).filter(ReadImport.isAttested)
            .compactMap { NodeClient.number($0["row"]) }.filter { $0 < rows.count }
            .map { rows[Int($0)].device }
    }

    private func account(_ id: String) async throws -> Party {
        Party(try await client.json("/v1/accounts/\(id)"))
    }
}
