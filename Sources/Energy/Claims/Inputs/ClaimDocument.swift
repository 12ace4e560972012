import Foundation
import Primitives

/// The reason why a report does not hold.
package struct ClaimFailure: Error, Sendable, CustomStringConvertible {
    /// The checks in their order. The raw values are published.
    package enum Step: String, CaseIterable, Sendable {
        case archive, claim, proofs, figures
    }

    package let step: Step
    package let description: String

    package init(_ step: Step, _ reason: String) { (self.step, description) = (step, reason) }
}

/// The bounds of the format, which keep every figure below 2⁵³.
package enum ClaimLimits {
    package static let documentBytes: Int = 32 * 1_024 * 1_024
    package static let members: Int = 60_000
    package static let archiveBytes: UInt64 = 4_000_000_000
    package static let nameBytes: Int = 200
    package static let days: Int = 550
    package static let restatements: Int = 20
    /// The years 2000 to 2199.
    package static let times: ClosedRange<Int> = 946_684_800...7_258_118_400
    static let sites: Int = 10_000
    static let markets: Int = 250
    static let rows: Int = 2_000_000
    static let wattHours: Int = 500_000_000_000_000
    static let factors: ClosedRange<Int> = 0...10_000_000
}

/// Lengths of time.
package enum Seconds {
    package static let hour: Int = 3_600
    package static let day: Int = 86_400
    /// The most that a local clock differs from UTC.
    package static let zone: Int = 14 * hour
    /// The longest row or reading that counts by month. Billing periods vary.
    static let month: Int = 35 * day
}

/// A file of canonical JSON.
package protocol ClaimDocument: Codable, Sendable {
    /// The first rule of the format that it breaks.
    var violation: String? { get }
}

extension ClaimDocument {
    package init(parsing bytes: [UInt8], name: String) throws(ClaimFailure) {
        guard bytes.count <= ClaimLimits.documentBytes,
            let value = try? JSONDecoder().decode(Self.self, from: Data(bytes)),
            (try? value.canonicalJSON().canonicalBytes) == bytes
        else {
            throw ClaimFailure(.claim, "\(name) is not in the canonical form of a known format")
        }
        if let violation = value.violation { throw ClaimFailure(.claim, "\(name): \(violation)") }
        self = value
    }
}

extension String {
    var isName: Bool { (1...ClaimLimits.nameBytes).contains(utf8.count) }
    var isCountry: Bool { utf8.count == 3 && utf8.allSatisfy { (0x41...0x5A).contains($0) } }
    var isDigest: Bool { Digest(hex: self)?.hex == self }

    /// Compares bytes, unlike `==`.
    package func isIdentical(to other: String) -> Bool { utf8.elementsEqual(other.utf8) }
}

extension [String] {
    var ascendsStrictly: Bool {
        zip(self, dropFirst()).allSatisfy { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }
}

extension [Int?] {
    var areFactors: Bool { allSatisfy { ClaimLimits.factors.contains($0 ?? 0) } }
}
