import CZxcvbn
import Foundation
package import Localization
import Primitives

/// The requirements for a new password.
package enum PasswordRule {
    static let length = 15...256
    package static let hint = Phrase("At least 15 characters; a few words will do.")
    /// 10¹⁰ guesses, which is zxcvbn's best score.
    private static let leastBits = 33.2
    /// An attacker of this portal would try these as early as the user's name.
    private static let productWords: [String] = ["drec", "d-rec", "portal", "solar", "certificate"]

    /// - Parameter names: the user's login and name, which an attacker would try first.
    /// - Returns: nil for a good password.
    package static func problem(in password: String, of names: [String]) -> Phrase? {
        if password.allSatisfy(\.isWhitespace) {
            return Phrase("A password cannot consist only of spaces.")
        }
        guard length.contains(password.count) else {
            return Phrase(
                "It has {count} character: use 15 to 256.",
                plural: "It has {count} characters: use 15 to 256.", count: password.count)
        }
        guard bits(of: password, names + productWords) < leastBits else { return nil }
        return Phrase(
            "This password is easy to guess. Use several unrelated words, and not your name.")
    }

    private static func bits(of password: String, _ names: [String]) -> Double {
        let words = (names + names.flatMap { $0.split { !$0.isLetter }.map(String.init) })
            .filter { !$0.isEmpty }.map { strdup($0.lowercased()) }
        defer { for word in words { free(word) } }
        var dictionary: [UnsafePointer<CChar>?] = words.map { UnsafePointer($0) } + [nil]
        return ZxcvbnMatch(password, &dictionary, nil)
    }
}
