/// The names of a payment's fields. Files, tokens and the inbox all take each of them.
enum PaymentField: CaseIterable {
    case device, time, days, id, reversal, status

    /// As keys, the preferred one first.
    var names: [String] {
        switch self {
        case .device: ["accountexternalid", "deviceexternalid", "device"]
        case .time: ["paidat"]
        case .days:
            [
                "paiddays", "daysactive", "dayspaid", "paidday", "creditdays", "daysofcredit",
                "daysbought", "dayspurchased", "days",
            ]
        case .id: ["paymentexternalid", "paymentid"]
        case .reversal: ["revertedat"]
        case .status: ["status"]
        }
    }

    func index(among keys: [String]) -> Int? {
        names.lazy.compactMap { keys.firstIndex(of: $0) }.first
    }
}
