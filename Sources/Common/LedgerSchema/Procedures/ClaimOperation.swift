/// A step of a claim in the portal. The raw value is its form's action and its token route.
package enum ClaimOperation: String, CaseIterable, Codable, Sendable {
    case plan = "claim-plan"
    case redeem = "claim-redeem"
    case report = "claim-report"

    package static let archive: String = "report.zip"
    /// The files of a report that can be downloaded.
    package static let files: [String] = [archive, "report.json", "cdp.csv", "match.csv"]
    /// The fields that take files.
    package static let uploads: [String] = ["consumption", "factors", "policyFile", "restates"]

    package var summary: String {
        switch self {
        case .plan: "Choose the D-RECs that best match a consumption file. It signs nothing."
        case .redeem: "Redeem the D-RECs of a plan, and make the report."
        case .report: "Make a claim's report again."
        }
    }

    /// The descriptions of its fields, by name.
    package var fields: [String: String] {
        let (claim, factors): (String, String) = (
            "The `id` of an existing claim.", "A table of emission factors."
        )
        return switch self {
        case .plan:
            [
                "claim": claim, "factors": factors,
                "consumption": "A table of consumption by site.",
                "beneficiary": "The organisation that claims the energy.",
                "year": "The calendar year.",
                "from": "The first day of another period.", "through": "Its last day.",
                "policy": "annual, re100 or hourly.", "policyFile": "A policy of your own.",
                "minGrade": "The weakest grade that counts, such as reviewed.",
                "contribute": "kWh to redeem outside the policy.",
                "add": "yes takes a table that names no site as another site.",
                "removeSite": "The name of a site to remove from the claim.",
                "redeemAgain": "yes covers the consumption of a lost claim again.",
                "restates": "An earlier report that was made elsewhere.",
                "country": "For a table without that column.", "timeZone": "Such as Asia/Kolkata.",
                "time-zone": "The same as `timeZone`, as commands spell it.",
                "sheet": "The sheet of a workbook.",
                "unit": "For a table without one.", "column": "The column of consumption.",
                "only": "COLUMN=TEXT selects rows.",
                "dates": "dmy or mdy.", "decimal": "comma or point.",
                "kind": "aggregate for a counter.",
                "timestamp": "start or end.", "interval": "The seconds of a row.",
                "device": "The site of a table that names none.",
            ]
        case .redeem: ["claim": claim, "fingerprint": "Of the plan that you checked."]
        case .report: ["claim": claim, "factors": factors]
        }
    }
}
