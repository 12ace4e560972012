import CZxcvbn
import Foundation
import Primitives

/// The requirements for a new password.
enum PasswordRule {
    static let length = 15...256
    /// 10¹⁰ guesses, which is zxcvbn's best score.
    private static let leastBits = 33.2

    /// - Parameter names: the user's login and name, which an attacker would try first.
    /// - Returns: nil for a good password.
    static func problem(in password: String, of names: [String]) -> String? {
        if password.allSatisfy(\.isWhitespace) {
            return "A password cannot consist only of spaces."
        }
        guard length.contains(password.count) else {
            return "It has \(password.count.counted("character")): use 15 to 256."
        }
        guard bits(of: password, names) < leastBits else { return nil }
        return "This password is easy to guess. Use several unrelated words, and not your name."
    }

    private static func bits(of password: String, _ names: [String]) -> Double {
        let words = (names + names.flatMap { $0.split { !$0.isLetter }.map(String.init) })
            .filter { !$0.isEmpty }.map { strdup($0.lowercased()) }
        defer { for word in words { free(word) } }
        var dictionary: [UnsafePointer<CChar>?] = words.map { UnsafePointer($0) } + [nil]
        return ZxcvbnMatch(password, &dictionary, nil)
    }
}
