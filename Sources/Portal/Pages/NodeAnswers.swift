import Client
import Primitives

extension NodeClient {
    /// The record of a key that the ledger has now; nil for one that is unknown or was removed.
    func validKey(_ hex: String) async throws -> CanonicalJSON? {
        let key = try await jsonIfPresent("/v1/keys/\(hex)")
        return key?["validUntilEntry"] == .null ? key : nil
    }
}

/// Members of a node's answers, as pages show them.
extension CanonicalJSON {
    /// Of a page of a list.
    var items: [CanonicalJSON] { self["items"]?.array ?? [] }

    var wattHours: UInt64 { number("wattHours") ?? 0 }
    var countryName: String { Country.named(text("country"))?.name ?? "" }

    func texts(_ name: String) -> [String] { self[name]?.array?.compactMap(\.string) ?? [] }

    /// 1970 where it is missing.
    func time(_ name: String) -> Timestamp {
        Moment(argument: text(name))?.timestamp ?? Timestamp(0)
    }

    /// `2026-06-30`
    func day(_ name: String) -> String { String(text(name).prefix(10)) }
}
