import ArgumentParser
import Client
import Ledger
import Primitives
import Wire
import Workflows

extension ReservationCommand {
    struct Request: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "request-certificates",
            abstract: "Request registry certificates for what a reservation has delivered.",
            discussion: """
                It requests the whole MWh that you still hold and that are due, as in \
                drec registry due. Their D-RECs are locked. Then write the registry's files with \
                drec registry export.

                Example: drec reservation request-certificates 123 --programme 1 \
                --key buyer.key --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The reservation's number.") var reservation: UInt64
        @Option(help: "The programme's number; drec programme list has them.") var programme: UInt64
        @OptionGroup var question: Question

        func run() async throws {
            let (receipts, refusals) = try await carryOut(each: .trading) {
                let requests = try await signing.trading().dueRequests(
                    of: LogIndex(reservation), programme: programme)
                let list: String = requests.map(\.range.shortName).joined(separator: ", ")
                if !requests.isEmpty { try question.show("You request and lock \(list).") }
                return requests.map(\.action)
            }
            var names: [String] = []
            for case .requestCertificates(let request) in receipts.compactMap(\.action) {
                names.append(request.range.shortName)
            }
            let list = names.joined(separator: ", ")
            if !refusals.isEmpty, !names.isEmpty { Output.note("\(list) requested") }
            try requireNone(refusals.map(\.1))
            signing.node.answer(
                ["requested": .array(names.map { .string($0) })],
                or: names.isEmpty ? "no whole MWh of it is due" : "\(list) requested")
        }
    }
}
