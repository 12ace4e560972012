import Foundation
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire
import Workflows

/// The JSON body of a transfer, a redemption or a reservation.
struct TradingBody {
    enum Kind {
        case transfer, redemption, reservation

        var work: StoredWork.Kind {
            switch self {
            case .transfer: .transfer
            case .redemption: .redemption
            case .reservation: .reservation
            }
        }

        var action: ActionName {
            switch self {
            case .transfer: .trade
            case .redemption: .redeem
            case .reservation: .reserve
            }
        }

        /// The request's fields by their names in JSON.
        fileprivate var fields: [String: RequestField] {
            let selection: [String: RequestField] = [
                "kilowattHours": .amount, "vintage": .vintage, "country": .country,
                "offTaker": .offTaker, "kind": .deviceKind, "minGrade": .minGrade,
            ]
            let own: [String: RequestField] =
                switch self {
                case .transfer: ["to": .recipient]
                case .redemption:
                    [
                        "beneficiary": .beneficiary, "location": .location, "purpose": .purpose,
                        "period": .period,
                    ]
                case .reservation:
                    [
                        "kilowattHours": .amount, "frequency": .frequency, "allBy": .answerBy,
                        "devices": .devices,
                    ]
                }
            return own.merging(self == .reservation ? ReservationRequest.searchFields : selection) {
                own, _ in own
            }
        }
    }

    /// Every field accepts both a string and a number.
    struct Scalar: Decodable {
        /// Nil for any other value.
        let text: String?
        let flag: Bool?

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            flag = try? value.decode(Bool.self)
            text =
                (try? value.decode(String.self)) ?? (try? value.decode(Decimal.self))?.description
        }
    }

    static let byteLimit = 64 * 1_024

    private let kind: Kind
    private var members: [RequestField: String] = [:]

    init(_ kind: Kind, parsing bytes: [UInt8]) throws(TokenProblem) {
        self.kind = kind
        guard let object = try? JSONDecoder().decode([String: Scalar].self, from: Data(bytes))
        else {
            throw TokenProblem(.badRequest, "The body is not a JSON object.")
        }
        let fields = kind.fields
        for (name, value) in object.sorted(by: { $0.key < $1.key }) {
            guard let field = fields[name] else {
                throw TokenProblem(.badRequest, unknown: name, among: fields.keys)
            }
            guard let text = value.text?.singleLine else {
                throw TokenProblem(.badRequest, "\(name) must be a string or a number.")
            }
            if !text.isEmpty { members[field] = text }
        }
    }

    func text(of field: RequestField) -> String? { members[field] }

    /// Names the invalid fields as the body does.
    func problem(_ invalid: InvalidRequest) -> TokenProblem {
        TokenProblem(
            .unprocessableContent, "The request is invalid; nothing was done.",
            fields: kind.fields.compactMapValues { invalid.problems[$0]?.description })
    }
}
