import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Verifier
import Wire

/// The proofs that a statement contains, so that a saved copy can be verified.
struct StatementProofs {
    let html: HTML
    /// What they prove; nil if the redemption's proof does not hold.
    let proved: (statement: ProofStatement, further: FurtherProofs)?
    /// Whether an entry of the proof has energy that was derived from payments.
    let hasPayments: Bool

    /// Nil if the node has no proof now, or it is too large for a page.
    init?(of record: RedemptionRecord, _ gateway: any LedgerGateway) async {
        let subject: ProofSubject = .redemption(record.entry)
        let form: ProofForm = .init(withCountry: true)
        guard let file = try? await gateway.proof(of: subject, goingOnFrom: nil, form: form),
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
        let genesis: [UInt8] = gateway.network.genesis
        guard let statement = ProofCheck.report(on: file.bytes, genesis: genesis).statement else {
            self.html = html
            proved = nil
            return
        }
        let account: AccountID = .init(record.value.account)
        let devices: [ClosedRange<UInt64>] =
            DeviceRanges(statement.sourceDevices.prefix(RedemptionPage.shownDevices)).runs
        let subjects: [ProofSubject] =
            [.account(account)] + (statement.allSources.isEmpty ? [] : [.devices(devices)])
        var further: FurtherProofs = .init(of: statement, by: account)
        for subject in subjects {
            guard let bytes = try? await gateway.proof(of: subject, goingOnFrom: nil)?.bytes,
                further.add(bytes, genesis: genesis)
            else { continue }
            // In base64, since a page may name a proof's media type only once.
            html += "<script type=\"text/plain\">\(Data(bytes).base64EncodedString())</script>\n"
        }
        self.html = html
        proved = (statement, further)
    }
}
