import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

extension HTML {
    /// - Parameter name: empty for an individual.
    static func link(_ id: AccountID, named name: String) -> HTML {
        guard !name.isEmpty else { return link("/accounts/\(id)", HTML(id.description)) }
        return "\(link("/accounts/\(id)", HTML(user: name))) \(id.description)"
    }

    static func link(_ id: DeviceID) -> HTML { link("/devices/\(id)", HTML(id.description)) }
    static func link(_ id: PoolID) -> HTML { link("/projects/\(id)", HTML(id.description)) }
    static func link(_ range: DRECRange) -> HTML {
        link("/drecs/\(range)", HTML(range.description))
    }
    static func link(entry: LogIndex) -> HTML {
        link("/entries/\(entry.rawValue)", HTML(entry.description))
    }
    static func link(entry: LogIndex, row: UInt32) -> HTML {
        tr("{entry}, row {row}", ["entry": link(entry: entry), "row": row])
    }
    /// `entry 12`
    static func entry(_ entry: LogIndex) -> HTML {
        link("/entries/\(entry.rawValue)", tr("entry {number}", ["number": String(entry.rawValue)]))
    }
    static func link(height: Height) -> HTML {
        link("/blocks/\(height)", HTML(Digits.grouped(height.rawValue)))
    }
    static func link(transaction id: Digest) -> HTML {
        "<a href=\"/transactions/\(id.hex)\"><code>\(String(id.hex.prefix(16)))…</code></a>"
    }

    /// A range of the wire; its text where it is none.
    static func link(_ range: ProtoRange) -> HTML {
        DRECRange(range).map { link($0) } ?? "–"
    }

    /// Where a thing can be checked, and the file by which it is checked elsewhere.
    static func proof(of id: String, at file: String) -> HTML {
        let asked = id.hasPrefix("#") ? "%23" + id.dropFirst() : id
        return """
            <a href="\(VerifierPage.path)?id=\(asked)">\(tr("Check in this browser"))</a>, \
            <a href="\(file)" download="\(id).proof.json">\(tr("proof file"))</a>
            """
    }

    /// A line that saves all of a list of the interface, in the form that spreadsheets read.
    static func download(
        _ path: String, _ text: HTML, filters: [(name: String, value: String)] = []
    ) -> HTML {
        let address = ListView.address(path, filters + [("format", "spreadsheet")])
        return "<p class=\"screen\"><a href=\"\(address)\" download>\(text)</a></p>"
    }

    static func hex(_ bytes: some Sequence<UInt8>) -> HTML { code(Array(bytes).hex) }

    /// A word in a coloured frame; the colour repeats what the word says.
    static func badge(_ word: HTML, _ tone: Choice.Tone) -> HTML {
        "<strong class=\"badge \(tone.rawValue)\">\(word)</strong>"
    }

    static func badge(_ value: some Labelled) -> HTML { badge(HTML(value.phrase), value.tone) }
}
