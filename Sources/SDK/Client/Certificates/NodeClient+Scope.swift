import LedgerSchema
package import Primitives
import Wire

extension NodeClient {
    /// The years after their vintages in which some of the energy of D-RECs was generated, for
    /// ``LedgerSchema/ClaimScope``. Only attested projects have such energy (L35).
    package func laterYears(of ranges: [DRECRange]) async throws -> Set<UInt32> {
        var years: Set<UInt32> = []
        let byProject = Dictionary(grouping: ranges.merged, by: \.series.project)
        let projects = try await projects(byProject.keys)
        for (id, ranges) in byProject where projects[id]?.kind == .attested {
            for range in ranges {
                // The ledger refuses what was never issued, and a node may lack old history.
                for share in (try? await EnergyShares(of: range, self))?.shares ?? [] {
                    let year = ClaimScope.earliestYear(from: share.start, to: share.end)
                    if year > range.series.vintage { years.insert(year) }
                }
            }
        }
        return years
    }
}
