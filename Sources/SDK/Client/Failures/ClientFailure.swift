package import Localization

/// The failure of a request to a node, or of an operation on a file.
package enum ClientFailure: Error, CustomStringConvertible {
    /// The ledger, the node or a check before signing refused; exit code 1.
    case refused(FailureReason)
    /// Any other error, which may be temporary; exit code 2.
    case failed(FailureReason)
    /// The node accepted a transaction that is not final yet; exit code 2.
    case unsettled(transaction: String, FailureReason)

    /// - Parameter advice: for the terminal only; it may name commands and options.
    package static func refused(_ phrase: Phrase, advice: String? = nil) -> ClientFailure {
        .refused(FailureReason(phrase, advice: advice))
    }

    package static func failed(_ phrase: Phrase, advice: String? = nil) -> ClientFailure {
        .failed(FailureReason(phrase, advice: advice))
    }

    /// A refusal that only a terminal shows, and that is not translated.
    package static func refused(_ text: String) -> ClientFailure {
        .refused(Phrase(verbatim: text))
    }

    /// A failure for operators, such as an unreadable file. Pages in other languages quote it.
    package static func failed(_ text: String) -> ClientFailure {
        .failed(Phrase(english: text, or: Phrase("Technical error: {detail}", ["detail": text])))
    }

    package static func unsettled(transaction: String) -> ClientFailure {
        let phrase = Phrase("Transaction {id} is received, but not final yet.", ["id": transaction])
        return .unsettled(transaction: transaction, FailureReason(phrase))
    }

    package var isRefusal: Bool {
        if case .refused = self { true } else { false }
    }

    package var reason: FailureReason {
        switch self {
        case .refused(let reason), .failed(let reason), .unsettled(_, let reason): reason
        }
    }

    package var description: String { reason.description }
}
