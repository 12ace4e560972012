import ArgumentParser
import Claims
import Client
import Foundation
import Intake
import Localization
import Primitives
import Wire
import Workflows

struct ClaimCommand: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "claim", abstract: "Match consumption with D-RECs, redeem them, and report.",
        subcommands: [Plan.self, Redeem.self, Report.self])

    struct Redeem: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "redeem",
            abstract: "Redeem the D-RECs of a plan, publicly and permanently.",
            discussion: """
                After an interruption, run it again: nothing is redeemed twice. It signs nothing \
                if the account's holdings have changed since planning. It also \
                records a restatement, binds earlier redemptions to the claim, and stores the \
                claim as a private document.

                Example: drec claim redeem acme-2026 --key buyer.key
                """)
        @Argument(help: "The directory that drec claim plan wrote.") var directory: String
        @OptionGroup var signing: SigningOptions
        @OptionGroup var question: Question

        mutating func run() async throws {
            let folder: ClaimFolder = ClaimFolder(directory: directory)
            let plan: ClaimPlan = try folder.plan()
            if signing.accountText.isEmpty { signing.accountText = "\(plan.account)" }
            let signer: Signer = try signing.signer()
            guard signer.account == plan.account else {
                throw ValidationError("--account: the plan is for \(plan.account)")
            }
            let steps: ClaimSteps = ClaimSteps(folder, plan.account, signing.client)
            let open: UInt64 = try await steps.remaining(of: plan).reduce(0) {
                $0 + $1.kilowattHours
            }
            var entries: [CanonicalJSON] = []
            let records: Bool = try await steps.hasRecords(for: plan)
            if open > 0 || records {
                for warning in plan.warnings { Output.note("warning: \(warning)") }
                let done: String =
                    open < plan.kilowattHours ? " Only \(open) kWh of them are left." : ""
                try question.ask("\(plan.question)\(done)", mustBeAnswered: false)
            }
            let warning: Phrase? = try await steps.redeem(plan, by: signer, channel: .cli) {
                entry, left in
                entries.append(.unsigned(entry.rawValue))
                Output.note("entry \(entry) is final; \(left) to go")
            }
            if let warning { Output.note("warning: \(warning) Run this command again later.") }
            signing.node.answer(
                [
                    "claim": .string(plan.forecast.claim), "kilowattHours": .unsigned(open),
                    "entries": .array(entries),
                ],
                or: (open > 0 ? "\(open) kWh redeemed." : "Nothing is left to redeem.")
                    + (records ? " The claim is recorded." : "")
                    + " Next: drec claim report \(directory.shellWord)")
        }
    }

    struct Report: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "report",
            abstract: "Write a claim's report, with its proofs, as one ZIP file.",
            discussion: """
                The file has a printable page, the table for CDP and the hourly tables. It also \
                has the consumption, so give it only to those who may see that. It replaces an \
                earlier report.

                Example: drec claim report acme-2026
                """)
        @Argument(help: "The directory that drec claim plan wrote.") var directory: String
        @Option(help: "A table of emission factors to add; may be repeated.") var factors:
            [String] = []
        @OptionGroup var node: NodeOptions

        func run() async throws {
            let folder: ClaimFolder = ClaimFolder(directory: directory)
            let plan: ClaimPlan = try folder.plan()
            let path: String = URL(fileURLWithPath: directory).standardizedFileURL.path + ".zip"
            if FileManager.default.fileExists(atPath: path),
                (try? ReportFiles(ZipReader(path: path, memberLimit: ClaimLimits.members).names))
                    == nil
            {
                throw ClientFailure.refused("\(path) exists and is not a report: move it away")
            }
            try folder.add(factors: FactorTable.load(factors))
            let report: ClaimReport = try await ClaimSteps(folder, plan.account, node.client)
                .report(to: path)
            for warning in try folder.reportWarnings() { Output.note("warning: \(warning)") }
            if report.eligible + report.leftOut < plan.forecast.eligible {
                Output.note("warning: the plan is not fully redeemed")
            }
            let redeemed: [V1.Redemption] = try await report.redemptions(
                of: plan.account, node.client)
            var notes: [String] = try await ReportInspections(redeemed, node.client).paragraphs.map
            { "Note: \($0.text)" }
            notes += try await IRECNumbers(report, redeemed, node.client).runs.map {
                "\($0.redemptionSentence)"
            }
            let remarks: String = notes.joined(separator: "\n")
            node.answer(
                ["file": .string(path), "report": try report.canonicalJSON()],
                or:
                    """
                    \(report.text)\n\(remarks)\n\nOpen \(folder.prefix)report.html, and give \
                    your auditor \(path)
                    """
            )
        }
    }
}

extension ClaimFolder {
    init(directory: String) { self.init(prefix: directory + "/") }
}

extension FactorTable {
    static func load(_ paths: [String]) throws -> [FactorTable] {
        try paths.map { path in
            do throws(IntakeError) { return try FactorTable(TableFile(path: path)) } catch {
                throw ClientFailure.refused("--factors: \(error.terminalText)")
            }
        }
    }
}
