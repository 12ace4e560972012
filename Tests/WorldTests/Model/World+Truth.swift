import Foundation

/// The node's totals and verdicts, against its own lists and against proofs.
extension World {
    func checkTotals() throws {
        struct Totals: Decodable {
            let activeKilowattHours: Int
            let listedKilowattHours: Int
            let redeemedKilowattHours: Int
            let registryLockedKilowattHours: Int
            let retiredKilowattHours: Int
            let frozenKilowattHours: Int?
            let withdrawnKilowattHours: Int?
        }
        let totals: Totals = try get("/v1/totals")
        let stated = [
            "active": totals.activeKilowattHours, "listed": totals.listedKilowattHours,
            "redeemed": totals.redeemedKilowattHours, "retired": totals.retiredKilowattHours,
            "registryLocked": totals.registryLockedKilowattHours,
        ]
        for (status, total) in stated {
            let sum = seen.lots.filter { $0.status == status }.reduce(0) {
                $0 + $1.range.units.count
            }
            require(total == sum, .truth, "a total differs from the sum of its lots", status)
        }
        for (total, parts) in [
            (totals.frozenKilowattHours, seen.frozen),
            (totals.withdrawnKilowattHours, seen.withdrawn),
        ] {
            let sum = parts.reduce(0) { $0 + $1.units.count }
            require(
                total ?? sum == sum, .truth, "a total of faults differs from its parts", "\(totals)"
            )
        }
        let retirements: [Retirement] = try list("/v1/retirements")
        let listed = retirements.flatMap(\.ranges).reduce(0) { $0 + $1.units.count }
        require(
            listed == totals.retiredKilowattHours, .truth,
            "the retirements do not add up to their total", "\(listed) kWh")
    }

    /// Verifies, in each series, the range from the first to the last D-REC that changed.
    func checkProofs(since before: Observation) throws {
        let changed =
            seen.lots.filter { !before.lots.contains($0) }.map(\.range)
            + seen.places.filter { !before.places.contains($0) }.map(\.touched)
            + seen.frozen.filter { !before.frozen.contains($0) }
            + seen.verdicts.filter { !before.verdicts.contains($0) }.map(\.range)
        for (series, spans) in Dictionary(grouping: changed, by: \.series).sorted(by: {
            $0.key < $1.key
        }) {
            let ends = spans.flatMap { [$0.units.lowerBound, $0.units.upperBound] }
            try checkProof(of: Span(series, (ends.min() ?? 0)..<(ends.max() ?? 0)))
        }
    }

    private func checkProof(of span: Span) throws {
        struct Statement: Decodable {
            let standingParts: [Verdict]?
            let grade: String?
        }
        struct Graded: Decodable { let grade: String? }
        struct Checked: Decodable { let statement: Statement }
        let response = try connection.get("/v1/drecs/\(span)/proof")
        require(
            response.status == 200, .truth, "a range has no proof",
            "\(span): \(String(decoding: response.body, as: UTF8.self))")
        guard response.status == 200 else { return }
        try response.body.write(to: URL(filePath: folder + "/proof.json"))
        let outcome = try driver.run([
            "verify", folder + "/proof.json", "--genesis", folder + "/genesis.json", "--json",
        ])
        let holds = outcome.isAccepted || outcome.code == 3
        require(holds, .truth, "a proof does not hold", "\(span): \(outcome.text)")
        guard holds else { return }
        let proved = try decoder.decode(Checked.self, from: outcome.output).statement.standingParts
        let shown = (try get("/v1/drecs/\(span)") as Statement).standingParts
        let faults = ["withdrawn", "frozen", "doubted"]
        require(
            outcome.isAccepted != (proved ?? []).contains { faults.contains($0.standing) }, .truth,
            "a proof's exit code does not follow from its standing", "\(span)")
        require(
            runs(proved) == runs(shown), .truth,
            "a proof gives another verdict than the node",
            "\(proved ?? []), but the node \(shown ?? [])")
        let format = String(decoding: response.body, as: UTF8.self)
            .firstMatch(of: /proof\.v([0-9]+)\+json/).flatMap { Int($0.1) }
        require(
            !seen.recalled.contains(where: span.overlaps) || format ?? 0 >= 9, .recalls,
            "an older verifier would take the proof of recalled D-RECs", "\(span)")
        let pool: Graded = try get("/v1/projects/P\(span.series.prefix { $0 != "-" })")
        let grade = try decoder.decode(Checked.self, from: outcome.output).statement.grade
        require(grade == pool.grade, .truth, "a proof gives another grade than the node", "\(span)")
        report.proofs.append(response.body)
    }

    /// The D-RECs of each verdict. A proof may divide them otherwise, since it has fewer notes, and
    /// it shows no suspensions and no bans of reviewers.
    private func runs(_ parts: [Verdict]?) -> [String: [Span]] {
        let suspect = suspectEnergy(in: seen)
        return Dictionary(grouping: parts ?? []) { "\($0.standing), \($0.use)" }
            .mapValues { Span.joined($0.map(\.range)).subtracting(suspect) }
            .filter { !$0.value.isEmpty }
    }
}
