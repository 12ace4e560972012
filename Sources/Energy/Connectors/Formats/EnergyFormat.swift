import Foundation
import Intake
import Primitives

/// The request for a window of energy, and the layout of its response.
struct EnergyFormat: Sendable {
    private static let rowLimit: Int = 100_000
    private static let batchLimit: Int = 1_000
    private static let dayLimit: Int = 366

    let request: RequestTemplate
    /// Nil for a calendar month.
    let windowDays: Int?
    let batch: Int
    private let rows: JSONPointer
    private let site: JSONPointer?
    private let day: DayFormat
    private let value: Template
    private let unit: UnitFormat
    /// The pointers of values that may include a battery's discharge.
    private let withDischarge: [String]

    init(_ value: DescriptionValue, names: Set<String>, choices: Set<String>) throws {
        request = try RequestTemplate(
            value, names: names.union(Template.reserved).subtracting(["page"]),
            others: [
                "window", "batch", "rows", "site", "day", "hourly", "value", "scale", "unit",
                "withDischarge",
            ])
        let window: DescriptionValue = value["window"]
        if window.kind == .object {
            try window.allow(["days"])
            windowDays = try window["days"].integer(1...Self.dayLimit)
        } else {
            guard (try? window.text()) == "month" else {
                throw window.expected(#""month" or {"days": 7}"#)
            }
            windowDays = nil
        }
        let isBatch: Bool = request.names.contains("sites")
        guard isBatch != request.names.contains("site") else {
            throw value.expected("either {site} or {sites} in the request")
        }
        guard !request.names.isDisjoint(with: Template.times) else {
            throw value.expected("a time in the request, such as {first:date}")
        }
        guard isBatch || value["batch"].optional == nil else {
            throw value["batch"].problem("needs {sites} in the request")
        }
        batch = isBatch ? try value["batch"].integer(1...Self.batchLimit) : 1
        site = try (isBatch ? value["site"] : value["site"].optional)?.pointer()
        rows = try value["rows"].pointer()
        day = try DayFormat(value["day"], isHourly: value["hourly"].flag())
        _ = try value["value"].pointer()
        self.value = try Template(value["value"], names: choices)
        unit = try UnitFormat(
            value["unit"], symbols: ["Wh"], scale: value["scale"].optional?.pointer())
        let listed: [DescriptionValue] = try value["withDischarge"].optional?.elements() ?? []
        withDischarge = try listed.map { entry in
            _ = try entry.pointer()
            return try entry.text()
        }
    }

    func mayIncludeDischarge(answers: [String: String]) -> Bool {
        let pointer: String? = value.filled { name, _ in answers[name] }
        return withDischarge.contains { $0 == pointer }
    }

    /// Wh by site and day. A site with an invalid row is left out; if all are, this throws.
    func read(
        _ body: VendorJSON, sites: [String], zone: Zone, days: ClosedRange<LocalDay>,
        answers: [String: String]
    ) throws -> [String: [LocalDay: UInt64]] {
        var grouped: [String: [VendorJSON]] = sites.reduce(into: [:]) { $0[$1] = [] }
        for row: VendorJSON in try body.rows(at: rows, limit: Self.rowLimit) {
            guard let id: String = site == nil ? sites.first : row[site]?.text else {
                throw VendorFailure.invalidResponse(code: "row without site")
            }
            grouped[id]?.append(row)
        }
        let pointer: JSONPointer? = value.filled { name, _ in answers[name] }.flatMap(
            JSONPointer.init)
        let general: String? = unit.general(in: body)
        var energy: [String: [LocalDay: UInt64]] = [:]
        var failure: (any Error)?
        for id: String in sites {
            do {
                energy[id] = try totals(
                    grouped[id] ?? [], at: pointer, unit: general, zone: zone, days: days)
            } catch { failure = error }
        }
        if energy.isEmpty, let failure { throw failure }
        return energy
    }

    private func totals(
        _ rows: [VendorJSON], at pointer: JSONPointer?, unit general: String?, zone: Zone,
        days: ClosedRange<LocalDay>
    ) throws -> [LocalDay: UInt64] {
        var seen: [Timestamp: Decimal] = [:]
        var totals: [LocalDay: Decimal] = [:]
        for row: VendorJSON in rows {
            guard let stamp: (day: LocalDay, time: Timestamp) = day.read(row, in: zone) else {
                throw VendorFailure.invalidResponse(code: "invalid date")
            }
            guard days.contains(stamp.day), let value: VendorJSON = row[pointer], !value.isBlank
            else { continue }
            let energy: Decimal = try unit.quantity(value, in: row, general: general)
            let earlier: Decimal? = seen.updateValue(energy, forKey: stamp.time)
            if earlier == energy { continue }
            guard earlier == nil, day.isHourly || totals[stamp.day] == nil else {
                throw VendorFailure.invalidResponse(code: "conflicting rows")
            }
            totals[stamp.day, default: 0] += energy
        }
        return totals.mapValues(UnitFormat.rounded)
    }
}
