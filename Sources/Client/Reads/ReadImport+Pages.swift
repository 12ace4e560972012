import Catalogue
import Intake
import Ledger
import Primitives

extension ReadImport {
    /// Finds the project pages of the owner's devices, once, if the rows are of several devices.
    mutating func loadPages(for records: [Intake.ReadRecord]) async throws {
        let (owner, client) = (signer.account, signer.client)
        guard !plan.isDryRun, pagesOfDevices[owner] == nil,
            records.contains(where: { $0.externalID != records[0].externalID })
        else { return }
        var query: MarketQuery = MarketQuery()
        query.sellers = [owner]
        let listings = try await client.ifSupported { try await client.listings(query) } ?? []
        var pages: [DeviceID: UInt64] = [:]
        for listing in listings where listing.offer == nil {
            for device in DeviceRanges(kept: listing.devices).devices {
                pages[device] = listing.page?.rawValue
            }
        }
        pagesOfDevices[owner] = pages
    }

    /// Puts the rows of each project page together. A D-REC belongs to a page only if all its
    /// energy does, and a sale takes few ranges. Each device's rows keep their order.
    func groupedByPage(_ reads: [WholeRead]) -> [WholeRead] {
        guard let pages = pagesOfDevices[signer.account], !pages.isEmpty else { return reads }
        return Dictionary(grouping: reads) {
            recorded.known($0.record.externalID).flatMap { pages[$0] } ?? .max
        }
        .sorted { $0.key < $1.key }.flatMap(\.value)
    }
}
