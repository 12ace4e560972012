extension ProtoProjectValue {
    /// The grade of all its energy. The leaf states only a grade that its kind does not imply.
    package var effectiveGrade: ProtoGrade {
        if kind == .attested { return .attested }
        return grade == .unspecified ? .declared : grade
    }
}

extension ProtoGrade: Comparable {
    package static func < (left: ProtoGrade, right: ProtoGrade) -> Bool {
        left.rawValue < right.rawValue
    }
}
