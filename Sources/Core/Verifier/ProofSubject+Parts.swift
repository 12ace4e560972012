import Primitives

/// The subjects of the eighth and ninth version: the parts of a claim's report.
extension ProofSubject {
    package static let rangeLimit: Int = 256
    package static let deviceLimit: UInt64 = 10_000
    /// A claim and the 20 that it may restate.
    private static let claimLimit: Int = 21

    package var isPart: Bool { partVersion != nil }

    func isKnown(to version: ProofFile.Version) -> Bool {
        // Any entry can be a round of an operation.
        if version >= .eleventh { return true }
        if case .account = self { return version < .eighth }
        if version == .ninth { return true }
        if version == .tenth { return hasEnergy }
        return partVersion == (version < .eighth ? nil : version)
    }

    /// The first version of a part's file; nil for any other subject.
    package var partVersion: ProofFile.Version? {
        switch self {
        case .energy, .devices: .eighth
        case .claims: .ninth
        case .drecs, .redemption, .device, .account: nil
        }
    }

    /// Nil unless the text is exactly the id of energy, devices or claims.
    package init?(part id: String) {
        if let colon = id.firstIndex(of: ":") {
            let digits: [Substring] = id[colon...].dropFirst().split(separator: ",")
            guard case .account(let account)? = Identifier(id[..<colon]),
                (1...Self.claimLimit).contains(digits.count),
                zip(digits, digits.dropFirst()).allSatisfy({ $0 < $1 })
            else { return nil }
            let ids: [Digest] = digits.compactMap { Digest(hex: $0) }
            guard ids.count == digits.count else { return nil }
            self = .claims(ids, of: account)
        } else if id.hasPrefix("DREC"), let dash = id.lastIndex(of: "-") {
            guard let series = DRECRange(id[...dash] + "1")?.series,
                let runs = Self.runs(id[dash...].dropFirst())
            else { return nil }
            self = .energy(
                runs.compactMap {
                    DRECRange(
                        series: series, first: DRECSerial($0.lowerBound),
                        last: DRECSerial($0.upperBound))
                })
        } else {
            guard let runs = Self.runs(id.filter { $0 != "D" }[...]),
                runs.reduce(0, { $0 + ($1.upperBound - $1.lowerBound + 1) }) <= Self.deviceLimit
            else { return nil }
            self = .devices(runs)
        }
        guard self.id.isSpelled(id) else { return nil }
    }

    static func text(_ runs: [ClosedRange<UInt64>], prefix: String) -> String {
        runs.map {
            "\(prefix)\($0.lowerBound)"
                + ($0.upperBound > $0.lowerBound ? "..\(prefix)\($0.upperBound)" : "")
        }.joined(separator: ",")
    }

    private static func runs(_ text: Substring) -> [ClosedRange<UInt64>]? {
        var runs: [ClosedRange<UInt64>] = []
        for item in text.split(separator: ",", maxSplits: rangeLimit) {
            let ends: [UInt64] = item.split(separator: ".", maxSplits: 2).compactMap {
                UInt64(decimal: $0)
            }
            guard runs.count < rangeLimit, let first = ends.first, let last = ends.last, 0 < first,
                first <= last,
                runs.last.map({ $0.upperBound < first - 1 }) ?? true
            else { return nil }
            runs.append(first...last)
        }
        return runs.isEmpty ? nil : runs
    }
}
