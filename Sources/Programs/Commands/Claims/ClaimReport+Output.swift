import Claims
import LedgerSchema
import Localization
import Primitives
import Workflows

extension ClaimReport {
    /// The main figures and their limits.
    var text: String { ([tables] + remarks.map { "Note: \($0)" }).joined(separator: "\n") }

    /// What the ZIP file shows about other reports on the same redemptions.
    fileprivate var currency: String {
        guard let currentAt else {
            return "It does not prove that no other report counts the same redemptions."
        }
        return """
            Its claim was the current one at block \(currentAt). The statement of each of its \
            redemptions says whether it has been replaced since.
            """
    }

    /// The last line of a report that has recalled, frozen or doubted energy.
    fileprivate var fault: String {
        guard leftOut > 0 else { return "" }
        return "\nBut \(thousandth(leftOut)) kWh are recalled, frozen or doubted, and do not count."
    }

    fileprivate var tables: String {
        let rows: [(name: String, figures: Figures, eligible: Int)] =
            markets.map { ($0.name, $0.figures, $0.eligible) } + [("Total", total, eligible)]
        let energy: [[String]] = rows.map { name, one, eligible in
            [name] + [one.consumed, eligible, one.gap].map(thousandth)
                + [one.matchedShare, one.monthlyShare, one.hourlyShare].map(percent)
        }
        let emissions: [[String]] = rows.map { name, one, _ in
            [name] + [one.locationBased, one.marketBased, one.marketBasedHourly].map(thousandth)
        }
        let methods: [String] = ["kg CO2e, computed", "location-based", "market-based", "by hour"]
        let header: [[String]] = [
            ["kWh", "consumed", "redeemed", "gap", "in period", "by month", "by hour"],
            ["", "declared", "proved"] + Array(repeating: "computed", count: 4),
        ]
        return """
            \(beneficiary), \(firstDay) to \(lastDay), policy \(policy.name)
            claim \(claim)

            \(aligned(header + energy))

            \(aligned([methods] + emissions))
            \(fallback ? "Without a residual factor, the average is the fallback.\n" : "")\
            Avoided, never subtracted: \(avoided.map { thousandth($0) + " kg" } ?? "unknown").\
            \(missingFactors.map { " \($0)" } ?? "")

            """
    }
}

extension ClaimPlan {
    func text(in directory: String) -> String {
        var lines: [String] =
            notes.map(\.description) + ["\nAfter redeeming this plan:", forecast.tables]
        for (market, figures) in zip(markets, forecast.markets) {
            lines += self.lines(market, figures) + [""]
        }
        lines += warnings.map { "warning: \($0)" }
        if outsidePolicy > 0, contribute == 0 {
            lines.append(
                """
                \(outsidePolicy) kWh are outside the policy; --contribute redeems them as a \
                contribution.
                """
            )
        }
        lines += effects.map(\.description)
        let next: String = "Next: drec claim redeem \(directory.shellWord) --key FILE"
        let ranges: [String] = redemptions.flatMap(\.ranges)
        guard !ranges.isEmpty else {
            lines.append("\nThere is nothing to redeem.")
            if recording != nil { lines.append("The claim must still be recorded. \(next)") }
            return lines.joined(separator: "\n")
        }
        lines += [
            "\n\(kilowattHours) kWh in \(ranges.count.counted("range")) and "
                + "\(redemptions.count.counted("transaction")): "
                + ranges.prefix(5).joined(separator: ", ")
                + (ranges.count > 5 ? ", … (all in plan.json)" : ""),
            "Nothing is signed yet. \(next)",
        ]
        return lines.joined(separator: "\n")
    }

    private func lines(_ market: Market, _ result: ClaimReport.Market) -> [String] {
        var lines: [String] = [
            """
            \(result.name): \(market.kilowattHours) kWh chosen, \
            \(percent(result.figures.share(market.score.matched))) matched by the \
            \(market.score.byHour ? "hour" : "month"); the bound for your certificates is \
            \(percent(result.figures.share(market.score.bound)))\
            \(market.score.optimal ? ", so this is optimal" : "").
            """
        ]
        if result.eligible == 0 { lines = ["\(result.name): no certificate is chosen."] }
        lines += market.exclusions.map { "  \($0)" }
        for (title, slots) in [
            ("month", result.months), (result.offset.zoneName, result.hoursOfDay),
        ] where slots.contains(where: { $0.matched < $0.demand }) {
            let rows: [[String]] = slots.enumerated().filter { $1.demand > 0 }.map {
                ["  " + ($1.month ?? "\($0):00")]
                    + [$1.demand, $1.matched, $1.demand - $1.matched].map(thousandth)
            }
            lines.append(aligned([["  " + title, "kWh", "matched", "gap"]] + rows))
        }
        for site in result.sites where !site.gaps.isEmpty {
            lines += site.gaps.prefix(5).map {
                "  \(site.name) has no data from \($0.start.timestamp) to \($0.end.timestamp)."
            }
            if site.gaps.count > 5 {
                lines.append("  --json lists its \(site.gaps.count - 5) other gaps.")
            }
        }
        guard result.figures.gap > 0 else { return lines }
        return lines + [
            "  To close the gap: drec project search"
                + search(for: market).parameters.sorted(by: <).map { " --\($0) \($1)" }.joined()
        ]
    }
}

extension Result<ClaimReport, ClaimFailure> {
    var text: String {
        switch self {
        case .failure(let failure): "The report does not hold. Step \(failure.step): \(failure)"
        case .success(let report):
            """
            \(report.text)

            The report holds as of block \(report.firstBlock), \(Timestamp(report.asOf)): its \
            proofs hold, and every file was computed again.
            \(report.currency)
            Not checked: the consumption, the factors, the hosts' waivers, suspensions and \
            later recalls.\(report.fault)
            """
        }
    }

    func json() throws -> CanonicalJSON {
        switch self {
        case .failure(let failure):
            [
                "failedStep": .string(failure.step.rawValue),
                "reason": .string(failure.description), "report": .null,
            ]
        case .success(let report):
            [
                "failedStep": .null, "reason": .null,
                "report": try report.canonicalJSON(),
            ]
        }
    }
}

private func thousandth(_ value: Int?) -> String {
    value.map { UInt64($0).thousandth } ?? "unknown"
}

private func percent(_ share: Int?) -> String {
    share.map { "\($0 / 10).\($0 % 10) %" } ?? "no score"
}

/// The first column is flush left, and the others flush right.
private func aligned(_ rows: [[String]]) -> String {
    let widths: [Int] = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
    return rows.map { row in
        row.enumerated().map { column, cell in
            let padding: String = String(repeating: " ", count: widths[column] - cell.count)
            return column == 0 ? cell + padding : padding + cell
        }.joined(separator: "  ")
    }.joined(separator: "\n")
}
