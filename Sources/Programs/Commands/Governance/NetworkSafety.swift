import Client
import Gateway
import Ledger
import Primitives
import Wire

/// The settings that make a network unsafe for certificates that are sold, and how to mend each.
struct NetworkSafety {
    struct Risk {
        let problem: String
        let remedy: String

        var sentence: String { "\(problem): \(remedy)" }
    }

    private let parameters: ProtoParameters
    private let time: Timestamp
    private let hasYields: Bool
    /// The account of each seat.
    private let seats: [AccountID]
    private let withoutTakeoverKey: [AccountID]
    private let isFounded: Bool

    init(_ document: GenesisDocument) {
        parameters = document.parameters
        time = document.founded
        hasYields = !document.yields.isEmpty
        seats = document.authorityAccounts
        let members = zip(document.authorityAccounts, document.authorities.map(\.operatedBy))
        withoutTakeoverKey =
            (document.initiative.takeoverKey == nil ? [.initiative] : [])
            + members.filter { $1 != nil && $1?.takeoverKey == nil }.map(\.0)
        isFounded = false
    }

    init(_ client: NodeClient) async throws {
        parameters = try await client.parametersInForce()
        time = WallClock.command.now
        hasYields = try await client.first(.yields()) != nil
        seats = try await client.first(.authorities)?.authorities.map(\.account) ?? []
        withoutTakeoverKey = try await client.accounts(Set(seats + [.initiative]))
            .filter { $0.value.takeoverKey == nil }.keys.sorted()
        isFounded = true
    }

    /// The settings of a production network, as they are here.
    var summary: String {
        func days(_ seconds: UInt64) -> String {
            Int(seconds / Timestamp.secondsPerDay).counted("day")
        }
        return """
            shared control \(parameters.sharedControl > 0 ? "on" : "off"), notice of \
            \(days(parameters.minimumDelaySeconds)), history of \
            \(days(parameters.historyLimitSeconds)), approvals \
            \(parameters.approvalsFrom > 0 ? "on" : "off"), \
            \(hasYields ? "yields by country" : "one yield everywhere")
            """
    }

    var risks: [Risk] {
        let production: String =
            isFounded
            ? "run drec parameters set --production" : "create the network without --trial"
        var risks: [Risk] = []
        func add(_ problem: String, _ remedy: String, if isUnsafe: Bool) {
            if isUnsafe { risks.append(Risk(problem: problem, remedy: remedy)) }
        }
        // Yields come first, since they would take a vote after the switch to production.
        add(
            "every country has a desert's yield",
            isFounded ? "run drec yield import with the packaged yields.csv" : production,
            if: !hasYields)
        add(
            "one key governs", largestHolding < quorum ? production : "add members with seats",
            if: parameters.sharedControl == 0)
        add(
            "one lost key blocks all decisions", "four members tolerate one",
            if: parameters.sharedControl > 0 && seats.count - largestHolding < quorum)
        risks += weakSettings.map { setting in
            Risk(
                problem: setting.problem,
                remedy: isFounded
                    ? "run drec parameters set \(setting.options(at: time))" : production)
        }
        add(
            "no takeover key for \(withoutTakeoverKey.commaSeparated)",
            isFounded
                ? "each runs drec account recover --takeover-key"
                : "make the requests with this version's drec network join",
            if: !withoutTakeoverKey.isEmpty)
        return risks
    }

    var isTrial: Bool { weakSettings.contains(where: \.makesTrial) }

    /// The lines that a status ends with.
    var lines: [String] {
        let trial: String = "network".padding(to: 13) + "a trial, as its pages say"
        return (isTrial ? [trial] : []) + risks.map { "unsafe".padding(to: 13) + $0.sentence }
    }

    /// The members that a status has in JSON.
    var json: [String: CanonicalJSON] {
        let items: [CanonicalJSON] = risks.map {
            ["problem": .string($0.problem), "remedy": .string($0.remedy)]
        }
        return ["trial": .boolean(isTrial), "unsafe": .array(items)]
    }

    func warn() {
        for risk in risks { Output.note("unsafe: \(risk.sentence)") }
    }

    private var weakSettings: [WeakSetting] { WeakSetting.all(in: parameters, at: time) }

    private var quorum: Int { Quorum.size(among: seats.count) }

    private var largestHolding: Int {
        Dictionary(grouping: seats) { $0 }.values.map(\.count).max() ?? 0
    }
}
