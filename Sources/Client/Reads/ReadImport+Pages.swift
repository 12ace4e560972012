import Catalogue
import Intake
import Ledger
import Primitives

extension ReadImport {
    /// Puts the rows of each project page together. A D-REC belongs to a page only if all its
    /// energy does, and a sale takes few ranges. Each device's rows keep their order.
    mutating func groupedByPage(_ records: [Intake.ReadRecord]) async throws -> [Intake.ReadRecord]
    {
        guard !plan.isDryRun, records.contains(where: { $0.externalID != records[0].externalID })
        else { return records }
        let (owner, client) = (signer.account, signer.client)
        if pagesOfDevices[owner] == nil {
            var query: MarketQuery = MarketQuery()
            query.sellers = [owner]
            let listings = try await client.ifSupported { try await client.listings(query) } ?? []
            pagesOfDevices[owner] = listings.filter { $0.offer == nil }.reduce(into: [:]) {
                pages, listing in
                for device in DeviceRanges(kept: listing.devices).devices {
                    pages[device] = listing.page?.rawValue
                }
            }
        }
        guard let pages = pagesOfDevices[owner], !pages.isEmpty else { return records }
        return Dictionary(grouping: records) {
            recorded.known($0.externalID).flatMap { pages[$0] } ?? .max
        }
        .sorted { $0.key < $1.key }.flatMap(\.value)
    }
}
