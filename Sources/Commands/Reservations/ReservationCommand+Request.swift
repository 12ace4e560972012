import ArgumentParser
import Client
import Primitives
import Wire

extension ReservationCommand {
    struct Request: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "request",
            abstract: "Request registry certificates for what a reservation has delivered.",
            discussion: """
                It requests the whole EACs that you still hold and that are due, as in drec eac \
                due. Their D-RECs are locked. Then write the registry's files with drec eac export.

                Example: drec reservation request 123 --programme 1 --key buyer.key --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The reservation's number.") var reservation: UInt64
        @Option(help: "The programme's number; drec programme list has them.") var programme: UInt64
        @OptionGroup var question: Question

        func run() async throws {
            let signer = try signing.signer()
            let item = try await signer.client.json("/v1/reservations/\(reservation)")
            let projects = Set((item["projects"]?.array ?? []).map(\.plainText))
            let runs = try await DueCertificates(
                of: signer.account, programme: programme, at: SystemClock.now, signer.client
            ).runs.filter { projects.contains("\($0.series.project)") }
            let names = runs.map { $0.series.name(of: $0.eacs) }
            let list = names.joined(separator: ", ")
            if !runs.isEmpty { try question.show("You request and lock \(list).") }
            let actions = runs.map { run in
                var action = ProtoRequestCertificates()
                (action.project, action.vintage) = (run.series.project.rawValue, run.series.vintage)
                (action.first, action.last) = (run.eacs.lowerBound, run.eacs.upperBound)
                action.programme = programme
                return ProtoTransactionBody.OneOf_Action.requestCertificates(action)
            }
            try await signer.submit(all: actions, channel: .cli)
            signing.node.answer(
                ["requested": .array(names.map { .string($0) })],
                or: runs.isEmpty ? "no whole EAC of it is due" : "\(list) requested")
        }
    }
}
