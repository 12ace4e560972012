import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

extension RefusalExamples {
    /// Something that is done in a network where devices can be reserved.
    private static func reserving(_ example: @escaping Example) -> Example {
        { ledger in
            ledger = try Reserving.network()
            try example(&ledger)
        }
    }

    static let reservations: [RefusalCode: Example] = [
        .reservationUnknown: reserving {
            try $0.apply(
                .answerReservation(.with { $0.reservation = 1 }), as: Inhabited.developer,
                by: "developer")
        },
        .reservationOver: reserving {
            let reservation = try $0.reserved(target: 1)
            try $0.submit([SampleNetwork.history(3, "2023-06-02", "2023-06-03", 1_000)])
            try $0.apply(
                Reserving.change(reservation) { $0.end = 1 }, as: Inhabited.buyer, by: "buyer")
        },
        .reservationInvalid: reserving {
            try $0.apply(
                Reserving.reserve { $0.end = $0.start }, as: Inhabited.buyer, by: "buyer")
        },
        .deviceNotAsked: reserving {
            let reservation = try $0.apply(
                Reserving.reserve(3...3), as: Inhabited.buyer, by: "buyer")
            try $0.apply(
                Reserving.answer(reservation, 4...4), as: Inhabited.developer, by: "developer")
        },
        .deviceReserved: reserving {
            _ = try $0.reserved()
            _ = try $0.reserved()
        },
        .reservationForeign: reserving {
            let reservation = try $0.reserved()
            try $0.apply(
                Reserving.change(reservation) { $0.end = 1 }, as: Inhabited.developer,
                by: "developer")
        },
        .allOrNoneLapsed: reserving {
            let reservation = try $0.apply(
                Reserving.reserve {
                    $0.allOrNone = true
                    $0.answerBy = time("2023-06-20").rawValue
                }, as: Inhabited.buyer, by: "buyer")
            try $0.seal(at: time("2023-06-21"))
            try $0.apply(Reserving.answer(reservation), as: Inhabited.developer, by: "developer")
        },
    ]
}
