import Foundation

/// A verified report in the hands of the auditor.
struct AuditorsPack {
    struct Content: Decodable {
        struct Redemption: Decodable { let entry: Int }

        let claim: String
        let restates: [String]
        let redemptions: [Redemption]
        let eligible: Int
        let contribution: Int
        let leftOut: Int
    }

    let owner: String
    /// The auditor's own copy.
    let file: String
    let content: Content
}

/// An auditor who gets every report, reads the public statements, and knows no rule of the ledger.
extension World {
    private struct Statement: Decodable {
        struct Restatement: Decodable { let claim: String }

        let ranges: [Span]
        let restatements: [Restatement]?
    }

    /// Makes a directory's report and hands it in.
    ///
    /// - Returns: nil if there is no report that verifies.
    @discardableResult
    func handIn(_ directory: String, of owner: String) throws -> AuditorsPack.Content? {
        struct Verified: Decodable { let report: AuditorsPack.Content? }
        guard try execute("claim report @\(directory)", publicAddress).isAccepted else {
            return nil
        }
        let file = "audited-\(packs.count).zip"
        try Data(contentsOf: URL(filePath: "\(folder)/\(directory).zip"))
            .write(to: URL(filePath: "\(folder)/\(file)"))
        let output = try execute("verify @\(file) --genesis @genesis.json --json").output
        guard let content = try decoder.decode(Verified.self, from: output).report else {
            require(false, .truth, "a new report does not verify")
            return nil
        }
        packs.append(AuditorsPack(owner: owner, file: file, content: content))
        try audit()
        return content
    }

    /// A report is current until a later one names it, or a statement says that it was replaced.
    private func audit() throws {
        let named = Set(packs.flatMap(\.content.restates))
        var counted: [String: [Span]] = [:]
        for content in packs.map(\.content) {
            let statements: [Statement] = try content.redemptions.map {
                try get("/v1/redemptions/\($0.entry)")
            }
            let marks = statements.map {
                $0.restatements?.map(\.claim).contains(content.claim) == true
            }
            require(
                marks.allSatisfy { $0 == named.contains(content.claim) }, .reports,
                "a statement and the reports disagree on what was replaced", content.claim)
            guard !named.contains(content.claim), !marks.contains(true) else { continue }
            counted[content.claim, default: []] += statements.flatMap(\.ranges)
        }
        let each = counted.values.flatMap(\.merged)
        require(
            each.merged.kilowattHours == each.kilowattHours, .reports,
            "energy counts in two current reports", "\(counted)")
    }

    /// A holder redeems by hand, and its departments report and restate without asking each other.
    func restateReports() throws {
        guard let first = pick(packs) else { return }
        let (owner, year) = (first.owner, Plant.year + 1)
        if let spare = seen.holdings(of: owner, "active").last {
            let use = "--beneficiary Acme --location USA --purpose Works --yes"
            let period = "--from \(year)-02-01 --through \(year)-02-28"
            let span = Span(spare.series, spare.units.suffix(3))
            try run("redeem \(span) --vintage \(span.vintage) \(use) \(period)", as: owner)
        }
        var steps = [
            (directory: owner, options: "--year \(year)"),
            (
                directory: "fiscal",
                options: "--from \(year - 1)-07-01 --through \(year)-06-30 --redeem-again"
            ),
            (directory: "branch", options: "--year \(year) --restates @\(first.file)"),
        ]
        while !steps.isEmpty {
            let step = steps.remove(at: below(steps.count))
            let row = "Site of \(step.directory),USA,\(year)-02,\(below(3) * 40)"
            try write("use.csv", ["site,country,month,kWh", row])
            let plan = "claim plan @use.csv --beneficiary Acme --account \(owner) \(step.options)"
            // Each step is tried, whatever the one before it said.
            _ = try execute("\(plan) --out @\(step.directory)", publicAddress)
            if oneIn(2) { try interrupt("claim redeem @\(step.directory) --yes", as: owner) }
            try run("claim redeem @\(step.directory) --yes", as: owner)
            try handIn(step.directory, of: owner)
        }
    }

    var publicAddress: [String] { ["--public", "http://127.0.0.1:\(port)"] }
}
