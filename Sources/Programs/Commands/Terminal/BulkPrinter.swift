import ArgumentParser
import Client
import Primitives

/// Prints and counts the results of a command that works on a whole set.
///
/// With `--json` each member is an object on a line of its own, and the last line is a summary.
struct BulkPrinter: RowPrinter {
    let isJSON: Bool
    /// The status of a member that is done, such as `issued`.
    private let verb: String
    /// The JSON member that names a member of the set.
    private let key: String
    /// What the text calls some statuses.
    private let words: [String: String]
    /// The number of members, for the progress bar.
    var total: Int = 0
    /// Stays unfinished if a member fails.
    var operation: SetOperation?
    /// The statuses in the order of the summary.
    private var counts: [(status: String, count: Int)]
    private var hasFailed = false
    private var bar: ProgressBar

    init(_ verb: String, by key: String, words: [String: String] = [:], isJSON: Bool) {
        (self.verb, self.key, self.words, self.isJSON) = (verb, key, words, isJSON)
        counts = [(verb, 0), ("refused", 0)]
        bar = ProgressBar(verb, isShown: !isJSON)
    }

    /// Only refusals get a line of text, since thousands of other lines would hide them.
    mutating func show(_ subject: CanonicalJSON, called name: String, _ result: BulkResult) {
        switch result {
        case .done(let receipt):
            show(subject, as: verb, ["entry": .unsigned(receipt.index.rawValue)])
        case .refused(let reason):
            fail(subject, called: name, as: "refused", "\(reason)", number: reason.number)
        }
    }

    mutating func show(_ entry: LogIndex, _ result: BulkResult) {
        show(.unsigned(entry.rawValue), called: "\(entry)", result)
    }

    /// Shows the members that a step of an earlier run has recorded.
    mutating func show(recorded receipt: FinalReceipt) {
        let (name, subjects): (String, [CanonicalJSON]) =
            switch receipt.action {
            case .attest(let action):
                (key, action.items.map { .unsigned($0.verification.rawValue) })
            case .issue(let action): (key, [.unsigned(action.verification.rawValue)])
            case .mint(let action): (key, [.unsigned(action.evidence.rawValue)])
            case .reviewEvidence(let action): (key, [.unsigned(action.evidence.rawValue)])
            case .assignDevices(let action): ("device", action.devices.map { .string("\($0)") })
            case .offer(let action): ("eacs", [.string(action.range.shortName)])
            case .requestCertificates(let action): ("eacs", [.string(action.range.shortName)])
            case .anchorCertificates(let action): ("eacs", [.string(action.range.shortName)])
            default: (key, [])
            }
        count(verb, subjects.count)
        let entry: CanonicalJSON = .unsigned(receipt.index.rawValue)
        for subject in subjects where isJSON {
            Output.json(.object([name: subject, "status": .string(verb), "entry": entry]))
        }
    }

    mutating func show(
        _ subject: CanonicalJSON, as status: String, _ members: [String: CanonicalJSON?] = [:]
    ) {
        count(status)
        guard isJSON else { return }
        var members = members.compactMapValues(\.self)
        (members[key], members["status"]) = (subject, .string(status))
        Output.json(.object(members))
    }

    /// A member that makes the command end with exit code 1.
    mutating func fail(
        _ subject: CanonicalJSON, called name: String, as status: String, _ reason: String,
        number: Int? = nil
    ) {
        hasFailed = true
        operation?.leaveUnfinished()
        if !isJSON { Output.line("\(name): \(reason)") }
        show(
            subject, as: status,
            ["reason": .string(reason), "refusal": number.map { .integer(Int64($0)) }])
    }

    /// Counts members that need no line.
    mutating func count(_ status: String, _ count: Int = 1) {
        if let place = counts.firstIndex(where: { $0.status == status }) {
            counts[place].count += count
        } else if count > 0 {
            counts.append((status, count))
        }
        bar.show(UInt64(counts.reduce(0) { $0 + $1.count }), of: UInt64(total))
    }

    /// Prints the summary.
    ///
    /// - Throws: exit code 1 if a member has failed.
    mutating func finish() throws {
        bar.finish()
        row(
            counts.map { "\($1) \(words[$0] ?? $0)" }.joined(separator: ", "),
            counts.reduce(into: ["status": "summary"]) { $0[$1.status] = .integer(Int64($1.count)) }
        )
        if hasFailed { throw ExitCode(1) }
    }
}
