import ArgumentParser
import Catalogue
import Client
import Ledger
import Primitives
import Wire

struct ParametersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "parameters",
        abstract: "Show the network's parameters and, as the initiative, change them.",
        subcommands: [Show.self, Change.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the parameters in force and pending changes.",
            discussion: "Example: drec parameters show")
        @OptionGroup var node: NodeOptions
        @Flag(help: "Include past parameters.") var all = false

        func run() async throws {
            let items = try await node.client.all("/v1/parameters").filter {
                all || $0.text("status") != "past"
            }
            if node.json { return Output.json(["items": .array(items)]) }
            // The oldest first: each is told by what it changes.
            var before: CanonicalJSON?
            for item in items.reversed() {
                Output.line(
                    "\(ParametersCommand.since(item.text("effective")))  "
                        + (item.text("status") == "inForce" ? "in force" : item.text("status")))
                for field in NetworkParameter.all {
                    let value = item["parameters"]?.text(field.name) ?? ""
                    if before?["parameters"]?.text(field.name) == value { continue }
                    Output.line("  --\(Choice.hyphenated(field.option))  \(value)")
                }
                before = item
            }
        }
    }

    struct Change: DescribedVerb {
        static var described: [DescribedOption] {
            NetworkParameter.all.map {
                DescribedOption(name: $0.option, help: $0.help, form: .number)
            }
        }
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change some parameters from a given time, as the initiative.",
            discussion: """
                Parameters that you omit keep the value they have at that time.

                Example: drec parameters set --day-factor-ppm 1600000 --effective 2027-01-01 \
                --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>
        @Option(help: .effective) var effective: Moment?
        @Flag(name: [.long, .customLong("although")], help: "With --rules, even if an authority's version does not support them.")
        var force = false
        @OptionGroup var question: Question

        func run() async throws {
            guard !given.numbers.isEmpty else {
                throw ValidationError("name a parameter, such as --day-factor-ppm 1600000")
            }
            if let rules = given.numbers["rules"], !force {
                try await ParametersCommand.requireProgram(knowing: rules, signing.client)
            }
            let items = try await signing.client.all("/v1/parameters")
            var action = ProtoSetParameters()
            let (before, later) = try ParametersCommand.base(items, at: effective?.timestamp)
            if let rules = given.numbers["rules"], let later,
                later.item["parameters"]?.number("rules") ?? 0 < rules
            {
                throw ClientFailure.refused(
                    "the pending change from \(later.time) has older rules and would switch these "
                        + "off again. Cancel it with drec pending cancel and set it again "
                        + "afterwards, or give an --effective time after it")
            }
            if before.rules < 7, given.numbers["rules"] ?? 0 >= 7 { try await listHoles() }
            action.parameters = before
            var changes: [String] = []
            for parameter in NetworkParameter.all {
                guard let new = given.numbers[parameter.option] else { continue }
                action.parameters[keyPath: parameter.value] = new
                let old = before[keyPath: parameter.value]
                changes.append("\(Choice.hyphenated(parameter.option)) \(old) → \(new)")
            }
            action.effective = effective?.timestamp.rawValue ?? 0
            let receipt = try await signing.submit(.setParameters(action))
            let time = receipt.event("governanceChanged")?.text("effective") ?? ""
            signing.report(receipt, "from \(time): \(changes.joined(separator: ", "))")
            if later != nil {
                Output.note("note: a pending change will replace this one later")
            }
        }

        private func listHoles() async throws {
            let lines = try await FrozenSeries.lines(signing.client)
            guard !lines.isEmpty else { return }
            lines.forEach(Output.note)
            try question.show(
                "These holes have no owner under rules 7, so new energy may fill them. Issue the "
                    + "waiting entries before the switch if you can.")
        }
    }

    /// That every authority runs a program that knows the rules: an older one would stop there.
    static func requireProgram(knowing rules: UInt64, _ client: NodeClient) async throws {
        guard rules <= ParameterBounds.rules.upperBound else {
            throw ClientFailure.refused(
                "this program knows rules up to \(ParameterBounds.rules.upperBound)")
        }
        guard let operation = try await client.operation() else {
            throw ClientFailure.failed(
                "the node does not say what the authorities run; see --member (DREC_MEMBER)")
        }
        let behind = (operation["authorities"]?.array ?? []).filter {
            $0.number("rules").map { $0 < rules } ?? true
        }.map { authority in
            let version = authority.text("version")
            let state =
                authority["connected"] == true
                ? version.isEmpty ? "an older program" : "drec \(version)" : "not connected"
            return "\(authority.text("name")) (\(state))"
        }
        guard behind.isEmpty else {
            throw ClientFailure.refused(
                "rules \(rules) would stop \(behind.joined(separator: ", ")): install drec "
                    + "\(ProgramVersion.number) there first, or give --force")
        }
    }

    /// What holds when a change takes effect, and the next pending change after it.
    static func base(
        _ items: [CanonicalJSON], at requested: Timestamp?
    ) throws -> (ProtoParameters, later: (time: Timestamp, item: CanonicalJSON)?) {
        let rows = items.compactMap { item in
            Moment(argument: item.text("effective")).map { ($0.timestamp, item) }
        }
        guard let inForce = rows.first(where: { $0.1.text("status") == "inForce" }) else {
            throw ClientFailure.failed("the node has no parameters in force")
        }
        let delay = inForce.1["parameters"]?.number("minimumDelaySeconds") ?? 0
        let earliest = SystemClock.now.rawValue + delay
        let time = requested ?? Timestamp(earliest)
        // Latest first: the first one that begins by then.
        let base = rows.first { $0.0 <= time } ?? inForce
        guard let parameters = base.1["parameters"].flatMap({ ProtoParameters($0) }) else {
            throw ClientFailure.failed(
                "the node's parameters are not in a format that this program knows")
        }
        return (parameters, rows.last { $0.0 > time })
    }

    /// The moment from which something holds; what genesis says holds from the beginning.
    static func since(_ effective: String) -> String {
        effective == Timestamp(0).description ? "from the beginning" : "from \(effective)"
    }
}

extension ProtoParameters {
    /// Parameters as the public endpoint tells them; nil where one is missing.
    init?(_ json: CanonicalJSON) {
        self.init()
        for one in NetworkParameter.all {
            guard let value = json.number(one.name) ?? (one.isLater ? 0 : nil) else { return nil }
            self[keyPath: one.value] = value
        }
    }
}
