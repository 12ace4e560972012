import Foundation
import Gateway
import LedgerSchema
import Localization
import Markup
import Primitives
import Verifier
import Wire

/// The proofs that a statement contains, so that a saved copy can be verified.
struct StatementProofs {
    let html: HTML
    /// The redeemer's legal name; empty unless its account's proof is among them.
    private(set) var name: String = ""
    /// Whether an entry of the proof has energy that was derived from payments.
    let hasPayments: Bool

    /// Nil if the node has no proof now, or it is too large for a page.
    init?(of record: RedemptionRecord, _ gateway: any LedgerGateway) async {
        guard let file = try? await gateway.proof(of: .redemption(record.entry), goingOnFrom: nil),
            let proof = EmbeddedProof(file)
        else { return nil }
        hasPayments = file.entries.contains {
            (try? ProtoTransactionBody(canonical: $0.body, limit: ProofFile.byteLimit))?.channel
                == .paymentEvent
        }
        let note: HTML = tr(
            """
            This page contains its proof. Once saved, it can be checked offline: drop it on a \
            <a>verification page</a>, or give it to {command}.
            """,
            ["command": HTML.code("drec verify")], link: VerifierPage.path)
        var html: HTML = "<p class=\"note screen\">\(note)</p>\n\(HTML(proof))\n"
        let account: AccountID = .init(record.value.account)
        if let bytes = try? await gateway.proof(of: .account(account), goingOnFrom: nil)?.bytes,
            let proved = SavedStatement.name(
                of: account, provedBy: bytes, genesis: gateway.network.genesis)
        {
            name = proved
            // In base64, since a page may name a proof's media type only once.
            html += "<script type=\"text/plain\">\(Data(bytes).base64EncodedString())</script>\n"
        }
        self.html = html
    }
}
