import Markup
import PortalKit
import Primitives
import Testing

@Suite("The subject of a reported problem")
struct ReportSubjectTests {
    @Test("Ids are accepted alone, in titles and in URLs")
    func ids() throws {
        let range: DRECRange = try #require(DRECRange("DREC101-2026-4..9"))
        #expect(ReportSubject("/drecs/DREC101-2026-4..9?lang=fr") == .certificates(range))
        #expect(ReportSubject("p101") == .pool(PoolID(101)))
        #expect(ReportSubject("Redemption statement #46") == .entry(LogIndex(46)))
        #expect(ReportSubject("the roof") == nil)
    }

    @Test("A number that is not the ledger's is shown as text")
    func invoice() {
        #expect(!HTML.documentFields(["about": "2027-001"]).isEmpty)
    }
}
