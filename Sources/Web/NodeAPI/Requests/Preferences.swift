import HTTPTypes
import Hummingbird
import Ledger
import Primitives

/// What a client prefers, as far as submissions know it (`Prefer`, RFC 7240).
///
/// `respond-async` asks for what is done anyway where nothing says how long to wait.
struct Preferences {
    /// The longest wait for a transaction to become final, in seconds.
    static let longestWaitSeconds = 30

    /// `wait=N`, at most ``longestWaitSeconds``.
    private(set) var waitSeconds: Int?
    /// `return=minimal`: where a transaction became final, not what it did.
    var isMinimal: Bool { returning == "minimal" }
    private var returning: Substring?

    var waitMilliseconds: Int { 1_000 * (waitSeconds ?? 0) }

    private static let name = HTTPField.Name("Prefer")
    private static let appliedName = HTTPField.Name("Preference-Applied")

    /// Anything that cannot be read is no preference.
    init(_ request: Request) {
        guard let name = Preferences.name else { return }
        for value in request.headers[values: name] {
            for preference in value.split(whereSeparator: { $0 == "," || $0 == ";" }) {
                let parts = preference.split(separator: "=", maxSplits: 1)
                    .map { $0.drop(while: \.isAround).prefix(while: { !$0.isAround }) }
                guard parts.count == 2 else { continue }
                take(parts[0].lowercased(), parts[1])
            }
        }
    }

    /// The first of two that contradict each other holds (RFC 7240, section 2).
    private mutating func take(_ name: String, _ value: Substring) {
        switch name {
        case "wait" where waitSeconds == nil:
            guard !value.isEmpty, value.allSatisfy({ $0.isASCII && $0.isNumber }) else { return }
            waitSeconds = min(Int(value) ?? .max, Preferences.longestWaitSeconds)
        case "return" where returning == nil: returning = value
        default: break
        }
    }

    /// `Preference-Applied`, where something was.
    func tell(in headers: inout HTTPFields) {
        var applied = waitSeconds.map { ["wait=\($0)"] } ?? []
        if isMinimal { applied.append("return=minimal") }
        guard !applied.isEmpty, let name = Preferences.appliedName else { return }
        headers[name] = applied.joined(separator: ", ")
    }
}

extension Character {
    /// Blanks, and the marks in which a value may stand.
    fileprivate var isAround: Bool { self == " " || self == "\t" || self == "\"" }
}
