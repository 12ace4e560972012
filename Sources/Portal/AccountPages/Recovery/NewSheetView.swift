import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// A new recovery sheet. The portal does not store it, so it is printed before it is named.
struct NewSheetView {
    let key: SigningKey
    let visitor: Visitor?

    var page: PortalPage {
        let owner: Visitor? = visitor.flatMap {
            !$0.isClient && $0.roles.contains(.admin) ? $0 : nil
        }
        let facts: HTML = .facts([
            (tr("Account"), owner.map { .party($0.own, $0.accountName) } ?? .empty),
            (tr("Recovery code"), .code(RecoveryCode.text(of: key.seed))),
            (tr("Public key"), .code(key.publicKey.hex)),
        ])
        let next: HTML =
            owner == nil
            ? .paragraph(
                tr(
                    """
                    Give the public key, never the code, to your sponsor or the initiative. If \
                    your account allows recovery, <a>use the code</a> 14 days after they name it.
                    """, link: .recover))
            : ProcedureForm(
                .recover, at: .keys, FormState(), fixed: [.takeoverKey: key.publicKey.hex]
            )
            .html(tr("It is on paper: replace the old sheet"), isPrimary: true)
        let print: HTML = .printButton()
        return PortalPage(
            Phrase("Recovery sheet"), menu: .people,
            body: .narrow(
                .lead(tr("Print this page, and keep it where you keep contracts.")), facts,
                owner == nil
                    ? .empty
                    : .paragraph(tr("Keep the old sheet for 14 days, until this one applies.")),
                .note(tr("Reloading this page makes a different sheet.")),
                "<p class=\"screen\">\(print)</p>", next))
    }
}
