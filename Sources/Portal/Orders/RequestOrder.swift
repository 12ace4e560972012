import Client
import Markup
import Primitives
import Wire

/// A standing order that requests registry certificates for what a reservation has delivered.
struct RequestOrder {
    enum Frequency: String, CaseIterable {
        case weekly, monthly, quarterly

        var words: String {
            switch self {
            case .weekly: "Each Monday"
            case .monthly: "On the fifth of each month"
            case .quarterly: "On the fifth of January, April, July and October"
            }
        }

        /// The next run after a moment.
        func time(after moment: UInt64) -> UInt64 {
            guard self != .weekly else {
                // Day 4 of the Unix calendar is a Monday.
                let day = moment / Timestamp.secondsPerDay
                return (day + 7 - (day + 3) % 7) * Timestamp.secondsPerDay
            }
            var time = StandingOrder.time(after: moment)
            while self == .quarterly, !CivilMonth(Timestamp(time)).ordinal.isMultiple(of: 3) {
                time = StandingOrder.time(after: time)
            }
            return time
        }
    }

    let reservation: UInt64
    let programme: UInt64
    let frequency: Frequency

    /// As a ``StandingOrder`` keeps it.
    var terms: [String: String] {
        [
            "deed": "request", "reservation": "\(reservation)", "programme": "\(programme)",
            "issuance": frequency.rawValue,
        ]
    }

    var summary: HTML {
        let link = HTML.link("/my/reservations/\(reservation)", "reservation \(reservation)")
        return """
            \(frequency.words), request registry certificates of programme \(programme) for \(link)
            """
    }

    /// Makes the requests that are due.
    ///
    /// - Returns: what was requested, in words; nil if nothing was due.
    func run(by signer: Signer) async throws -> String? {
        let requests = try await ReservationRequests(
            of: reservation, programme: programme, by: signer)
        guard !requests.names.isEmpty else { return nil }
        try await requests.submit(channel: .web)
        return "\(requests.names.joined(separator: ", ")) requested. "
            + "drec eac export writes the registry’s files"
    }
}

extension RequestOrder {
    /// Nil for the terms of an order that redeems or transfers.
    init?(_ terms: [String: String]) {
        guard terms["deed"] == "request",
            let reservation = UInt64(decimal: terms["reservation"] ?? ""),
            let programme = UInt64(decimal: terms["programme"] ?? ""),
            let frequency = Frequency(rawValue: terms["issuance"] ?? "")
        else { return nil }
        self.init(reservation: reservation, programme: programme, frequency: frequency)
    }
}
