import LedgerSchema
import Localization
import Markup
import Primitives
import Testing
import Wire

@testable import Client
@testable import FleetPages
@testable import PortalKit
@testable import PortalSamples

@Suite("Reviews")
struct ReviewPagesTests {
    private typealias Sample = AccessSamples

    private func review(_ status: ProtoReviewStatus, by reviewer: AccountID? = nil) -> V1.Review {
        V1.Review(
            entry: LogIndex(77), account: Sample.own, mintedByEntry: nil, readsCount: 1_201,
            readsRoot: Sample.digest, reviewer: reviewer, status: status, submitted: Sample.june(32)
        )
    }

    private func page(_ status: ProtoReviewStatus, _ role: ReviewModel.Role) -> PortalPage {
        let reading = V1.Reading(
            entry: LogIndex(77), claimId: Sample.digest, device: DeviceID(5), end: Sample.june(4),
            evidenceHash: Sample.digest, kind: .history, methodId: "", row: 0,
            start: Sample.june(3), wattHours: 150_000)
        let month = V1.DeviceMonth(
            dayLimitWattHours: 0,
            dayWattHours: [30_000, 30_000, 150_000] + Array(repeating: 0, count: 27),
            expectedFromWattHours: 600_000, expectedToWattHours: 1_200_000,
            month: CivilMonth(Sample.june(1)), monthLimitWattHours: 0, wattHours: 210_000)
        let model = ReviewModel(
            review: review(status), ownerName: "Hill", role: role, summary: Sample.summary,
            readings: [reading], chart: (DeviceID(5), month), links: PageLinks(next: "/more"))
        return ReviewView(model: model).page
    }

    @Test func `the list names devices and owners, and tells withdrawn from rejected`() throws {
        let model = ReviewListModel(
            isReviewer: true,
            reviews: PagedList(
                items: [
                    review(.held), review(.released), review(.freed, by: Sample.own),
                    review(.freed, by: Sample.other),
                ], links: PageLinks(next: "/more"), export: "/all"),
            summaries: [LogIndex(77): Sample.summary], names: Sample.names,
            deviceNames: [DeviceID(5): "Roof"])
        try expectPage(has: [
            "Roof #77 Hill <School> 1 Jun 2026 to 30 Jun 2026 1,201 12,000.5 2 Jul 2026 Pending",
            "2026 Ready to issue", "2026 Withdrawn", "2026 Rejected", "Export CSV", "Next",
        ]) { ReviewListView(model: model).page }
    }

    @Test func `totals cover all readings, and the expectation covers the recorded days`() throws {
        try expectPage(
            has: [
                "1,201 readings", "12,000.5 kWh", "210 kWh on 3 days of June 2026",
                "about 60 to 120 kWh", "Next",
            ], except: ["Hill"]
        ) { page(.held, .reviewer) }
        #expect(page(.held, .reviewer).markup.ranges(of: "<rect class=\"sun\"").count == 1)
    }

    @Test func `each role gets only its own decisions`() throws {
        let all = [
            "Release readings", "Reject readings", "Withdraw readings", "Issue certificates",
            "another reviewer", "held again",
        ]
        let cases: [(ProtoReviewStatus, ReviewModel.Role, [Int])] = [
            (.held, .reviewer, [0, 1]), (.held, .owner, [2]), (.released, .owner, [3]),
            (.held, .relatedReviewer, [4]), (.freed, .owner, [5]), (.held, .observer, []),
            (.released, .reviewer, []),
        ]
        for (status, role, indices) in cases {
            let shown = indices.map { all[$0] }
            try expectPage(has: shown, lacks: all.filter { !shown.contains($0) }, except: ["Hill"])
            { page(status, role) }
        }
    }
}
