import Catalogue
import Client
import Ledger
import Markup
import Primitives
import Wire

/// What a monthly order does, in words.
struct OrderWords {
    /// `transfer half of the certificates from Kenya to Blue Lake Foods (A6)`
    let summary: HTML

    init(_ terms: [String: String], _ client: NodeClient) async throws {
        let share = terms["share"] ?? "100"
        let part = share == "100" ? "all" : "\(share) % of the"
        let origin = [
            terms["made"].flatMap { Country.named($0) }.map { "from \($0.name)" },
            ProtoDeviceKind(word: terms["madeBy"] ?? "").map { "by \($0.label)" },
            ProtoOffTaker(word: terms["madeFor"] ?? "").map { "for \($0.label)" },
        ].compactMap { $0 }.map { " " + $0 }.joined()
        let most: HTML =
            UInt64(decimal: terms["most"] ?? "").map { ", at most \(grouped: $0) kWh" } ?? .empty
        if terms["deed"] == "use" {
            summary =
                "use \(part) certificates\(origin) for \(user: terms["beneficiary"] ?? "")" + most
        } else {
            let to = terms["to"] ?? ""
            let name = try await OrderWords.name(of: to, client)
            summary = "transfer \(part) certificates\(origin) to \(user: name) (\(user: to))" + most
        }
    }

    /// Who gets certificates. Orders of earlier versions have the name as it was typed.
    static func name(of recipient: String, _ client: NodeClient) async throws -> String {
        AccountID(argument: recipient) == nil
            ? recipient : try await client.name(of: recipient)
    }
}

/// The certificates that a monthly order would move now.
struct OrderAmount {
    /// All that the account has of the order's origin.
    let lots: [DRECRange]
    let kilowattHours: UInt64

    init(_ terms: [String: String], of account: AccountID, _ client: NodeClient) async throws {
        lots = try await Holdings.all(of: EnergyOrigin { terms[$0] ?? "" }, of: account, client)
        let held = lots.reduce(0) { $0 + $1.count }
        let share = held * min(UInt64(decimal: terms["share"] ?? "") ?? 100, 100) / 100
        kilowattHours = min(share, UInt64(decimal: terms["most"] ?? "") ?? .max)
    }
}
