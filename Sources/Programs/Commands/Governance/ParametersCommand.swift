import ArgumentParser
import Client
import Gateway
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

struct ParametersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "parameters",
        abstract: "Show and change the network's parameters, quorum and fees.",
        subcommands: [Show.self, Change.self, Policy.self])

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

    struct Change: DescribedCommand, OperationCommand {
        static var described: [DescribedOption] {
            NetworkParameter.all.map {
                DescribedOption(name: $0.option, help: $0.help, form: .number)
            }
        }
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change some parameters, as the initiative or by a member's proposal.",
            discussion: """
                Parameters that you omit keep the value they have at that time.

                Example: drec parameters set --day-factor-ppm 1600000 --effective 2027-01-01 \
                --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>
        @Option(help: .effective) var effective: Moment?
        @Flag(
            help: "With --rules, even if an authority's version does not support them.")
        var force = false
        @Flag(
            help: "Shared control, a week's notice, a year of history, and approvals in 180 days.")
        var production = false
        @Option(help: .proposalReason) var reason: String?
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
            let signer: Signer = try signing.signer()
            let done: FinishedOperation<Planned> = try await carryOut(
                .admin, by: signer, confirm: question.show
            ) { try await plan($0, signer) }
            let named: [String] = NetworkParameter.all.compactMap { parameter in
                given.numbers[parameter.option].map {
                    "\(Choice.hyphenated(parameter.option)) \($0)"
                }
            }
            try await signing.report(proposed: done) { receipt in
                receipt.sentence { (event: V1.GovernanceChanged) in
                    "from \(event.effective): "
                        + (done.value?.changes ?? named).joined(separator: ", ")
                }
            }
            done.value?.notes.forEach(Output.note)
        }

        private typealias Planned = (changes: [String], notes: [String])

        private func plan(_ plan: Plan, _ signer: Signer) async throws -> Planned {
            try await signing.check(reason: reason)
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
            var lines: [String] = []
            if rules != nil, !Rules(before).keepsPlacesOfEvidence { lines = try await holes() }
            action.parameters = try await production ? forProduction(before) : before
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
            if action.parameters.sharedControl > before.sharedControl {
                lines += try await decisions()
            }
            if !lines.isEmpty {
                plan.consequences = Phrase(verbatim: lines.joined(separator: "\n"))
            }
            if reason == nil {
                plan.add(.setParameters(action))
            } else {
                try await signer.propose(.setParameters(action), reason: reason, in: plan)
            }
            let replaced: [String] =
                later == nil ? [] : ["note: a pending change will replace this one later"]
            return (changes, notes(on: action.parameters, replacing: before) + replaced)
        }

        private func notes(on parameters: ProtoParameters, replacing before: ProtoParameters)
            -> [String]
        {
            let time: Timestamp = effective?.timestamp ?? WallClock.command.now
            let known: [WeakSetting] = WeakSetting.all(in: before, at: time)
            var notes: [String] = []
            for setting in WeakSetting.all(in: parameters, at: time) where !known.contains(setting)
            {
                let consequence: String =
                    setting.makesTrial ? ", which makes this a trial network" : ""
                notes.append("unsafe: \(setting.problem)\(consequence)")
            }
            guard production else { return notes }
            notes.append("approvals are required from \(Timestamp(parameters.approvalsFrom))")
            if parameters.sharedControl == 0 {
                notes.append(
                    "shared control stays off, since one account holds a quorum of the seats")
            }
            return notes
        }

        private func forProduction(_ before: ProtoParameters) async throws -> ProtoParameters {
            if rules == nil { try await signing.client.requireWorkingRules() }
            let start =
                effective?.timestamp.rawValue
                ?? WallClock.command.now.rawValue + before.minimumDelaySeconds
            let set: V1.AuthoritySet? = try await signing.client.first(.authorities)
            let holdings = Dictionary(grouping: set?.authorities ?? [], by: \.account).values
            return before.forProduction(
                approvalsFrom: Timestamp(start + ProtoParameters.approvalNoticeSeconds),
                isShared: holdings.allSatisfy { $0.count < set?.quorum ?? 0 })
        }

        /// Shared control leaves the initiative's earlier decisions in force.
        private func decisions() async throws -> [String] {
            let client: NodeClient = signing.client
            var lines: [String] = try await client.all(.accounts(status: .suspended)).map {
                "suspended  \($0.id)  \($0.name)"
            }
            let entries: [V1.Transaction] = try await client.all(
                .transactions(action: .suspendDevice))
            let devices: Set<DeviceID> = Set(
                entries.compactMap { $0.events.first(V1.SuspensionChanged.self)?.device })
            for (id, device) in try await client.devices(Array(devices)).sorted(by: { $0.0 < $1.0 })
            where device.suspension != nil {
                lines.append("suspended  \(id)")
            }
            lines += try await PendingCommand.everything(client).lines
            return lines + [
                "Shared control cannot be undone. Suspensions and scheduled changes stay valid."
            ]
        }

        private func holes() async throws -> [String] {
            let lines = try await FrozenSeries.lines(signing.client)
            guard !lines.isEmpty else { return [] }
            return lines + [
                "These holes have no owner under the new rules. After the switch, issue the "
                    + "waiting entries first, so that no other energy fills them."
            ]
        }
    }

    struct Policy: DescribedCommand, OperationCommand {
        static var described: [DescribedOption] {
            PolicySetting.all.map { DescribedOption(name: $0.name, help: "\($0.label).") }
                + [DescribedOption(name: "treasury", help: "The account that gets the other fees.")]
        }
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "policy", abstract: "Show or change the attestors' quorum and the fees.",
            discussion: """
                Without a setting it shows the latest ones. Those that you omit stay as they are.

                Example: drec parameters policy --auditors 2 --buyer-fee 1.5 --key initiative.key \
                --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var question: Question

        func run() async throws {
            guard !given.texts.isEmpty else {
                try idempotency.refuse("without a setting")
                return try await show()
            }
            let done: FinishedOperation<Void> = try await carryOut(
                .admin, confirm: question.show, plan)
            await signing.report(done) { (event: V1.RouteChanged) in
                "in force from \(event.effective)"
            }
        }

        private func plan(_ plan: Plan) async throws {
            let request: Power.Request
            do {
                request = try await Power.policy.request({ given.texts[$0] }, signing.client)
            } catch let problem as Power.Problem {
                throw ValidationError("--\(Choice.hyphenated(problem.field)): \(problem.message)")
            }
            let changes: [String] = request.values.map {
                "\($0.field.phrase): \($0.oldText ?? "") → \($0.newText)."
            }
            guard !changes.isEmpty else { throw ClientFailure.refused("these are the settings") }
            plan.consequences = Phrase(verbatim: changes.joined(separator: " "))
            plan.add(request.action)
        }

        private func show() async throws {
            let fields: [Power.Field] = try await Power.policy.fields(signing.client)
            var members: [String: CanonicalJSON] = [:]
            for field in fields { members[field.name] = .string(field.value) }
            if signing.json { return Output.json(.object(members)) }
            for field in fields {
                Output.line("--\(Choice.hyphenated(field.name))  \(field.value)")
            }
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
                let version = authority.version.map { "drec \($0)" } ?? "version unknown"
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
