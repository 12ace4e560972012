import Catalogue
import Client
import Primitives

/// The result of an operation, which the ``Outbox`` stores as text. Released versions have stored
/// these texts, so they must not change.
protocol OperationResult: Sendable {
    /// - Parameter request: the fingerprint of the operation's input.
    func storedWords(request: String) -> [String]

    /// Nil if the words are the result of another kind of operation.
    ///
    /// - Returns: also the fingerprint of the input, if this kind stores it.
    static func decode(_ words: [String]) -> (result: Self, request: String?)?
}

/// The result of a form that shows no more than a message.
enum FormResult: OperationResult {
    case done
    /// Only version 0.6.0 stored this.
    case pending(transaction: String)

    func storedWords(request: String) -> [String] {
        if case .pending(let transaction) = self { [transaction] } else { ["done"] }
    }

    static func decode(_ words: [String]) -> (result: FormResult, request: String?)? {
        (words == ["done"] ? .done : .pending(transaction: words.joined(separator: " ")), nil)
    }
}

/// The entry that a form has signed, and for which the user gets a receipt.
struct ReceiptResult: OperationResult {
    let entry: LogIndex

    func storedWords(request: String) -> [String] { [PortalURL.receipt(entry).text, request] }

    static func decode(_ words: [String]) -> (result: ReceiptResult, request: String?)? {
        guard let number = words.first?.numberAtEndOfPath else { return nil }
        return (ReceiptResult(entry: LogIndex(UInt64(number))), words.dropFirst().last ?? "")
    }
}

/// The entry or job that a token's request has created.
struct CreatedResource: OperationResult {
    let path: String

    var number: Int64? { path.numberAtEndOfPath }

    func storedWords(request: String) -> [String] { [request, path] }

    static func decode(_ words: [String]) -> (result: CreatedResource, request: String?)? {
        words.count == 2 ? (CreatedResource(path: words[1]), words[0]) : nil
    }
}

/// The kWh that an order is to move in a month, or has moved in one transaction.
struct OrderAmount: OperationResult {
    let kilowattHours: UInt64
    /// Version 0.6.0 stored the nonce that the month's only transaction would use.
    let nonce: UInt64?

    init(_ kilowattHours: UInt64, nonce: UInt64? = nil) {
        self.kilowattHours = kilowattHours
        self.nonce = nonce
    }

    func storedWords(request: String) -> [String] { [String(kilowattHours)] }

    static func decode(_ words: [String]) -> (result: OrderAmount, request: String?)? {
        let numbers: [UInt64] = words.compactMap { UInt64($0) }
        return numbers.first.map { (OrderAmount($0, nonce: numbers.dropFirst().first), nil) }
    }
}

extension LogIndex: OperationResult {
    func storedWords(request: String) -> [String] { [urlText] }

    static func decode(_ words: [String]) -> (result: LogIndex, request: String?)? {
        words.first.flatMap { LogIndex(argument: $0) }.map { ($0, nil) }
    }
}

extension String {
    /// The number of the entry or job that this URL names.
    var numberAtEndOfPath: Int64? { split(separator: "/").last.flatMap { Int64($0) } }
}
