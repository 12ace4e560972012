import ArgumentParser
import Client
import Primitives
import Wire
import Workflows

extension ReservationCommand {
    struct Request: AsyncParsableCommand {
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
        @Argument(help: "The reservation's number.") var reservation: UInt64
        @Option(help: "The programme's number; drec programme list has them.") var programme: UInt64
        @OptionGroup var question: Question

        func run() async throws {
            let signer = try signing.signer()
            let requests = try await Trading(signer.account, signer.client).dueRequests(
                of: LogIndex(reservation), programme: programme)
            let names = requests.map(\.range.shortName)
            let list = names.joined(separator: ", ")
            if !names.isEmpty { try question.show("You request and lock \(list).") }
            try await signer.submit(all: requests.map(\.action), channel: .cli)
            signing.node.answer(
                ["requested": .array(names.map { .string($0) })],
                or: names.isEmpty ? "no whole MWh of it is due" : "\(list) requested")
        }
    }
}
