import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Erases the private profile of the user's own account at all members.
struct AccountErasure: VisitorPage {
    /// The value of the form's field `do`.
    static let name: String = "eraseProfile"

    let visit: Visit

    static var form: HTML {
        let note: HTML = tr(
            "Members may store a private profile of this account, such as its contact details.")
        return .folded(
            tr("Erase the account’s profile"),
            .note(note) + .button(tr("Erase private data"), .people, ["do": name], isGrave: true))
    }

    /// An application is stored as a case, which erasing the profile does not reach.
    private static var applicationAdvice: HTML {
        tr(
            """
            If you applied for this account, your address, contact and papers are in the \
            application’s case. Open it under <a>Cases</a>, and erase it there.
            """, link: .cases)
    }

    /// - Parameter done: makes the page that shows a notice.
    func perform(_ values: FormValues, done: (HTML) async throws -> PortalAnswer) async throws
        -> PortalAnswer
    {
        // Members obey only the owner's own keys.
        try require(visitor.isClient ? [] : .admin)
        let roots: [Digest] = try await client.profileRoots(of: visitor.own)
        guard !roots.isEmpty else {
            let absence: HTML = tr("This account has never had a profile.")
            return try await done(.notice(.sentences([absence, Self.applicationAdvice]), .neutral))
        }
        guard ConfirmationPage.isConfirmed(values) else { return question(values) }
        try await client.eraseProfiles(roots, by: visitor.key)
        let advice: HTML = .notice(Self.applicationAdvice, .neutral)
        return try await done(.done(tr("The private data is erased.")) + advice)
    }

    private func question(_ values: FormValues) -> PortalAnswer {
        let sentence: HTML = tr(
            """
            The profile of {name} and its earlier versions are erased at all members, permanently. \
            The account, its public name, its users and its devices stay.
            """,
            ["name": HTML(user: visitor.accountName)])
        return ConfirmationPage.page(
            sentence, values, to: .people, tr("Yes, erase the data"), place: .people,
            title: Phrase("Erase private data?"), isGrave: true)
    }
}
