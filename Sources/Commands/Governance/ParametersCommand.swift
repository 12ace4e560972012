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
            let items = try await node.client.all(ListResource.parameters.withJSON)
                .filter { all || $0.status != .past }
            if node.json { return Output.json(["items": .array(items.map(\.json))]) }
            // Oldest first, so that each shows only what it changes.
            var before: ProtoParameters?
            for item in items.reversed() {
                Output.line("\(ParametersCommand.since(item.effective))  \(item.status.text)")
                for field in NetworkParameter.all {
                    let value = item.parameters[keyPath: field.value]
                    if before?[keyPath: field.value] == value { continue }
                    Output.line("  --\(Choice.hyphenated(field.option))  \(value)")
                }
                before = item.parameters
            }
        }
    }

    struct Change: DescribedCommand {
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
        @Flag(
            name: [.long, .customLong("although")],
            help: "With --rules, even if an authority's version does not support them.")
        var force = false
        @Flag(help: "Require approvals in 180 days, with the allowances of a production network.")
        var production = false
        @OptionGroup var question: Question

        private var rules: UInt64? {
            NetworkParameter.all.first { $0.value == \ProtoParameters.rules }.flatMap {
                given.numbers[$0.option]
            }
        }

        func run() async throws {
            guard production || !given.numbers.isEmpty else {
                throw ValidationError("name a parameter, such as --day-factor-ppm 1600000")
            }
            if let rules, !force {
                try await ParametersCommand.requireProgram(knowing: rules, signing.client)
            }
            let items = try await signing.client.all(.parameters)
            var action = ProtoSetParameters()
            let (before, later) = try ParametersCommand.base(items, at: effective?.timestamp)
            if let rules, let later,
                later.parameters.rules < rules
            {
                throw ClientFailure.refused(
                    "the pending change from \(later.effective) has older rules and would switch "
                        + "these off again. Cancel it with drec pending cancel and set it again "
                        + "afterwards, or give an --effective time after it")
            }
            if before.rules < 7, rules ?? 0 >= 7 { try await listHoles() }
            action.parameters = try production ? forProduction(before) : before
            var changes: [String] = []
            for parameter in NetworkParameter.all {
                let old = before[keyPath: parameter.value]
                let named = given.numbers[parameter.option]
                let new = named ?? action.parameters[keyPath: parameter.value]
                guard named != nil || new != old else { continue }
                action.parameters[keyPath: parameter.value] = new
                changes.append("\(Choice.hyphenated(parameter.option)) \(old) → \(new)")
            }
            action.effective = effective?.timestamp.rawValue ?? 0
            try await signing.submit(.setParameters(action)) { (event: V1.GovernanceChanged) in
                "from \(event.effective): \(changes.joined(separator: ", "))"
            }
            if production {
                Output.note(
                    "approvals are required from \(Timestamp(action.parameters.approvalsFrom))")
            }
            if later != nil {
                Output.note("note: a pending change will replace this one later")
            }
        }

        private func forProduction(_ before: ProtoParameters) throws -> ProtoParameters {
            guard rules ?? before.rules >= 9 else {
                throw ValidationError("--production needs rules 9: add --rules 9")
            }
            let start =
                effective?.timestamp.rawValue
                ?? WallClock.command.now.rawValue + before.minimumDelaySeconds
            return before.forProduction(
                from: Timestamp(start + ProtoParameters.approvalNoticeSeconds))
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

    /// Checks that every authority's version supports the rules: an older one would halt.
    static func requireProgram(knowing rules: UInt64, _ client: NodeClient) async throws {
        guard rules <= ParameterBounds.rules.upperBound else {
            throw ClientFailure.refused(
                "this program knows rules up to \(ParameterBounds.rules.upperBound)")
        }
        guard let operation = try await client.operationReport() else {
            throw ClientFailure.failed(
                "the node does not report the authorities' versions; see --member (DREC_MEMBER)")
        }
        let behind = operation.authorities.filter { $0.rules.map { $0 < rules } ?? true }
            .map { authority in
                let version = authority.version.map { "drec \($0)" } ?? "an older program"
                return "\(authority.name) (\(authority.connected ? version : "not connected"))"
            }
        guard behind.isEmpty else {
            throw ClientFailure.refused(
                "rules \(rules) would stop \(behind.joined(separator: ", ")): install drec "
                    + "\(ProgramVersion.number) there first, or give --force")
        }
    }

    /// The parameters in force when a change takes effect, and the next pending change after it.
    static func base(
        _ changes: [V1.ParametersChange], at requested: Timestamp?
    ) throws -> (ProtoParameters, later: V1.ParametersChange?) {
        guard let inForce = changes.first(where: { $0.status == .inForce }) else {
            throw ClientFailure.failed("the node has no parameters in force")
        }
        let earliest = WallClock.command.now.rawValue + inForce.parameters.minimumDelaySeconds
        let time = requested ?? Timestamp(earliest)
        // The list has the latest change first.
        let base = changes.first { $0.effective <= time } ?? inForce
        return (base.parameters, changes.last { $0.effective > time })
    }

    /// The start of a setting. Settings of the genesis file have the time 0.
    static func since(_ effective: Timestamp) -> String {
        effective == Timestamp(0) ? "from the beginning" : "from \(effective)"
    }
}
