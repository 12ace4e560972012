package import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// An owner's answers to a reservation of its devices.
package struct ReservationAnswers: Sendable {
    private let signer: Signer
    private let channel: ProtoChannel

    package init(_ signer: Signer, channel: ProtoChannel) {
        self.signer = signer
        self.channel = channel
    }

    /// The devices that an answer is about.
    ///
    /// - Throws: a refusal before any of several transactions is signed. The ledger itself takes a
    ///   no for a device that was given, and changes nothing.
    package func checked(_ entry: LogIndex, _ chosen: DeviceRanges?, declined: Bool) async throws
        -> DeviceRanges
    {
        let asked: RequestedDevices = try await signer.client.survey.requested(
            of: signer.account, by: entry)
        let own: DeviceRanges = asked.all.filter {
            chosen?.contains($0) ?? !asked.given.contains($0)
        }
        func refusal(_ sentences: Phrase?...) -> ClientFailure {
            .refused(Phrase(sentences: sentences.compactMap(\.self)))
        }
        let release = Phrase("Only the buyer can release them.")
        guard chosen != nil || asked.all.count > 0 else {
            throw refusal(
                Phrase(
                    "The reservation asks for no device of {account}.",
                    ["account": "\(signer.account)"]))
        }
        guard chosen != nil || own.count > 0 else {
            throw refusal(
                Phrase(
                    "All requested devices of {account} are already committed.",
                    ["account": "\(signer.account)"]), declined ? release : nil)
        }
        if let others = chosen?.removing(own), others.count > 0 {
            throw refusal(
                Phrase(
                    "These devices are not yours, or not asked for: {devices}.",
                    ["devices": others.text]))
        }
        let given = own.intersection(asked.given)
        if declined, given.count > 0 {
            throw refusal(
                Phrase("These devices are already committed: {devices}.", ["devices": given.text]),
                release)
        }
        if !declined { try requireFree(own, among: asked) }
        return chosen ?? own
    }

    private func requireFree(_ devices: DeviceRanges, among asked: RequestedDevices) throws {
        func named(_ others: DeviceRanges) -> String? {
            devices.overlaps(others) ? devices.intersection(others).text : nil
        }
        let promised: Phrase? = named(asked.promised).map {
            Phrase(
                """
                These devices are promised to another buyer or an attested pool in that time: \
                {devices}.
                """, ["devices": $0])
        }
        let suspended: Phrase? = named(asked.suspended).map {
            Phrase("These devices are suspended: {devices}.", ["devices": $0])
        }
        guard promised != nil || suspended != nil else { return }
        let free: Phrase? = named(asked.free).map {
            Phrase("You can commit {devices}.", ["devices": $0])
        }
        throw ClientFailure.refused(
            Phrase(sentences: [promised, suspended, free].compactMap(\.self)))
    }

    /// Gives devices, or declines: in several transactions where they are more than go into one.
    ///
    /// - Parameter chosen: nil for all that are asked for and were not given yet.
    /// - Returns: how many devices it was about.
    package func answer(
        _ entry: LogIndex, _ chosen: DeviceRanges?, declined: Bool
    ) async throws -> UInt64 {
        let all = Array(try await checked(entry, chosen, declined: declined).devices)
        try await WorkProgress.forEach(all.batched(upTo: LedgerLimits.devicesPerTransaction)) {
            batch in
            let part = DeviceRanges(batch)
            _ = try await signer.submit(
                .answerReservation(
                    .with {
                        $0.reservation = entry.rawValue
                        $0.devices = part.messages
                        $0.declined = declined
                    }), channel: channel)
        }
        return UInt64(all.count)
    }
}
