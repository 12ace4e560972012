import Client
import Foundation
import Intake
import PortalImports
package import Primitives
import Wire

/// A device of the platform, with the energy that was certified there.
package struct ExportedDevice: Sendable {
    /// The place of a reading in relation to the boundary.
    enum Verdict {
        case certified, forfeited
        case window(Range<Timestamp>)
        case refused(String)
    }

    package let name: String
    package let organization: UInt64
    let former: FormerDevice
    let row: Result<DeviceRow, RowProblem>
    /// The end of the latest certified energy.
    package private(set) var boundary: Timestamp?
    /// The end of the latest reading, from which the next delta counts.
    private(set) var lastEnd: Timestamp?
    /// The ends of all readings, ascending and rounded up; only if one of them lacks its start.
    var ends: [Timestamp] = []
    /// The issued periods, joined where they touch.
    private var issued: [ClosedRange<UInt64>] = []
    private var lastIssuedStart: Timestamp?
    private var firstConflict: String?
    /// One revision of the platform marks every delta as certified when it arrives.
    private let trustsMarks: Bool
    /// In 10⁻⁹ Wh.
    private(set) var certified: UInt128 = 0

    package var id: UInt64 { former.id }

    var hasIssuedRows: Bool { !issued.isEmpty }

    /// The reason why its readings do not confirm its issued rows; nil if they do.
    package var disagreement: String? {
        if let firstConflict { return firstConflict }
        guard let lastIssuedStart else { return nil }
        if let lastEnd, lastEnd > lastIssuedStart { return nil }
        return "energy from \(lastIssuedStart) on is issued, but its readings are missing"
    }

    init(_ fields: PlatformFields, id: UInt64, trustsMarks: Bool) throws {
        self.trustsMarks = trustsMarks
        var fields: PlatformFields = fields
        var uuid: String? = fields["internalexternalId"]
        guard uuid.map({ UUID(uuidString: $0) != nil }) ?? true else {
            throw fields.problem("internalexternalId", "not a UUID")
        }
        // The platform's database has the UUID under `externalId`, and the name in another column.
        if let name = fields["developerExternalId"] {
            uuid = uuid ?? fields["externalId"].flatMap { UUID(uuidString: $0)?.uuidString }
            fields.cells["externalId"] = name
        }
        name = try fields["externalId"] ?? fields["serialNumber"] ?? fields.text("externalId")
        organization = try fields.number("organizationId")
        former = FormerDevice(
            id: id, uuid: uuid?.lowercased(),
            created: fields["createdAt"] == nil ? nil : try fields.time("createdAt"))
        row = Result { () throws(RowProblem) in try fields.device() }
        if case .success(let row) = row, row.countsFrom > 0 { boundary = Timestamp(row.countsFrom) }
    }

    mutating func noteIssued(_ energy: NanoWattHours, from start: Timestamp, to end: Timestamp) {
        var first: UInt64 = min(start, end).rawValue
        var last: UInt64 = max(start, end).rawValue
        if energy.rawValue > 0 { lastIssuedStart = max(lastIssuedStart ?? start, start) }
        // The platform starts a period one second after the end of the one before.
        issued.removeAll { other in
            guard other.lowerBound <= last + 1, first <= other.upperBound + 1 else { return false }
            first = min(first, other.lowerBound)
            last = max(last, other.upperBound)
            return true
        }
        issued.append(first...last)
        certified += energy.rawValue
        boundary = max(boundary ?? end, Timestamp(last))
    }

    /// Call it after all issued rows are noted.
    mutating func noteReading(_ fields: PlatformFields, at now: Timestamp) throws {
        let end: Timestamp = try fields.time("endDate")
        let energy: NanoWattHours = try fields.energy("value")
        if fields["startDate"] != nil { _ = try fields.time("startDate") }
        if end <= now { lastEnd = max(lastEnd ?? end, end) }
        if firstConflict == nil, let reason = try conflict(in: fields, energy, until: end) {
            firstConflict = "the reading on line \(fields.line) \(reason)"
        }
        guard try fields.flag("certified"), trustsMarks else { return }
        boundary = max(boundary ?? end, try fields.time("endDate", roundingUp: true))
        if !wasIssued(end) { certified += energy.rawValue }
    }

    func verdict(on fields: PlatformFields) throws -> Verdict {
        let end: Timestamp = try fields.time("endDate")
        let boundary: Timestamp = boundary ?? Timestamp(0)
        guard end > boundary else {
            let isMarked: Bool = try fields.flag("certified") && trustsMarks
            return isMarked || wasIssued(end) ? .certified : .forfeited
        }
        var start: Timestamp
        if fields["startDate"] != nil {
            start = try fields.time("startDate")
            // The boundary is rounded up, so a reading that touches it may start just before.
            if start < boundary { start = try fields.time("startDate", roundingUp: true) }
        } else if (try? fields.kind()) == .delta, let previous = self.end(before: end) {
            start = previous
        } else {
            return .refused("It has no startDate, and is not a delta that follows another reading.")
        }
        guard start >= boundary else { return .refused("It crosses the boundary, \(boundary).") }
        return start < end ? .window(start..<end) : .refused("It does not end after its start.")
    }

    private func conflict(in fields: PlatformFields, _ energy: NanoWattHours, until end: Timestamp)
        throws -> String?
    {
        guard fields["certified"] != nil else { return "does not say whether it is certified" }
        if try fields.flag("certified") {
            return wasIssued(end) ? nil : "is marked as certified, but no issued row covers it"
        }
        return energy.rawValue > 0 && wasIssued(end)
            ? "is issued, but not marked as certified" : nil
    }

    private func wasIssued(_ end: Timestamp) -> Bool {
        issued.contains { $0.lowerBound < end.rawValue && end.rawValue <= $0.upperBound }
    }

    private func end(before time: Timestamp) -> Timestamp? {
        var low: Int = 0
        var high: Int = ends.count
        while low < high {
            let middle: Int = (low + high) / 2
            if ends[middle] < time { low = middle + 1 } else { high = middle }
        }
        return ends[..<low].last
    }
}
