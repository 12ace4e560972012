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
        standing = try TodaysStanding(report, own, in: claim.folder)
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

extension TodaysStanding {
    init(_ report: ClaimReport, _ redemptions: [V1.Redemption], in folder: ClaimFolder) throws {
        let amount: UInt64 = .init(clamping: report.leftOut) / WattHours.perDREC
        var leftOut: [DRECRange] = try folder.load(ClaimFolder.leftOutName) ?? []
        if leftOut.kilowattHours != amount {
            // 0.11.0 kept only the amount. Recalls last longest, so they are taken first.
            let faults: [Standing.Part] = redemptions.flatMap(\.parts).faults
            let ordered: [Standing.Part] =
                faults.filter(\.isRecalled) + faults.filter { !$0.isRecalled }
            leftOut = ordered.map(\.range).first(kilowattHours: amount).merged
        }
        self.init(report, redemptions, leftOut: leftOut)
    }
}
