import Catalogue
import Client
import Ledger
import Markup
import Primitives

/// What entries of the ledger did, as somebody of an account would say it.
struct EntrySentences {
    let client: NodeClient
    let account: AccountID
    private var names: [String: HTML] = [:]

    init(_ client: NodeClient, for account: AccountID) {
        self.client = client
        self.account = account
    }

    mutating func sentence(_ entry: CanonicalJSON) async throws -> HTML {
        let action = entry["action"] ?? .null
        let energy: HTML = "\(grouped: EntrySentences.kilowattHours(action["ranges"])) kWh"
        switch ActionName.allCases.first(where: { "\($0)" == action.text("name") }) {
        case .trade where action.text("to") == "\(account)":
            return "Received \(energy) from \(try await name(entry.text("account")))"
        case .trade:
            return "Transferred \(energy) to \(try await name(action.text("to")))"
        case .redeem: return "Used \(energy) for \(user: action.text("beneficiary"))"
        case .retire: return "Took \(energy) out of circulation"
        case .submitReads:
            let accepted = EntrySentences.event(.readsAccepted, of: entry)
            let sum = accepted?.number("wattHours") ?? 0
            return """
                Recorded \(count: accepted?.number("count") ?? 0, "reading", "readings"), \
                \(decimal: sum < 10_000 ? sum.thousandth : String(sum / WattHours.perDREC)) kWh
                """
        case .reviewEvidence:
            let isReleased = action.text("verdict") == "release"
            return "Reviewed readings: \(isReleased ? "released" : "taken back")"
        case .withdrawReads:
            let withdrawn = EntrySentences.event(.readsWithdrawn, of: entry)
            return "Took back \(count: withdrawn?.number("count") ?? 0, "reading", "readings")"
        case .registerDevices:
            let registered = EntrySentences.event(.devicesRegistered, of: entry)
            let count = registered?.number("count") ?? 0
            return "Registered \(count: count, "device", "devices")"
        case .registerAccount:
            let id = EntrySentences.event(.accountRegistered, of: entry)?.text("account") ?? ""
            return id == "\(account)"
                ? "Opened the account" : "Registered \(try await name(id))"
        case .setAttestor:
            let whom = try await name(action.text("account"))
            return action["banned"] == true
                ? "Banned \(whom) from vouching for readings" : "Let \(whom) vouch for readings"
        case .changeDelegation where entry.text("account") != "\(account)":
            return "\(try await name(entry.text("account"))) changed what you may do for it"
        case let other:
            if let sale = try await sale(entry) { return sale }
            return HTML((other?.described.past ?? action.text("name")).beginningSentence)
        }
    }

    static func event(_ name: EventName, of entry: CanonicalJSON) -> CanonicalJSON? {
        entry["events"]?.array?.first { $0.text("name") == name.rawValue }
    }

    private static func kilowattHours(_ ranges: CanonicalJSON?) -> UInt64 {
        (ranges?.array ?? []).compactMap { $0.string.flatMap { DRECRange($0) } }
            .reduce(0) { $0 + $1.count }
    }

    /// The legal name, or the number of who has none.
    mutating func name(_ id: String) async throws -> HTML {
        if let known = names[id] { return known }
        guard let account = AccountID(argument: id) else { return HTML(id) }
        let text = HTML(user: try await client.name(of: account.description))
        names[id] = text
        return text
    }
}
