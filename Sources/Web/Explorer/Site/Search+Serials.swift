import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Registries' serial numbers, alone or after their registry, programme or block: `NJ-2026 501`.
extension Search {
    /// Nil if no certificate has this serial number.
    ///
    /// - Parameter statement: a statement that has the same number.
    func serial(_ text: String, statement: LogIndex?) async throws -> Answer? {
        let digits: String = String(text.reversed().prefix(while: \.isNumber).reversed())
        guard let number = UInt64(decimal: digits) else { return nil }
        // `#12` and `D12` name other things.
        guard digits == text || gateway.network.identifier(text) == nil else { return nil }
        let name: String = RegistryName.normalized(String(text.dropLast(digits.count)))
        let programmes: [ProgrammeRecord] = try await gateway.programmes()
        var rows: [(path: String, html: HTML)] = []
        for (eac, run) in try await gateway.eacs(numbered: number) {
            let programme: ProtoProgramme? = programmes.first { $0.number == run.programme }?.value
            let words: [String] = [programme?.registry ?? "", programme?.code ?? "", run.block]
            let names: [String] = words + [words[0] + words[2], words[1] + words[2], "serial", ""]
            guard names.map(RegistryName.normalized).contains(name) else { continue }
            let path: String = "/drecs/\(eac)"
            let title: String = (words + [digits]).filter { !$0.isEmpty }.joined(separator: " ")
            rows.append(
                (path, Search.row(.document, path, HTML(user: title), HTML(eac.shortName))))
        }
        guard let first = rows.first else { return nil }
        var found: [HTML] = rows.map(\.html)
        if let statement {
            let title: HTML = tr(
                "Redemption statement {number}", ["number": String(statement.rawValue)])
            found.append(Search.row(.document, "/redemptions/\(statement.rawValue)", title, .empty))
        }
        return found.count == 1 ? .redirect(first.path) : Search.results(found, for: text)
    }
}
