import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives

/// Pages that say in plain words why there is nothing else to show.
enum Notices {
    /// No such thing.
    ///
    /// - Parameters:
    ///   - thing: what was asked for, to begin a sentence: `Device D9`.
    ///   - hint: what may help.
    static func notFound(_ thing: Phrase, hint: HTML = .empty) -> Page {
        Page(
            title: Phrase("Not found"),
            body: .paragraph(
                tr("{thing} is not on this ledger, as far as this node knows.", ["thing": thing]))
                + hint + help, status: .notFound)
    }

    /// What happened before the node's own history.
    static func notHeld(_ thing: Phrase, after base: FinalHeader) -> Page {
        Page(
            title: Phrase("Not stored here"), heading: tr("Not stored on this node"),
            body: .paragraph(
                tr("{thing} predates the history that this node holds.", ["thing": thing]))
                + .history(after: base), status: .notFound)
    }

    /// What was written is no id of the kind that belongs there.
    static func notAnID(_ problem: BadParameter) -> Page {
        Page(
            title: Phrase("Not an id"), heading: tr("That is not an id"),
            body: .paragraph(
                tr("“{text}” is not valid here.", ["text": shortened(problem.text)]),
                HTML(problem.advice)) + help, status: .badRequest)
    }

    /// Neither an id nor a name.
    static func nothingFound(_ text: String) -> Page {
        Page(
            title: Phrase("Nothing found"),
            body: .paragraph(
                tr(
                    """
                    No certificate, company or country here is called “{text}”. Names are matched \
                    by the start of each word.
                    """,
                    ["text": shortened(text)])) + help, status: .notFound)
    }

    /// A filter that cannot be read.
    static func badFilter(_ problem: BadFilter) -> Page {
        Page(
            title: Phrase("Not a filter"), heading: tr("Please check the filter"),
            body: .paragraph(
                tr(
                    "{filter}: “{text}” is not valid.",
                    ["filter": problem.label, "text": shortened(problem.text)]),
                HTML(problem.advice)) + problem.form + wholeList(problem.list), status: .badRequest)
    }

    /// A filter that a list does not have.
    static func unknownFilter(_ problem: UnknownFilter) -> Page {
        Page(
            title: Phrase("No such filter"), heading: tr("The list has no such filter"),
            body: .paragraph(
                tr("It cannot be filtered by “{name}”.", ["name": shortened(problem.name)]))
                + wholeList(problem.list), status: .badRequest)
    }

    /// D-RECs that exist, in more lots than one page shows.
    static func tooWide(_ error: RangeTooWideError) -> Page {
        let project = error.range.series.project
        return Page(
            title: Phrase("Too wide"), heading: tr("That range is too wide"),
            body: .paragraph(
                tr(
                    """
                    {range} exists and spans more than {limit} lots. Ask for a smaller range, or \
                    see <a>the list of lots</a> and {project}.
                    """,
                    [
                        "range": error.range.description, "limit": error.lots,
                        "project": HTML.link(project),
                    ], link: "/lots")) + help, status: .badRequest)
    }

    /// The network has not come so far yet.
    static func notYet(_ thing: Phrase, height: Height) -> Page {
        Page(
            title: Phrase("Not yet"),
            body: .paragraph(
                tr(
                    "{thing} does not exist yet. The newest final block is {number}.",
                    ["thing": thing, "number": HTML.link(height: height)])), status: .notFound)
    }

    /// Received, not final.
    static func pending(_ id: Digest) -> Page {
        Page(
            title: Phrase("Pending transaction"),
            heading: "\(tr("Transaction")) \(HTML.badge(tr("Pending"), .waiting))",
            body: .lead(
                tr(
                    """
                    The network has received this transaction and has not yet made it final. Until \
                    then it has no effect.
                    """
                )) + .facts([(tr("Id"), .code(id.hex))])
                + .paragraph(.link("/transactions/\(id.hex)", tr("Check again"))),
            json: "/v1/transactions/\(id.hex)")
    }

    /// Refused by the rules, as long as this node remembers.
    static func refused(_ id: Digest, _ refusal: Refusal) -> Page {
        let number: String = String(refusal.code.rawValue)
        let code: HTML = .link(ManualLink.refusal(number), .code("\(number), \(refusal.code.name)"))
        return Page(
            title: Phrase("Refused transaction"),
            heading: "\(tr("Transaction")) \(HTML.badge(tr("Refused"), .bad))",
            body: """
                \(HTML.lead(HTML(refusal.code.cause), .diagnostic(HTML(refusal.detail))))\
                \(HTML.facts([
                    (tr("Id"), .code(id.hex)),
                    (tr("Refusal"), code),
                    (tr("Field"), refusal.field.isEmpty ? .empty : .code(refusal.field)),
                ]))
                <p>\(tr("It has no effect.")) \
                \(tr("This node remembers the reason for a limited time."))</p>

                """, json: "/v1/transactions/\(id.hex)")
    }

    /// The node cannot answer now.
    static var unavailable: Page {
        Page(
            title: Phrase("Busy"), heading: tr("This node cannot answer now"),
            body: HTML.paragraph(
                tr("It is overloaded or shutting down. Try again in a few seconds.")),
            status: .serviceUnavailable)
    }

    /// Stands in for a slow page. Its response makes the browser request the page again.
    static var working: Page {
        let title: Phrase = Phrase("Preparing this page")
        let bar: HTML = "<progress aria-label=\"\(HTML(title))\"></progress>"
        let advice: HTML = tr("It will appear here when it is ready.")
        return Page(title: title, body: .paragraph(bar) + .paragraph(advice), status: .accepted)
    }

    /// No such page.
    static var noSuchPage: Page {
        Page(
            title: Phrase("No such page"),
            body: HTML.paragraph(tr("There is no page at this address.")) + help, status: .notFound)
    }

    /// An address that is there, with a method that is not.
    static var onlyReading: Page {
        Page(
            title: Phrase("Read-only"), heading: tr("This address is read-only"),
            body: .paragraph(
                tr("Nothing can be submitted here. Open the address in a browser.")),
            status: .methodNotAllowed)
    }

    /// The search box, empty.
    static var search: Page { Page(title: Phrase("Search"), body: help) }

    private static func shortened(_ text: String) -> HTML {
        HTML(user: text.unicodeScalars.count > 100 ? text.limited(to: 100) + "…" : text)
    }

    private static func wholeList(_ path: String) -> HTML {
        .paragraph(.link(path, tr("Show the whole list")))
    }

    /// The search box with examples.
    private static var help: HTML {
        let hint = tr(
            """
            A certificate’s number begins with DREC and is on the invoice or the statement. \
            Companies and countries are matched by the start of their names.
            """
        )
        let examples = [
            tr(
                "{id}: certificates of pool 101, generated in 2021",
                ["id": HTML.code("DREC101-2021-42..99")]),
            tr(
                "{device} a device, {account} an account, {project} a pool",
                [
                    "device": HTML.code("D5"), "account": HTML.code("A1"),
                    "project": HTML.code("P101"),
                ]),
            tr(
                "{entry} an entry of the ledger, {block} a block",
                ["entry": HTML.code("#12"), "block": HTML.code("7")]),
            tr(
                """
                64 hexadecimal digits: a transaction’s id, a block’s hash, a public key, or the \
                hash of the owner’s id of a device
                """
            ),
            tr("{id} a device of this network", ["id": HTML.code("did:drec:…")]),
        ].map { "<li>\($0)</li>\n" as HTML }
        return Search.form(isLarge: true) + .paragraph(hint)
            + .folded(tr("Everything that can be found"), "<ul>\n\(examples)</ul>")
    }
}
