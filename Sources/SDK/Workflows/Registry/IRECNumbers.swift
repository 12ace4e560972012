package import Claims
package import Client
import LedgerSchema
package import Localization
package import Primitives

/// The facilities and the registry's numbers of the certified MWh among some D-RECs.
package struct IRECNumbers: Sendable {
    /// MWh with consecutive numbers.
    package struct Run: Sendable {
        package let range: DRECRange
        /// Such as `HOMES: KE-2026 501..504`.
        package let name: String
        /// The registry's id of their redemption.
        package let retirement: String?

        package var redemptionSentence: Phrase {
            guard let retirement else {
                return Phrase(
                    "{certificates}: not yet redeemed at the registry.",
                    ["certificates": PhraseValue.user(name)])
            }
            return Phrase(
                "The registry has retired {run} as {id}.",
                ["run": PhraseValue.user(name), "id": PhraseValue.user(retirement)])
        }
    }

    package private(set) var runs: [Run] = []

    package init(of ranges: [DRECRange], _ client: NodeClient) async throws {
        let whole: [DRECRange] = ranges.wholeMegawattHours
        let pools: [PoolID: V1.Project] = try await client.projects(whole.map(\.series.project))
        for series in Set(whole.map(\.series)).sorted() {
            for run in try await client.all(.certificates(series: series)) {
                for part in whole.intersecting([run.range]) {
                    guard let numbers = run.numbers(of: part) else { continue }
                    let words: [String?] = [
                        pools[series.project]?.facility.map { $0 + ":" }, run.block,
                        numbers.serialText,
                    ]
                    runs.append(
                        Run(
                            range: part, name: words.compactMap(\.self).joined(separator: " "),
                            retirement: run.retirement))
                }
            }
        }
    }

    /// Those of a report. Its file cannot say what the registry does later.
    package init(_ report: ClaimReport, _ redeemed: [V1.Redemption], _ client: NodeClient)
        async throws
    {
        let runs: [DRECRange] = report.certificates.compactMap { DRECRange($0.run) }.merged
        try await self.init(of: runs.intersecting(redeemed.flatMap(\.ranges).merged), client)
    }

    package var ranges: [DRECRange] { runs.map(\.range).merged }
    package var text: String { runs.map(\.name).joined(separator: "; ") }
}
