import Client
import Primitives
import Testing

@testable import Recording

@Suite struct SiteBatchTests {
    @Test func `the sites of one device are linked in the same batch`() {
        let sites: [Site] = (0..<3 * Site.batchSize).map { index in
            var site: Site = Site(id: Int64(index), connection: 1, code: "\(index)")
            site.device = DeviceWindow.Device(
                DeviceID(UInt64(index % Site.batchSize + 1)), owner: AccountID(2), nameHash: .zero)
            return site
        }
        let batches: [[Int]] = SiteLinker.batches(of: sites)
        #expect(batches.joined().sorted() == Array(sites.indices))
        for batch in batches {
            #expect(batch.count <= Site.batchSize)
            #expect(3 * Set(batch.map { sites[$0].device }).count == batch.count)
        }
    }
}
