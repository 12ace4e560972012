import ArgumentParser
import Client
import Primitives
import Wire
import Workflows

extension RegistryCommand {
    struct Due: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "due",
            abstract: "List whole MWh that can be requested, and the open steps at the registry.",
            discussion: """
                A MWh is due once its month or quarter is over. Due ones are active, \
                belong to one account, and none of their energy lacks \
                evidence. Energy counts for the month in which its reading begins. For Evident's \
                programmes it shows the last day for a request.

                Example: drec registry due --owner A2 --programme 3
                """)
        @OptionGroup var node: NodeOptions
        @Option(help: "Only this account's, such as A2.") var owner: AccountID?
        @Option(help: "Only for this programme; drec programme list has them.")
        var programme: UInt64?
        @Option(help: "What is due on this day, YYYY-MM-DD; today if omitted.")
        var on: Moment?

        func run() async throws {
            let now: Timestamp = on?.timestamp ?? WallClock.command.now
            let due = try await DueCertificates(
                of: owner, programme: programme, at: now, node.client)
            let tasks: [V1.RegistryTask] = try await node.client.registryTasks(of: owner).filter {
                programme == nil || $0.programme == programme
            }
            if node.json {
                var members: [String: CanonicalJSON] = [
                    "items": .array(due.runs.map { $0.json(at: now) })
                ]
                if !tasks.isEmpty { members["tasks"] = .array(tasks.map { RegistryStep($0).json }) }
                return Output.json(.object(members))
            }
            for run in due.runs {
                Output.line(
                    "\(run.text)  \(run.owner)  \(run.energy.lowerBound) to "
                        + "\(run.energy.upperBound)  programme "
                        + "\(run.programme.number), \(run.programme.code)"
                        + run.deadlineText(at: now))
            }
            for task in tasks {
                Output.line("\(task.range.shortName)  \(task.account)  \(task.instruction)")
            }
            if due.runs.isEmpty, tasks.isEmpty { Output.note("none") }
        }
    }
}

extension V1.RegistryTask {
    fileprivate var instruction: String {
        let condition: String = needsPayment ? "once they are paid, " : ""
        let file: String = "document \(document?.rawValue ?? 0)"
        let code: String = tradeAccount ?? "your trade account"
        return switch step {
        case .apply: "apply with drec registry export, then: drec registry done --file ANSWER"
        case .record: "the answer is in \(file): drec registry record, or refuse"
        case .transfer: "\(condition)transfer them to \(code), then: drec registry done"
        case .confirm: "check that they are in \(code), then: drec registry done"
        case .redeem:
            "\(condition)redeem them as in redemption \(redemption?.rawValue ?? 0), "
                + "then: drec registry done --file STATEMENT"
        case .retire: "the statement is in \(file): drec registry retired"
        default: "tell the registry that they are recalled, then: drec registry done"
        }
    }
}

extension DueCertificates.Run {
    fileprivate var text: String { series.name(of: eacs) }

    fileprivate func deadlineText(at now: Timestamp) -> String {
        deadlines.sorted { $0.key < $1.key }.map { deadline, count -> String in
            let days: Int = deadline.daysLeft(at: now)
            guard days >= 0 else { return "  \(count) MWh past the deadline of \(deadline.text)" }
            let left: String = days == 0 ? "today" : "in \(days.counted("day"))"
            return "  request \(count) MWh by \(deadline.text) (\(left))"
        }.joined()
    }

    fileprivate func json(at now: Timestamp) -> CanonicalJSON {
        let days: [CanonicalJSON] = deadlines.sorted { $0.key < $1.key }.map { deadline, count in
            [
                "day": .string(deadline.text), "megawattHours": .unsigned(count),
                "daysLeft": .integer(Int64(deadline.daysLeft(at: now))),
            ]
        }
        return [
            "eacs": .string(text), "owner": .string("\(owner)"),
            "programme": .unsigned(programme.number), "code": .string(programme.code),
            "start": .string("\(energy.lowerBound)"), "end": .string("\(energy.upperBound)"),
            "deadlines": .array(days),
        ]
    }
}
