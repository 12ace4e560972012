import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives

/// What the nodes of a lineage are called, in pictures and in tables.
struct LineageWords {
    /// Legal names of the accounts, where they have one.
    let names: [AccountID: String]
    /// Names that more than one account has.
    private let shared: Set<String>

    init(names: [AccountID: String]) {
        self.names = names
        shared = Set(Dictionary(grouping: names.values) { $0 }.filter { $1.count > 1 }.keys)
    }

    /// What a column is about.
    func heading(_ column: Int, of graph: LineageGraph) -> String {
        switch column {
        case 0: Phrase("Devices").localized
        case 1: Phrase("Issued to").localized
        case graph.columnCount - 1: Phrase("Now").localized
        case 2: Phrase("Transferred to").localized
        default: Phrase("Then to").localized
        }
    }

    func label(_ node: LineageGraph.Node) -> String {
        switch node.stop {
        case .device(let id): id.description
        case .untoldDevice, .untoldMint: Phrase("Not shown here").localized
        case .mint(let entry, let owner), .trade(let entry, let owner): "\(name(owner)), \(entry)"
        case .furtherTrades, nil: further(node).localized
        case .now(let status, let owner, _): "\(word(status).localized): \(name(owner))"
        }
    }

    /// With the energy; where a line has too few letters the name is cut, and the energy never.
    func label(_ node: LineageGraph.Node, energyIn letters: Int) -> String {
        let name = label(node)
        let energy = Words.energy(node.energy)
        let room = letters - energy.count - 3
        guard room > 4 || TextWidth.of(name) <= room * TextWidth.letter else { return energy }
        return "\(TextWidth.cut(name, toLetters: room)) · \(energy)"
    }

    /// With links, for tables.
    func name(_ node: LineageGraph.Node) -> HTML {
        switch node.stop {
        case .device(let id): tr("Device {id}", ["id": HTML.link(id)])
        case .untoldDevice: tr("Devices that are not shown here")
        case .mint(let entry, let owner):
            tr(
                "Issued to {owner}, {entry}",
                ["owner": link(owner), "entry": HTML.link(entry: entry)])
        case .untoldMint: tr("Issuances that are not shown here")
        case .trade(let entry, let owner):
            tr(
                "Transferred to {owner}, {entry}",
                ["owner": link(owner), "entry": HTML.link(entry: entry)])
        case .furtherTrades, nil: HTML(further(node))
        case .now(.held, let owner, _): tr("Held by {owner}", ["owner": link(owner)])
        case .now(.faulty(let verdict), let owner, _):
            tr("{standing}, with {owner}", ["standing": verdict.phrase, "owner": link(owner)])
        case .now(.redeemed, let owner, let entry):
            tr("Redeemed by {owner}", ["owner": link(owner)]) + spent(entry, isStatement: true)
        case .now(.retired, let owner, let entry):
            tr("Written off by {owner}", ["owner": link(owner)])
                + spent(entry, isStatement: false)
        }
    }

    private func spent(_ entry: LogIndex?, isStatement: Bool) -> HTML {
        guard let entry else { return .empty }
        let path = isStatement ? "/redemptions/\(entry.rawValue)" : "/entries/\(entry.rawValue)"
        return ", \(HTML.link(path, HTML(entry.description)))"
    }

    private func further(_ node: LineageGraph.Node) -> Phrase {
        switch node.column {
        case 0:
            Phrase("and {count} more device", plural: "and {count} more devices", count: node.count)
        case 1:
            Phrase(
                "and {count} more issuance", plural: "and {count} more issuances", count: node.count
            )
        case _ where node.stop == .furtherTrades:
            Phrase(
                "{count} transfer between", plural: "{count} transfers between", count: node.count)
        default: Phrase("and {number} more", ["number": node.count])
        }
    }

    private func word(_ status: LineageStop.Outcome) -> Phrase {
        switch status {
        case .held: Phrase("Held")
        case .faulty(let verdict): verdict.phrase
        case .redeemed: Standing.Verdict.redeemed.phrase
        case .retired: Standing.Verdict.retired.phrase
        }
    }

    /// With the id where another account of the lineage has the same name.
    private func name(_ account: AccountID) -> String {
        guard let name = names[account], !name.isEmpty else { return account.description }
        return shared.contains(name) ? "\(account) \(name)" : name
    }

    private func link(_ id: AccountID) -> HTML { HTML.link(id, named: names[id] ?? "") }
}
