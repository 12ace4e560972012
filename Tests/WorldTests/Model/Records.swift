import Foundation

/// Consecutive D-RECs of one series.
struct Span: Hashable, Decodable, CustomStringConvertible {
    /// The project and the year, such as `101-2025`.
    let series: String
    /// The D-RECs' numbers, counted from 0.
    let units: Range<Int>

    init(_ series: String, _ units: Range<Int>) { (self.series, self.units) = (series, units) }

    init(from decoder: any Decoder) throws {
        let text = try decoder.singleValueContainer().decode(String.self)
        let parts = text.dropFirst("DREC".count).split(separator: "-")
        let ends = parts.last?.split(separator: ".").compactMap { Int($0) } ?? []
        guard parts.count == 3, let first = ends.first, let last = ends.last else {
            throw WorldError("\(text) is not a range of D-RECs")
        }
        self.init("\(parts[0])-\(parts[1])", first - 1..<last)
    }

    var description: String { "DREC\(series)-\(units.lowerBound + 1)..\(units.upperBound)" }
    var vintage: Int { Int(series.suffix(4)) ?? 0 }
    var wattHours: Range<Int> { units.lowerBound * 1_000..<units.upperBound * 1_000 }
    /// The whole megawatt-hours in it, counted from 0.
    var eacs: Range<Int> {
        let first = (units.lowerBound + 999) / 1_000
        return first..<max(first, units.upperBound / 1_000)
    }

    func overlaps(_ other: Span) -> Bool { series == other.series && units.overlaps(other.units) }

    /// Joins neighbours in an ascending list.
    static func joined(_ spans: [Span]) -> [Span] {
        spans.reduce(into: []) { runs, span in
            guard let last = runs.last, last.series == span.series,
                last.units.upperBound == span.units.lowerBound
            else { return runs.append(span) }
            runs[runs.count - 1] = Span(span.series, last.units.lowerBound..<span.units.upperBound)
        }
    }
}

extension [Span] {
    var kilowattHours: Int { reduce(0) { $0 + $1.units.count } }

    /// The same D-RECs in ascending order, each once and in as few ranges as possible.
    var merged: [Span] {
        sorted { ($0.series, $0.units.lowerBound) < ($1.series, $1.units.lowerBound) }
            .reduce(into: []) { runs, span in
                guard let last = runs.last, last.series == span.series,
                    last.units.upperBound >= span.units.lowerBound
                else { return runs.append(span) }
                let end = Swift.max(last.units.upperBound, span.units.upperBound)
                runs[runs.count - 1] = Span(span.series, last.units.lowerBound..<end)
            }
    }

    func subtracting(_ others: [Span]) -> [Span] {
        others.reduce(self) { rest, other in
            rest.flatMap { span -> [Span] in
                guard span.overlaps(other) else { return [span] }
                return [0..<other.units.lowerBound, other.units.upperBound..<Int.max]
                    .map { Span(span.series, span.units.clamped(to: $0)) }
                    .filter { !$0.units.isEmpty }
            }
        }
    }
}

struct Page<Item: Decodable>: Decodable {
    let items: [Item]
    let next: String?
}

/// A device's energy in a window, as a file or the ledger states it.
struct Row: Hashable, CustomStringConvertible {
    let device: String
    let window: Window
    let wattHours: Int

    var description: String {
        "\(device),\(window.lowerBound.ISO8601Format()),\(window.upperBound.ISO8601Format()),"
            + "\(wattHours)"
    }

    func overlaps(_ other: Row) -> Bool { device == other.device && window.overlaps(other.window) }
}

struct Reading: Decodable, Equatable {
    struct ID: Hashable, CustomStringConvertible {
        let entry: Int
        let row: Int

        var description: String { "row \(row) of #\(entry)" }
    }

    let device: String
    let start: Date
    let end: Date
    let wattHours: Int
    let entry: Int
    let row: Int

    var id: ID { ID(entry: entry, row: row) }
    var window: Window { start..<end }
    var stated: Row { Row(device: device, window: window, wattHours: wattHours) }
}

struct Lot: Decodable, Equatable {
    let range: Span
    let owner: String
    let status: String
}

struct Verdict: Decodable, Equatable {
    let range: Span
    let standing: String
    let use: String
    let notes: [String]
}

struct Provenance: Decodable {
    struct Source: Decodable {
        let entry: Int
        let row: Int
        let shareWattHours: Int

        var reading: Reading.ID { Reading.ID(entry: entry, row: row) }
    }

    struct Verified: Decodable {
        let frozenWattHours: Int
    }

    let sources: [Source]
    let verified: Verified?
    /// Nil before version 0.7.0.
    let standingParts: [Verdict]?
}

struct Verification: Decodable, Equatable {
    struct Attestation: Decodable, Equatable {
        let account: String
        let revokedByEntry: Int?
    }

    let entry: Int
    let account: String
    let status: String
    let attestations: [Attestation]

    var attestors: [String] { attestations.filter { $0.revokedByEntry == nil }.map(\.account) }
    var awaitsIssue: Bool { status == "open" || status == "frozen" }
}

struct Certificate: Decodable, Equatable {
    let range: Span
    let programme: Int
    let issued: Date?
}

struct Retirement: Decodable {
    let ranges: [Span]
}

struct Offer: Decodable {
    let entry: Int
    let seller: String
    let units: Int
}

/// Readings that wait for a review or for their mint.
struct Evidence: Decodable {
    let entry: Int
    let account: String
    let mintedByEntry: Int?
}

struct Project: Decodable {
    struct Series: Decodable {
        let id: String
        let issuedWattHours: Int
    }

    let id: String
    let series: [Series]
}
