import Localization

/// The section of the manual that explains a page, an error or a refusal.
package enum ManualLink {
    package static let contents: String = "/manual"

    /// By a page's path, or the folder that it is in.
    private static let pages: [String: String] = [
        "/accounts": "glossary#people-and-accounts", "/attestors": "attested-energy",
        "/blocks": "concepts#who-runs-the-ledger", "/devices": "devices", "/drecs": "standing",
        "/entries": "glossary#the-network", "/find": "reservations", "/inspections": "inspections",
        "/lots": "standing", "/network": "concepts#who-runs-the-ledger",
        "/offers": "registry-certificates#sell-and-buy", "/operation": "monitoring",
        "/pages": "buying", "/recalls": "recalls", "/redemptions": "verifying",
        "/reservations": "reservations", "/reviews": "reviews",
        "/transactions": "glossary#the-network", "/verifications": "attested-energy",

        "/my": "portal", "/my/attestations": "attested-energy", "/my/basket": "buying",
        "/my/cases": "oversight", "/my/certificates": "transfer-and-redeem",
        "/my/clients": "portal#work-for-clients", "/my/code": "people-and-keys#protect-your-login",
        "/my/devices": "devices", "/my/earnings": "sales", "/my/email": "notifications#email",
        "/my/inboxes": "sources#connect-a-logger", "/my/inspections": "inspections",
        "/my/jobs": "meter-readings", "/my/keys": "people-and-keys", "/my/market": "ways-to-buy",
        "/my/move": "people-and-keys#move-to-another-portal-or-your-own-key",
        "/my/network": "governance", "/my/new-sheet": "people-and-keys#replace-the-recovery-sheet",
        "/my/notifications": "notifications", "/my/official": "registry-certificates",
        "/my/orders": "transfer-and-redeem#repeat-it-every-month", "/my/papers": "approvals",
        "/my/people": "people-and-keys", "/my/projects": "sales", "/my/readings": "meter-readings",
        "/my/recalls": "recalls", "/my/recover": "people-and-keys#if-nobody-can-log-in",
        "/my/register": "portal#get-an-account", "/my/registry": "registry-certificates",
        "/my/restored": "back-up-and-restore#the-portal-after-a-restore",
        "/my/reports": "claims", "/my/reservations": "reservations", "/my/reviews": "reviews",
        "/my/sales": "sales", "/my/screen": "inspections#screen-readings", "/my/sell": "sales",
        "/my/sources": "sources", "/my/statements": "transfer-and-redeem",
        "/my/upload": "meter-readings", "/my/webhooks": "notifications#webhooks",
        "/my/you": "people-and-keys#protect-your-login",
    ]

    /// By HTTP status, for errors that any page can meet.
    private static let errors: [Int: String] = [
        403: "portal#what-can-go-wrong", 413: "portal-pages",
        429: "limits#when-a-share-is-used-up", 503: "troubleshooting",
    ]

    /// Links to the section about a page, if there is one, and to the contents.
    package static func links(forPage path: String, status: Int) -> [HTML] {
        let manual: HTML = .link(contents, tr("Manual"))
        guard let target = target(path, status) else { return [manual] }
        return [.link("\(contents)/\(target)", tr("About this page")), manual]
    }

    package static func refusal(_ number: String) -> String {
        "\(contents)/refusals#refusal-\(number)"
    }

    /// A sentence of a message. The one that gives a refusal's number becomes a link.
    static func sentence(_ phrase: Phrase) -> HTML {
        guard case .text(let number) = phrase.arguments["number"], phrase == ending(number)
        else { return HTML(phrase) }
        return .link(refusal(number), HTML(phrase))
    }

    /// The same for a message that is translated already.
    package static func message(_ text: String) -> HTML {
        let number: String = String(text.split { !$0.isNumber }.last ?? "")
        let end: String = ending(number).localized
        guard text.hasSuffix(end) else { return HTML(text) }
        return HTML(String(text.dropLast(end.count))) + sentence(ending(number))
    }

    private static func ending(_ number: String) -> Phrase {
        Phrase("(refusal {number})", ["number": number])
    }

    private static func target(_ path: String, _ status: Int) -> String? {
        if let error = errors[status] { return error }
        let folders: [Substring] = path.prefix { $0 != "?" }.split(separator: "/")
        return [2, 1].compactMap { pages["/" + folders.prefix($0).joined(separator: "/")] }.first
    }
}
