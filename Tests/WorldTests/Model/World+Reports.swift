import Foundation
import Mutations

/// Reports on consumption, whatever corrections and sanctions the story has left.
extension World {
    /// Plans a claim for each holder, and compares its report with the D-RECs that it has redeemed.
    func checkReports(redeeming: Bool) throws {
        let year = Plant.year + 1
        // Without consumption, a plan only binds what is redeemed already.
        let use = redeeming ? 900 : 0
        let holders = seen.lots.filter {
            $0.status == "redeemed" || redeeming && $0.range.vintage == year
        }
        for owner in Set(holders.map(\.owner)).sorted() {
            try planClaim(of: owner, year: year, kilowattHours: [use, use, use, use])
            guard !suspended.contains(owner), !redeeming || !seen.isRestricted(owner) else {
                continue
            }
            if redeeming { try interrupt("claim redeem @\(owner) --yes", as: owner) }
            require(
                try run("claim redeem @\(owner) --yes", as: owner), .recovery,
                "a plan cannot be redeemed")
            let redeemed = seen.holdings(of: owner, "redeemed").subtracting(redeemedByOrders)
            guard !redeemed.isEmpty else { continue }
            let found = try handIn(owner, of: owner)
            let sound = redeemed.subtracting(
                seen.verdicts.filter { $0.standing != $0.use }.map(\.range)
            ).kilowattHours
            require(
                found.map { [$0.eligible + $0.contribution, $0.leftOut] }
                    == [sound, redeemed.kilowattHours - sound].map { 1_000 * $0 },
                .outside, "a report has other energy than was redeemed",
                "\(String(describing: found)), not \(sound) kWh of \(redeemed)")
            if redeeming, let found { try checkStoredClaim(found.claim, of: owner, year: year) }
        }
    }

    /// The holder has lost its directory, and plans into a new one.
    private func checkStoredClaim(_ id: String, of owner: String, year: Int) throws {
        struct Plan: Decodable { let claim: String }
        let line = "claim plan --beneficiary Acme --year \(year) --out @lost-\(owner) --json"
        let outcome = try sign(line, as: owner)
        require(
            try outcome.isAccepted && decoder.decode(Plan.self, from: outcome.output).claim == id,
            .recovery, "a claim is lost with its directory", outcome.text)
    }

    /// Plans from the export of the holder's utility, whose shape must not change any month.
    private func planClaim(of owner: String, year: Int, kilowattHours: [Int]) throws {
        struct Month: Decodable { let demand: Int }
        struct Market: Decodable { let months: [Month] }
        struct Forecast: Decodable { let markets: [Market] }
        struct Plan: Decodable { let forecast: Forecast }

        // The story's own dice stay untouched, so that a new shape changes no seed's actions.
        var random: SmallRandom = SmallRandom(
            seed: owner.utf8.reduce(seed) { $0 &* 31 &+ UInt64($1) })
        let shapes: [ConsumptionExport.Shape] = ConsumptionExport.Shape.allCases
        let shape: ConsumptionExport.Shape = shapes[Int(random.below(UInt64(shapes.count)))]
        try write(
            "use.csv",
            ConsumptionExport(shape: shape, year: year, kilowattHours: kilowattHours).lines)
        let plan: String = "claim plan @use.csv --beneficiary Acme --year \(year) --out @\(owner)"
        let line: String = "\(plan) --account \(owner) \(ConsumptionExport.options) --json"
        var outcome: Outcome = try execute(line, publicAddress)
        if outcome.text.contains("The file names no site") {
            outcome = try execute("\(line) --device Site", publicAddress)
        }
        require(outcome.isAccepted, .recovery, "a claim cannot be planned")
        guard outcome.isAccepted else { return }
        let found: [Int] = try decoder.decode(Plan.self, from: outcome.output)
            .forecast.markets.flatMap(\.months).map(\.demand)
        let idle: [Int] = Array(repeating: 0, count: 12 - kilowattHours.count)
        require(
            found == kilowattHours.map { $0 * 1_000 } + idle, .truth,
            "a claim has other consumption than its site", "\(shape): \(found)")
    }
}
