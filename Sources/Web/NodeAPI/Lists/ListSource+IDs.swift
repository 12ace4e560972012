import Gateway
import Ledger
import LedgerSchema
import Primitives

extension RequestParameters {
    /// The parameter `ids`: at most as many ids as a page has items, separated by commas.
    func ids<ID>(_ form: TextForm<ID>) throws -> [ID]? {
        let limit = RequestParameters.limits.upperBound
        return try value("ids", "1 to \(limit) ids with commas, each \(form.wanted)") { text in
            let parts = text.split(separator: ",", omittingEmptySubsequences: false)
            let ids = parts.prefix(limit).compactMap { form.read(String($0)) }
            return ids.count == parts.count ? ids : nil
        }
    }

    /// The required parameter `devices`.
    func devices() throws -> DeviceRanges {
        guard let devices = DeviceRanges(parameter("devices") ?? ""),
            devices.count <= LedgerLimits.devicesPerRecall
        else {
            throw Problem.badParameter("devices", wanted: "up to 10,000 devices, such as D5..9,D12")
        }
        return devices
    }
}

extension LedgerGateway {
    /// An ascending list, restricted to some ids if there are any.
    func source<Item: NumberedItem>(_ query: ListQuery<Item>, among ids: [some Numbered]?)
        -> ListSource<Item>
    {
        guard let ids else { return source(query) }
        let numbers = Set(ids.map(\.rawValue)).sorted()
        return ListSource(fetch: { position, limit in
            let found: [Item] = try await items(numbers.filter { $0 > position ?? 0 })
            return ListPage(found.filter(query.takes), limit: limit, position: \.position)
        })
    }
}
