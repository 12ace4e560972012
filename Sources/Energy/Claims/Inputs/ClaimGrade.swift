package import Wire

/// A grade of evidence as claims and reports name it. The raw values are published.
package enum ClaimGrade: String, CaseIterable, Codable, Comparable, Sendable {
    case declared, reviewed, signed, attested

    package init(_ grade: ProtoGrade) {
        self = Self.allCases.first { $0.grade == grade } ?? .declared
    }

    package var grade: ProtoGrade {
        switch self {
        case .declared: .declared
        case .reviewed: .reviewed
        case .signed: .signed
        case .attested: .attested
        }
    }

    package static func < (left: ClaimGrade, right: ClaimGrade) -> Bool { left.grade < right.grade }
}
