import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

/// A network with devices of two countries that a buyer, A5, can reserve: D3 and D4 in Kenya and D5
/// in Uganda are the developer's.
enum Reserving {
    static let first: UInt64 = 3
    static let last: UInt64 = 5

    static func network(rules: UInt64 = ParameterBounds.rules.upperBound) throws -> LedgerHarness {
        var ledger = try Inhabited.network(rules: rules)
        try ledger.apply(
            SampleNetwork.devices(
                ["KEN", "KEN", "UGA"].enumerated().map { number, country in
                    SampleNetwork.device("reserved \(number)") { $0.country = country }
                }), as: Inhabited.developer, by: "developer")
        return ledger
    }

    static func reserve(
        _ devices: ClosedRange<UInt64> = first...last, target: UInt64 = 100,
        _ change: (inout ProtoReserve) -> Void = { _ in }
    ) -> Action {
        .reserve(
            .with {
                $0.devices = [range(devices)]
                $0.target = target
                $0.start = time("2023-06-01").rawValue
                $0.end = time("2023-07-01").rawValue
                $0.lateSeconds = 60 * 86_400
                $0.frequency = .monthly
                change(&$0)
            })
    }

    static func answer(
        _ reservation: AppliedTransaction, _ devices: ClosedRange<UInt64> = first...last,
        declined: Bool = false
    ) -> Action {
        .answerReservation(
            .with {
                $0.reservation = reservation.index.rawValue
                $0.devices = [range(devices)]
                $0.declined = declined
            })
    }

    static func change(
        _ reservation: AppliedTransaction, _ change: (inout ProtoChangeReservation) -> Void
    ) -> Action {
        .changeReservation(
            .with {
                $0.reservation = reservation.index.rawValue
                change(&$0)
            })
    }

    static func range(_ devices: ClosedRange<UInt64>) -> ProtoDeviceRange {
        .with {
            $0.first = devices.lowerBound
            $0.last = devices.upperBound
        }
    }
}

extension LedgerHarness {
    /// A reservation of the buyer's whose devices are all given.
    mutating func reserved(
        _ devices: ClosedRange<UInt64> = Reserving.first...Reserving.last, target: UInt64 = 100,
        _ change: (inout ProtoReserve) -> Void = { _ in }
    ) throws -> AppliedTransaction {
        let reservation = try apply(
            Reserving.reserve(devices, target: target, change), as: Inhabited.buyer, by: "buyer")
        try apply(
            Reserving.answer(reservation, devices), as: Inhabited.developer, by: "developer")
        return reservation
    }

    func value(of reservation: AppliedTransaction) throws -> ProtoReservationValue {
        try state.message(ProtoReservationValue.self, for: .reservation(reservation.index))
            ?? .init()
    }

    /// What of an entry went to whom, as `buyer 2023-06-03T00:00:00Z..02:48:00 4200`.
    func shares(_ entry: AppliedTransaction) throws -> [String] {
        try entry.placements.map { placement in
            let project = try state.message(
                ProtoProjectValue.self, for: .project(placement.series.project))
            let who = project?.reservation ?? 0 > 0 ? "buyer" : "owner"
            return "\(who) \(placement.start)..\(placement.end) \(placement.length)"
        }
    }
}
