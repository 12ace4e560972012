import Ledger
import LedgerSchema
import PortalCore
import Primitives
import Testing

@testable import TradePages

@Suite struct ProjectDraftsTests {
    @Test func `the largest project comes first, in as many pages as it needs`() {
        var drafts: ProjectDrafts = ProjectDrafts()
        drafts.add(
            DeviceID(1),
            ProjectProfile([
                "projectName": "Clinic", "impactStory": "Cold chain", "SDGBenefits": "3, 7",
            ]))
        let home: ProjectProfile = ProjectProfile(["projectName": "Homes"])
        for number: UInt64 in 2...10_002 { drafts.add(DeviceID(number), home) }
        let pages: [ProjectPresentation] = drafts.pages
        #expect(pages.map(\.name) == ["Homes", "Homes", "Clinic", "", ""])
        #expect(
            pages.map(\.devices.text) == [
                "D2..10001", "D10002", "D1", "D1..10000", "D10001..10002",
            ])
        #expect(pages.map(\.story) == ["", "", "Cold chain", "Cold chain", ""])
        #expect(pages[2].goals.map(\.rawValue).sorted() == [3, 7])
    }
}
