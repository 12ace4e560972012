import Markup
import Primitives
import Wire

/// What an account that has nothing yet begins with, by its kind.
enum FirstSteps {
    static func html(
        _ account: AccountID, _ kind: ProtoAccountKind?, hasDevices: Bool
    ) -> HTML {
        let steps =
            switch kind {
            case .buyer, .intermediary: buying(account)
            case .initiative: governing
            case .registry: answering
            case .auditor, .meteringOperator, .gridOperator: checking
            default: generating(hasDevices: hasDevices)
            }
        return """
            <section><h2>How to begin</h2><ol>
            \(steps.map { "<li>\($0)</li>\n" as HTML })</ol></section>

            """
    }

    private static func generating(hasDevices: Bool) -> [HTML] {
        [
            hasDevices
                ? "Your devices are registered."
                : "<a href=\"/my/devices\">Register your solar devices</a>, one by one or from a "
                    + "table.",
            """
            <a href="/my/readings">Send what they have generated</a>: the file of your portal,
            logger or spreadsheet, as it is.
            """,
            """
            Each whole kWh becomes a certificate, which you can <a href="/my/certificates">sell or
            use</a>.
            """,
        ]
    }

    private static func buying(_ account: AccountID) -> [HTML] {
        [
            """
            Get certificates: buy them on the <a href="/my/market">market</a>, or tell a seller your
            number, \(account.description).
            """,
            """
            <a href="/my/certificates">Use them</a> for your electricity, when your report is due.
            """,
            """
            Print the <a href="/my/statements">statement</a>: your auditor can check it without
            asking you or us.
            """,
        ]
    }

    private static let governing: [HTML] = [
        "<a href=\"/my/people\">Invite your colleagues</a>.",
        "<a href=\"/my/clients\">Let accounts in</a>, or register them yourself.",
        """
        <a href="/my/network">Set the countries’ yields</a>: how much energy a device there can \
        generate.
        """,
    ]

    private static let answering: [HTML] = [
        "<a href=\"/my/people\">Invite your colleagues</a>.",
        "Ask the initiative to name your account as the registrar of its programmes.",
        """
        <a href="/my/registry">Answer</a> requests for the registry’s certificates.
        """,
    ]

    private static let checking: [HTML] = [
        "<a href=\"/my/people\">Invite your colleagues</a>.",
        """
        <a href="/my/reviews">Reviews</a> has readings that exceed the expected generation.
        """,
        """
        <a href="/my/attestations">Attestations</a> has readings to compare with your own, and to
        vouch for.
        """,
    ]
}
