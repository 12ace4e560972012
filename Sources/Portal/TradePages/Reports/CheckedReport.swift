import Claims
import Client
import LedgerSchema
import PortalAutomation
import Primitives
import Workflows

/// A stored report with today's standing of its D-RECs.
struct CheckedReport {
    let claim: StoredClaim
    let figures: ClaimReport
    let ranges: [DRECRange]
    let standing: TodaysStanding

    /// Nil if the claim has no report.
    init?(_ claim: StoredClaim, among redemptions: [V1.Redemption]) throws {
        guard let report: ClaimReport = try claim.folder.load(ReportFiles.report) else {
            return nil
        }
        let entries: Set<UInt64> = .init(report.redemptions.map(\.entry))
        let own: [V1.Redemption] = redemptions.filter { entries.contains($0.entry.rawValue) }
        self.claim = claim
        figures = report
        ranges = own.flatMap(\.ranges).merged
        standing = TodaysStanding(report, own)
    }

    /// The covered thousandths without the faulty energy. Nil if only a new plan can tell, because
    /// that energy may belong to several markets or to a contribution.
    var shareToday: Int? {
        guard figures.markets.count == 1, figures.contribution == 0, figures.total.other == 0 else {
            return nil
        }
        let left: Int = max(
            0, figures.eligible - Int(clamping: standing.faulty * WattHours.perDREC))
        return figures.total.share(min(figures.total.matched, left))
    }
}
