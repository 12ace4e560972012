import ArgumentParser
import Client
import Ledger
import Primitives
import Wire

extension YieldCommand {
    struct Import: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "import",
            abstract: "Set the yields of all countries in a table, as the initiative.",
            discussion: """
                The table has the columns of Genesis/yields.csv. Countries whose latest yield \
                already matches are skipped, so an interrupted import can be repeated.

                Example: drec yield import Genesis/yields.csv --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The table.") var file: String
        @Option(help: .effective) var effective: Moment?

        func run() async throws {
            let table = try YieldTable.yields(in: file)
            for row in table {
                guard let field = ParameterBounds.violation(in: row.value) else { continue }
                throw ClientFailure.refused("\(file), \(row.country): \(field) is out of bounds")
            }
            let signer = try signing.signer()
            var isShared: Bool = false
            let (receipts, refusals) = try await carryOut(each: .admin, files: [.ofTable(at: file)])
            {
                let latest = try await signer.client.latestYields()
                isShared = try await signer.client.parametersInForce().sharedControl > 0
                let proposed: Set<String> = try await isShared ? proposedCountries(signer) : []
                return table.filter {
                    latest["\($0.country)"] != $0.value && !proposed.contains("\($0.country)")
                }.map { row in
                    var action = ProtoSetYield()
                    action.country = row.country.description
                    action.effective = effective?.timestamp.rawValue ?? 0
                    action.yield = row.value
                    return .setYield(action)
                }
            }
            if !refusals.isEmpty, !receipts.isEmpty {
                Output.note("\(receipts.count) recorded, \(refusals.count) refused")
            }
            try requireNone(refusals.prefix(1).map(\.1))
            isShared = isShared || receipts.contains { $0.proposal != nil }
            let (set, same) = (UInt64(receipts.count), UInt64(table.count - receipts.count))
            let done: String = isShared ? "proposed" : "set"
            signing.node.answer(
                .object([done: .unsigned(set), "unchanged": .unsigned(same)]),
                or: "\(set) \(done), \(same) unchanged")
        }

        /// The countries for which the member has an open proposal, from an interrupted import.
        private func proposedCountries(_ signer: Signer) async throws -> Set<String> {
            let own = try await signer.client.all(.openProposals).filter {
                $0.proposer == signer.account
            }
            let yields = own.map(\.values).filter {
                $0.contains { $0.name == "kilowattHoursPerKilowattPeak" }
            }
            return Set(yields.joined().filter { $0.name == "country" }.map(\.new))
        }
    }
}
