import ArgumentParser
import Claims
import Client
import Foundation
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

extension ClaimCommand {
    struct Plan: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "plan",
            abstract: "Choose the D-RECs that best match a consumption file. It signs nothing.",
            discussion: """
                The file has the columns site, country, start, end and kWh, by hours, months or \
                years. Planning into the directory again covers what is still open. A file \
                corrects the sites that it names, and the claim keeps its others. Without a \
                file, the consumption stays as it is.

                The options for reading the file are those for meter readings. Here --device \
                names a site, and hours without an offset need --time-zone.

                Example: drec claim plan use.csv --beneficiary "Acme Ltd" --year 2026 \
                --policy hourly --account A3 --out acme-2026
                """)
        @Argument(help: "The consumption: CSV, a workbook or Green Button XML.") var file: String?
        @Option(help: "The organisation that claims the energy.") var beneficiary: String
        @OptionGroup var period: ClaimedPeriod
        @Option(
            help: "annual, re100, hourly, or a policy file; default the directory's, or annual.")
        var policy: String?
        @Option(help: "The weakest grade that counts, such as reviewed.") var minGrade: String?
        @Option(help: "A table of emission factors; may be repeated.") var factors: [String] = []
        @Option(help: "Also redeem this much outside the policy, such as 500kWh.") var contribute:
            String?
        @Option(help: "The report (ZIP) or claim.json of an earlier claim that this one replaces.")
        var restates: String?
        @Flag(help: "Take a file that names no site as another site.") var add: Bool = false
        @Option(help: "A site to remove from the claim; may be repeated.") var removeSite:
            [String] = []
        @Flag(help: "Plan although another claim has redemptions for this beneficiary and time.")
        var redeemAgain: Bool = false
        @Option(help: "The account that holds the D-RECs, or environment DREC_ACCOUNT.")
        var account: AccountID?
        @Option(help: "A key that fetches the account's stored claim, or environment DREC_KEY.")
        var key: String?
        @Option(help: "The directory for the claim and its plan.") var out: String
        @Option(help: "The country of a file without that column.") var country: String?
        @OptionGroup var reading: ReadFileOptions
        @OptionGroup var node: NodeOptions
        @OptionGroup var port: MemberPortOption

        func run() async throws {
            guard
                let account = account
                    ?? ProcessInfo.processInfo.environment["DREC_ACCOUNT"].flatMap({
                        AccountID(argument: $0)
                    })
            else {
                throw ValidationError(
                    "--account is missing: the account that holds the D-RECs, such as A3")
            }
            guard
                let amount = try contribute.map({
                    try UInt64($0) ?? CertificateArguments.count([$0])
                }) ?? 0
            else {
                throw ValidationError("--contribute: an amount, such as 500kWh")
            }
            var request: ClaimRequest = try ClaimRequest(
                beneficiary: beneficiary, period: period.moments(), policy: chosenPolicy(),
                at: node.client.clock.now)
            let change: ClaimChange = try change(in: request.year)
            let tables: [FactorTable] = try FactorTable.load(factors)
            try NewFile.makePrivateDirectory(out)
            let folder: ClaimFolder = ClaimFolder(directory: out)
            if let restates { try folder.adopt(claimsAt: restates, for: request) }
            try await fetchStoredClaim(request, of: account, into: folder)
            // The directory may have a policy only now.
            request.policy = try chosenPolicy()
            let steps: ClaimSteps = ClaimSteps(folder, account, node.client)
            let notes: [Phrase]
            do {
                notes = try await steps.define(request, change, secret: KeyFile.random().seed)
            } catch let problem as ImportProblem {
                throw ClientFailure.refused("nothing was planned: \(problem.terminalText)")
            }
            try folder.add(factors: tables)
            let plan: ClaimPlan = try await steps.plan(contributing: amount, notes: notes)
            node.answer(CanonicalJSON(plan), or: plan.text(in: out))
        }

        /// Planning needs no key, so one from the environment may well be another account's.
        private func fetchStoredClaim(
            _ request: ClaimRequest, of account: AccountID, into folder: ClaimFolder
        ) async throws {
            let path: String = key ?? ProcessInfo.processInfo.environment["DREC_KEY"] ?? ""
            let client: NodeClient = Output.client(
                publicURL: node.publicURL, memberURL: port.memberURL)
            guard !path.isEmpty,
                try await client.first(.documents(author: account, kind: .claim)) != nil
            else { return }
            do {
                let keys: [any AccountKey] = [try AccountKeys.load(path, option: "--key")]
                let signer: Signer = .init(client: client, account: account, keys: keys, path: "")
                try await folder.fetchCopies(
                    of: request, from: Business(signer, channel: .cli) { $0 })
            } catch  where key == nil {
                Output.note("warning: the stored claims cannot be fetched: \(error)")
            }
        }

        private func change(in year: Int?) throws -> ClaimChange {
            var change: ClaimChange = .init()
            change.upload = try file.map {
                try .init(consumption(at: $0, of: year), at: $0, reading.choices())
            }
            change.isAnotherSite = add
            change.removedSites = removeSite
            change.redeemsAgain = redeemAgain
            return change
        }

        private func chosenPolicy() throws -> ClaimPolicy {
            var chosen: ClaimPolicy = try namedPolicy()
            if let minGrade {
                chosen.minGrade = ClaimGrade(try Choice.named(minGrade, "--min-grade"))
            }
            return chosen
        }

        private func namedPolicy() throws -> ClaimPolicy {
            guard let policy else {
                return (try? ClaimFolder(directory: out).claim())?.claim.policy
                    ?? ClaimPolicy.builtIn[0]
            }
            if let known = ClaimPolicy.builtIn.first(where: { $0.name == policy.lowercased() }) {
                return known
            }
            guard FileManager.default.fileExists(atPath: policy) else {
                throw ValidationError("--policy: \(policy) is not annual, re100, hourly or a file")
            }
            return try ClaimPolicy(file: KeyFile.readFile(policy))
        }

        private func consumption(at file: String, of year: Int?) throws -> ConsumptionFile {
            let table: TableFile = try TableFile(path: file, sheet: reading.sheet)
            do {
                var options: ReadOptions = try reading.options()
                options.year = year
                return try ConsumptionFile(
                    table, options,
                    country: country.map { try Country.argument($0, "--country") })
            } catch let error as IntakeError {
                throw ClientFailure.refused("nothing was planned: \(error.terminalText)")
            }
        }
    }
}
