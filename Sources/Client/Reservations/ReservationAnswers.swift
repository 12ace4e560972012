import Catalogue
package import Ledger
package import Primitives
import SwiftProtobuf
package import Wire

/// What an owner says to a reservation of its devices.
package struct ReservationAnswers: Sendable {
    private let signer: Signer
    private let channel: ProtoChannel

    package init(_ signer: Signer, channel: ProtoChannel) {
        self.signer = signer
        self.channel = channel
    }

    /// The account's devices that are asked for.
    package func asked(by entry: LogIndex) async throws -> [CanonicalJSON] {
        try await signer.client.all(
            "/v1/reservations/\(entry.rawValue)/devices?owner=\(signer.account)",
            limit: Int(LedgerLimits.devicesPerReservation))
    }

    /// The devices that an answer is about.
    ///
    /// - Throws: a refusal before any of several transactions is signed. The ledger itself takes a
    ///   no for a device that was given, and changes nothing.
    package func checked(_ entry: LogIndex, _ chosen: DeviceRanges?, declined: Bool) async throws
        -> DeviceRanges
    {
        let all = try await asked(by: entry)
        let meant = all.filter { item in
            guard let chosen else { return item["given"] != true }
            return DeviceID(argument: item.text("device")).map(chosen.contains) ?? false
        }
        func those(_ flag: String, _ value: Bool = true) -> DeviceRanges {
            DeviceRanges(meant.filter { ($0[flag] == true) == value }, named: "device")
        }
        guard chosen != nil || !meant.isEmpty else {
            throw ClientFailure.refused(
                all.isEmpty
                    ? "it asks for no device of \(signer.account)"
                    : "all devices of \(signer.account) that it asks for are already given"
                        + (declined ? ", and only the buyer can release them" : ""))
        }
        if let others = chosen?.removing(DeviceRanges(meant, named: "device")), others.count > 0 {
            throw ClientFailure.refused("not yours, or not asked for: \(others.text)")
        }
        if declined, those("given").count > 0 {
            throw ClientFailure.refused(
                "already given, and only the buyer can release them: \(those("given").text)")
        }
        if !declined, those("promised").count > 0 {
            let free = those("promised", false).text
            throw ClientFailure.refused(
                "promised to another buyer or an attested project in that time: "
                    + those("promised").text
                    + (free.isEmpty ? "" : ". You can give \(free)"))
        }
        return chosen ?? DeviceRanges(meant, named: "device")
    }

    /// Gives devices, or declines: in several transactions where they are more than go into one.
    ///
    /// - Parameter chosen: nil for all that are asked for and were not given yet.
    /// - Returns: how many devices it was about.
    package func answer(
        _ entry: LogIndex, _ chosen: DeviceRanges?, declined: Bool
    ) async throws -> UInt64 {
        let all = Array(try await checked(entry, chosen, declined: declined).devices)
        let step = LedgerLimits.devicesPerTransaction
        for start in stride(from: 0, to: all.count, by: step) {
            let part = DeviceRanges(all[start..<min(start + step, all.count)])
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
