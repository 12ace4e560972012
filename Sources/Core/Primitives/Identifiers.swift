/// The devices' energy of one project and one vintage year, issued on one axis.
package struct SeriesID: Hashable, Comparable, Sendable {
    package let project: PoolID
    /// The year (UTC) in which the energy was generated.
    package let vintage: UInt32

    package init(project: PoolID, vintage: UInt32) {
        self.project = project
        self.vintage = vintage
    }

    /// Reads `101-2021`; nil for anything else.
    package init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, let project = UInt64(decimal: parts[0]),
            project >= PoolID.first.rawValue,
            let vintage = UInt64(decimal: parts[1]).flatMap({ UInt32(exactly: $0) })
        else { return nil }
        self.init(project: PoolID(project), vintage: vintage)
    }

    package static func < (left: SeriesID, right: SeriesID) -> Bool {
        (left.project, left.vintage) < (right.project, right.vintage)
    }
}

/// Consecutive D-RECs of one series, `first...last`, never empty.
package struct DRECRange: Hashable, Comparable, Sendable {
    package let series: SeriesID
    package let first: DRECSerial
    package let last: DRECSerial

    /// Nil when reversed, or when a serial is zero or beyond ``maximumSerial``.
    package init?(series: SeriesID, first: DRECSerial, last: DRECSerial) {
        guard first.rawValue >= 1, first <= last, last.rawValue <= DRECRange.maximumSerial
        else { return nil }
        self.series = series
        self.first = first
        self.last = last
    }

    /// The largest serial whose energy interval still fits in 64 bits.
    package static let maximumSerial = UInt64.max / WattHours.perDREC

    /// Number of D-RECs, each 1 kWh.
    package var count: UInt64 { last.rawValue - first.rawValue + 1 }

    /// The energy interval `[start, end)` in Wh on the series' axis.
    package var energy: Range<UInt64> {
        (first.rawValue - 1) * WattHours.perDREC..<last.rawValue * WattHours.perDREC
    }

    package static func < (left: DRECRange, right: DRECRange) -> Bool {
        (left.series, left.first, left.last) < (right.series, right.first, right.last)
    }
}

extension AccountID: CustomStringConvertible {
    package var description: String { "A\(rawValue)" }
}

extension DeviceID: CustomStringConvertible {
    package var description: String { "D\(rawValue)" }
}

extension PoolID: CustomStringConvertible {
    package var description: String { "P\(rawValue)" }
}

extension LogIndex: CustomStringConvertible {
    package var description: String { "#\(rawValue)" }
}

extension Epoch: CustomStringConvertible {
    package var description: String { String(rawValue) }
}

extension View: CustomStringConvertible {
    package var description: String { String(rawValue) }
}

extension Height: CustomStringConvertible {
    package var description: String { String(rawValue) }
}

extension SeriesID: CustomStringConvertible {
    /// `101-2021`
    package var description: String { "\(project.rawValue)-\(vintage)" }
}

extension DRECRange: CustomStringConvertible {
    /// `DREC101-2021-42` for one, `DREC101-2021-42..99` for several.
    package var description: String {
        let head = "DREC\(series)-\(first.rawValue)"
        return first == last ? head : "\(head)..\(last.rawValue)"
    }
}

/// Anything that has an id in text.
package enum Identifier: Hashable, Sendable {
    case account(AccountID)
    case device(DeviceID)
    case project(PoolID)
    case drecs(DRECRange)
    case logEntry(LogIndex)
    case block(Height)
    /// A transaction's id or a block's hash: both are 64 hexadecimal digits.
    case digest(Digest)

    /// Reads any id as people write it: `A17`, `D2045`, `P101`, `DREC101-2021-42`,
    /// `DREC101-2021-42..99`, `ETT101-2021-5`, `EAC101-2021-1`, `#1234`, a block's number, or 64
    /// hexadecimal digits. Letters may be in either case; numbers have no leading zeros and fit in
    /// 64 bits. Nil for anything else.
    package init?(_ text: some StringProtocol) {
        // Some letters outside of ASCII become ASCII in upper case.
        guard text.utf8.allSatisfy({ $0 < 0x80 }) else { return nil }
        let upper = text.uppercased()
        if DRECRange.units.contains(where: { upper.hasPrefix($0.mark) }) {
            guard let range = DRECRange(text) else { return nil }
            self = .drecs(range)
        } else if upper.utf8.count == 64, let digest = Digest(hex: upper) {
            self = .digest(digest)
        } else if let number = UInt64(decimal: upper) {
            self = .block(Height(number))
        } else {
            guard let mark = upper.first, let number = UInt64(decimal: upper.dropFirst())
            else { return nil }
            switch mark {
            case "A" where number > 0: self = .account(AccountID(number))
            case "D" where number > 0: self = .device(DeviceID(number))
            case "P" where number >= PoolID.first.rawValue: self = .project(PoolID(number))
            case "#": self = .logEntry(LogIndex(number))
            default: return nil
            }
        }
    }
}

extension DRECRange {
    /// What runs of D-RECs are counted in: an ETT is ten of them, an EAC a thousand, or 1 MWh.
    fileprivate static let units: [(mark: String, size: UInt64)] = [
        ("DREC", 1), ("ETT", 10), ("EAC", 1_000),
    ]

    /// Reads `DREC101-2021-42` or `DREC101-2021-42..99`, and the same of ETT and EAC; nil for
    /// anything else.
    package init?(_ text: some StringProtocol) {
        guard text.utf8.allSatisfy({ $0 < 0x80 }) else { return nil }
        let upper = text.uppercased()
        guard let unit = DRECRange.units.first(where: { upper.hasPrefix($0.mark) })
        else { return nil }
        let parts = upper.dropFirst(unit.mark.count).split(
            separator: "-", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3,
            let project = UInt64(decimal: parts[0]), project >= PoolID.first.rawValue,
            let year = UInt64(decimal: parts[1]), let vintage = UInt32(exactly: year)
        else { return nil }
        let ends = parts[2].split(separator: ".", omittingEmptySubsequences: false)
        let last: Substring
        switch ends.count {
        case 1: last = ends[0]
        case 3 where ends[1].isEmpty: last = ends[2]
        default: return nil
        }
        guard let first = UInt64(decimal: ends[0]), let end = UInt64(decimal: last), first > 0,
            first <= end, end <= DRECRange.maximumSerial / unit.size
        else { return nil }
        self.init(
            series: SeriesID(project: PoolID(project), vintage: vintage),
            first: DRECSerial((first - 1) * unit.size + 1), last: DRECSerial(end * unit.size))
    }
}

extension UInt64 {
    /// Reads decimal digits without sign, blanks or leading zeros; nil for anything else or when
    /// the number does not fit.
    package init?(decimal text: some StringProtocol) {
        let digits = text.utf8
        guard let first = digits.first, digits.count <= 20,
            digits.count == 1 || first != UInt8(ascii: "0")
        else { return nil }
        var value: UInt64 = 0
        for digit in digits {
            guard (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(digit) else { return nil }
            let (shifted, overflow) = value.multipliedReportingOverflow(by: 10)
            let (sum, carry) = shifted.addingReportingOverflow(UInt64(digit - UInt8(ascii: "0")))
            guard !overflow, !carry else { return nil }
            value = sum
        }
        self = value
    }
}

extension AccountID {
    /// As people and answers write it: `A5`.
    package init?(argument: String) {
        guard case .account(let id) = Identifier(argument) else { return nil }
        self = id
    }
}

extension DeviceID {
    /// As people and answers write it: `D5`.
    package init?(argument: String) {
        guard case .device(let id) = Identifier(argument) else { return nil }
        self = id
    }
}

extension LogIndex {
    /// `#1234` or `1234`.
    package init?(argument: String) {
        guard let number = UInt64(decimal: argument.trimmingPrefix("#")) else { return nil }
        self.init(number)
    }
}
