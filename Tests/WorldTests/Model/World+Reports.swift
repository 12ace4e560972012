import Foundation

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
            try write(
                "use.csv",
                ["site,country,month,kWh"] + (1...4).map { "Works,USA,\(year)-0\($0),\(use)" })
            let plan = "claim plan @use.csv --beneficiary Acme --year \(year) --account \(owner)"
            require(
                try execute("\(plan) --out @\(owner)", publicAddress).isAccepted, .recovery,
                "a claim cannot be planned")
            guard !suspended.contains(owner), !redeeming || !seen.owes(owner) else { continue }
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
        }
    }
}
