import Foundation

/// A line of `drec inspection visits`.
struct DrawnDevice: Decodable, Equatable {
    let device: String
    let draws: Int
    let wattHours: Int
}

/// An honest auditor inspects all energy in the middle of a story, and publishes at its end.
extension World {
    private static let inspector = Cast.auditors[1]
    private static let draws = 20

    func drawInspection() throws {
        let line = "inspection draw --from 2000-01-01 --until 2100-01-01 --draws \(Self.draws)"
        if seed.isMultiple(of: 3) { try interrupt(line, as: Self.inspector) }
        let isAccepted = try run(line, as: Self.inspector)
        let all: [Inspection] = try list("/v1/inspections")
        require(all.count <= 1, .noHarm, "an inspection was drawn twice")
        require(
            isAccepted || seen.places.isEmpty || suspended.contains(Self.inspector), .inspections,
            "issued energy cannot be inspected")
        guard isAccepted, let entry = all.first?.entry else { return }
        let sample = try sample(of: entry)
        inspection = (entry, sample)
        for drawn in sample {
            guard let device = device(drawn.device) else { continue }
            checkClaim(of: drawn, by: device)
            let outcome = device.isInvented ? "missing" : "confirmed"
            let isRecorded = try run(
                "inspection record \(entry) --device \(device.id) --outcome \(outcome)",
                as: Self.inspector)
            require(isRecorded, .inspections, "a visit cannot be recorded")
        }
    }

    /// Corrections, recalls and restores since the draw change neither sample nor result.
    func publishInspection() throws {
        guard let (entry, drawn) = inspection, !suspended.contains(Self.inspector) else { return }
        let isAccepted = try run("inspection publish \(entry) --yes", as: Self.inspector)
        require(isAccepted, .inspections, "an inspection cannot be published")
        guard isAccepted else { return }
        require(try sample(of: entry) == drawn, .inspections, "a sample changed after its draw")
        let ghosts = drawn.filter { device($0.device)?.isInvented == true }
        let result: Inspection = try get("/v1/inspections/\(entry)")
        require(
            result.estimatePpm == ghosts.reduce(0) { $0 + $1.draws } * 1_000_000 / Self.draws,
            .inspections, "an estimate is not the share of invented draws")
    }

    /// The watt-hours of unfinished D-RECs are in the frame, but the world cannot see them.
    private func checkClaim(of drawn: DrawnDevice, by device: Device) {
        guard !device.isAttested else { return }
        let backed = readings(of: device).reduce(0) { $0 + seen.backing[$1.id, default: 0] }
        let measured = readings(of: device).reduce(0) { $0 + $1.wattHours }
        require(
            backed <= drawn.wattHours && drawn.wattHours <= measured, .inspections,
            "a frame has other energy than a device was issued",
            "\(drawn), of \(backed) to \(measured) Wh")
    }

    private func sample(of entry: Int) throws -> [DrawnDevice] {
        try sign("inspection visits \(entry) --json", as: Self.inspector).text
            .split(separator: "\n").filter { $0.hasPrefix("{") }
            .map { try decoder.decode(DrawnDevice.self, from: Data($0.utf8)) }
    }

    private struct Inspection: Decodable {
        let entry: Int
        let estimatePpm: Int?
    }
}
