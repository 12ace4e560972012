import FleetPages
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// The first steps of a new account, by its kind.
struct FirstSteps {
    let account: FleetAccount
    let hasDevices: Bool
    var offersFacilities: Bool = false

    var card: HTML {
        let invite = tr("<a>Invite your colleagues</a>.", link: .people)
        let clients = tr(
            "<a>Register your clients</a>, if you act for others.", link: .clients)
        let steps =
            switch account.kind {
            case .buyer, .intermediary: buying
            case .initiative: [invite] + governing
            case .registry: [invite] + answering
            case .auditor, .meteringOperator, .gridOperator: [invite] + checking
            case .aggregator: [clients] + generating
            default: generating
            }
        return .card(tr("How to begin"), "<ol>\(steps.map { "<li>\($0)</li>\n" as HTML })</ol>")
    }

    private var generating: [HTML] {
        [
            hasDevices
                ? tr("Your devices are registered.")
                : tr(
                    "<a>Register your solar devices</a>, one by one or from a table.",
                    link: .devices),
            offersFacilities
                ? tr(
                    "For I-RECs, <a>add their facility</a> before you send papers or readings.",
                    link: .facilities) : .empty,
            tr(
                "<a>Upload their readings</a> as your logger or spreadsheet saves them.",
                link: .readings),
            tr(
                "Each kWh is issued as a certificate, which you can <a>transfer or redeem</a>.",
                link: .certificates),
            tr("To sell them, <a>publish a project page</a>.", link: .projects),
        ].filter { !$0.isEmpty }
    }

    private var buying: [HTML] {
        [
            tr(
                "Buy certificates on the <a>market</a>, or give a seller your number, {account}.",
                ["account": account.id.description], link: .market),
            tr(
                """
                When your report is due, <a>match your consumption</a> with them. That also \
                redeems them.
                """,
                link: .reports),
            tr(
                "Print the <a>statement</a>. Your auditor can check it without asking you or us.",
                link: .statements),
        ]
    }

    private var governing: [HTML] {
        [
            tr("<a>Admit applicants</a>, or register accounts yourself.", link: .clients),
            tr(
                "<a>Set each country’s yield</a>, which limits what a device there may report.",
                link: .network),
        ]
    }

    private var answering: [HTML] {
        [
            tr("Ask the initiative to name your account as the registrar of its programmes."),
            tr("<a>Answer requests</a> for registry certificates.", link: .registry),
        ]
    }

    private var checking: [HTML] {
        [
            tr("<a>Review readings</a> that exceed the expected generation.", link: .reviews),
            tr("<a>Attest readings</a> that match your own records.", link: .attestations),
        ]
    }
}
