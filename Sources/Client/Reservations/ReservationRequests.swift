import Ledger
import Primitives
import SwiftProtobuf
package import Wire

/// Requests to a registry for the whole EACs that a reservation has delivered and that are due.
///
/// Requested EACs are no longer due, so making the requests twice requests nothing twice.
package struct ReservationRequests {
    private let signer: Signer
    private let programme: UInt64
    private let runs: [DueCertificates.Run]

    package init(of reservation: UInt64, programme: UInt64, by signer: Signer) async throws {
        self.signer = signer
        self.programme = programme
        let projects = try await signer.client.get(.reservation(LogIndex(reservation))).projects
        runs = try await DueCertificates(
            of: signer.account, programme: programme, at: SystemClock.now, signer.client
        ).runs.filter { projects.contains($0.series.project) }
    }

    /// Each run of EACs, such as `EAC102-2026-1..4`.
    package var names: [String] { runs.map { $0.series.name(of: $0.eacs) } }

    package func submit(channel: ProtoChannel) async throws {
        let actions = runs.map { run in
            var action = ProtoRequestCertificates()
            (action.project, action.vintage) = (run.series.project.rawValue, run.series.vintage)
            (action.first, action.last) = (run.eacs.lowerBound, run.eacs.upperBound)
            action.programme = programme
            return ProtoTransactionBody.OneOf_Action.requestCertificates(action)
        }
        try await signer.submit(all: actions, channel: channel)
    }
}
