import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Asks for confirmation before an access ends.
struct AccessEndingView {
    let model: AccessEnding.Preview

    var page: PortalPage {
        let lead =
            model.holder.map {
                tr("{name} will no longer be able to act for this account.", ["name": $0.title])
            }
            ?? tr("This key file will stop working for everyone, including programs.")
        var fields = HTML.hidden("remove", model.key.hex) + .hidden("sure", "yes")
        var notes = HTML.empty
        if let created = Self.titles(model.added.filter { $0.kind != .person }) {
            notes += .paragraph(tr("This user also created: {names}.", ["names": created]))
            let choices = [
                ("end", Phrase("End them too")),
                ("keep", Phrase("Keep them: the user may still know their secrets")),
            ]
            fields += .field(
                .init(
                    "made", tr("These tokens, invitations and orders"),
                    .choice(choices.map { ($0, $1.localized) })))
        }
        if let invited = Self.titles(model.added.filter { $0.kind == .person }) {
            notes += .paragraph(
                tr("This user invited {names}, whose access continues.", ["names": invited]))
        }
        if model.mayHaveSheet {
            notes += .notice(
                tr(
                    """
                    Anyone with the recovery sheet can still take the account over. If this user \
                    may have a copy, <a>use the sheet yourself</a>. That replaces it, and ends \
                    everybody else’s access.
                    """,
                    link: .recover), .waiting)
        }
        return PortalPage(
            Phrase("End this access?"), menu: .people,
            body: .narrow(
                .lead(lead), notes,
                .form(.people, tr("Yes, end the access"), isGrave: true, fields),
                .paragraph(.link(.people, tr("No, back")))))
    }

    static func notice(alsoEnded others: [KeyHolder]) -> HTML {
        .done(
            titles(others).map { tr("The access has ended, along with: {names}.", ["names": $0]) }
                ?? tr("The access has ended."))
    }

    private static func titles(_ holders: [KeyHolder]) -> HTML? {
        holders.isEmpty ? nil : .enumeration(holders.map { HTML($0.title) })
    }
}
