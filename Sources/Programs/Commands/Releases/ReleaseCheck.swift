import Client
import Primitives

/// Counts the seats whose members have signed a package.
struct ReleaseCheck {
    private struct Finding {
        let path: String
        var account: AccountID?
        var refusal: String?
    }

    private let file: String
    private let sha256: Digest
    private let signers: ReleaseSigners
    private var findings: [Finding] = []
    private var accounts: Set<AccountID> = []

    init(of file: String, sha256: Digest, by signers: ReleaseSigners) {
        self.file = file
        self.sha256 = sha256
        self.signers = signers
    }

    /// A bad file is only left out. Otherwise one member could block a release.
    mutating func addSignature(at path: String) async throws {
        let signature: ReleaseSignature
        do {
            signature = try ReleaseSignature.load(path)
        } catch {
            findings.append(Finding(path: path, refusal: "\(error)"))
            return
        }
        var refusal: String? = try await signers.refusal(of: signature, for: sha256)
        if refusal == nil, accounts.contains(signature.account) {
            refusal = "\(signature.account) is already counted"
        }
        if refusal == nil { accounts.insert(signature.account) }
        findings.append(Finding(path: path, account: signature.account, refusal: refusal))
    }

    var isAccepted: Bool { signedSeats >= signers.quorum }

    var tally: String {
        "signed for \(signedSeats) of \(signers.seats.count) seats; the quorum is \(signers.quorum)"
    }

    var missing: [V1.Seat] { signers.seats.filter { !accounts.contains($0.account) } }

    private var signedSeats: Int { signers.seats.count - missing.count }

    var text: String {
        let status: V1.Status = signers.status
        var lines: [String] = [
            "SHA-256 \(sha256)",
            "Members of \(status.network.name) at block \(status.height), "
                + "\(status.headTime.timestamp)",
        ]
        for finding in findings {
            if let refusal = finding.refusal {
                lines.append("  \(finding.path.singleLine)  refused: \(refusal.singleLine)")
            } else {
                let seats: [V1.Seat] = signers.seats.filter { $0.account == finding.account }
                let names: String = seats.map(\.name).commaSeparated
                lines.append("  \(finding.path.singleLine)  signed by \(names)")
            }
        }
        if isAccepted {
            lines.append("The package is \(tally). You can install \(file.singleLine).")
        }
        return lines.joined(separator: "\n")
    }

    var json: CanonicalJSON {
        [
            "accepted": .boolean(isAccepted), "sha256": .string(sha256.hex),
            "file": .string(file), "network": .string(signers.status.network.hash.hex),
            "height": .unsigned(signers.status.height.rawValue),
            "seats": .unsigned(UInt64(signers.seats.count)),
            "signedSeats": .unsigned(UInt64(signedSeats)),
            "quorum": .unsigned(UInt64(signers.quorum)),
            "signatures": .array(findings.map(Self.json(of:))),
        ]
    }

    private static func json(of finding: Finding) -> CanonicalJSON {
        let account: CanonicalJSON = finding.account.map { .string($0.description) } ?? .null
        let refusal: CanonicalJSON = finding.refusal.map { .string($0) } ?? .null
        return ["file": .string(finding.path), "account": account, "refusal": refusal]
    }
}
