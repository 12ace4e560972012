import Catalogue
package import Primitives

extension NodeClient {
    /// The years after their vintages in which some of the energy of D-RECs was generated, for
    /// ``Catalogue/ClaimScope``. Only attested projects have such energy (L35).
    package func laterYears(of ranges: [DRECRange]) async throws -> Set<UInt32> {
        var years: Set<UInt32> = []
        for (id, ranges) in Dictionary(grouping: ranges.merged, by: \.series.project) {
            guard let project = try await jsonIfPresent("/v1/projects/\(id)"),
                project.text("kind") == "attested"
            else { continue }
            for range in ranges {
                // The ledger refuses what was never minted, and a node may lack old history.
                for share in (try? await EnergyShares(of: range, self))?.shares ?? [] {
                    let year = ClaimScope.earliestYear(from: share.start, to: share.end)
                    if year > range.series.vintage { years.insert(year) }
                }
            }
        }
        return years
    }
}
