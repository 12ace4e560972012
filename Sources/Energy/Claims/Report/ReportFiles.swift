/// The names in a report's ZIP file.
package struct ReportFiles: Sendable {
    package static let claim: String = "claim.json"
    package static let declared: String = "declared.json"
    package static let report: String = "report.json"
    package static let page: String = "report.html"
    package static let cdp: String = "cdp.csv"
    package static let match: String = "match.csv"
    package static let hours: String = "hours.csv"
    package static let computed: [String] = [report, page, cdp, match, hours]

    package static func restated(_ id: String) -> String { "restated/\(id).json" }
    package static func proof(of kind: String, _ number: Int) -> String {
        "proofs/\(kind)-\(number).json"
    }

    /// In reading order.
    package let proofs: [(name: String, kind: String)]
    let restated: Set<String>

    package init(_ names: [String]) throws(ClaimFailure) {
        let files: [String] = names.filter { !$0.hasSuffix("/") }
        let present: Set<String> = Set(files)
        guard present.count == files.count else {
            throw ClaimFailure(.archive, "a name occurs twice")
        }
        let required: [String] =
            [Self.claim, Self.declared, Self.proof(of: "energy", 1)] + Self.computed
        if let missing = required.first(where: { !present.contains($0) }) {
            throw ClaimFailure(.archive, "\(missing) is missing from the top of the archive")
        }
        proofs = [("claims", 1), ("devices", files.count), ("energy", files.count)].flatMap {
            (kind: String, limit: Int) in
            (1...limit).map { (Self.proof(of: kind, $0), kind) }.prefix {
                present.contains($0.0)
            }
        }
        restated = present.filter { $0.hasPrefix("restated/") }
        if let other = present.subtracting(required + proofs.map(\.name) + restated).min() {
            throw ClaimFailure(.archive, "\(other.debugDescription) is not a file of this report")
        }
    }
}
