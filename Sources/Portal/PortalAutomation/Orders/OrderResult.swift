import Foundation
package import Localization

/// The result of an order's latest run.
package struct OrderResult: Equatable, Codable, Sendable {
    /// The names are stored.
    package enum Status: String, Codable, Sendable {
        case done, refused
        /// The network did not respond, so the order is still due.
        case retrying
    }

    package let status: Status
    package let phrase: Phrase
}

extension OrderResult {
    /// Reads the stored JSON, or the English note of version 0.6.0. Nil before the first run.
    init?(stored text: String) {
        guard !text.isEmpty else { return nil }
        if let result = try? JSONDecoder().decode(OrderResult.self, from: Data(text.utf8)) {
            self = result
            return
        }
        // These words are a released format. Nothing writes them any more.
        let note = text.drop { $0 != ":" }
        let status: Status =
            note.hasPrefix(": not done")
            ? .refused : note.hasPrefix(": the network did not") ? .retrying : .done
        self.init(status: status, phrase: Phrase(value: .user(text)))
    }
}
