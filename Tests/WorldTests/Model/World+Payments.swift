import Foundation

/// A plant without a trusted meter earns energy for the days that its customer pays for.
extension World {
    /// Registers the plant at its first payment. The file always has all payments so far.
    func pay() throws -> Bool {
        guard let device = try kit ?? registerKit(),
            let day = pick(device.plant.readingTimes.filter { payments[$0] == nil })
        else { return false }
        payments[day] = 3 + below(15)
        let rows = payments.sorted { $0.key < $1.key }.map {
            "\(device.name),\($0.key.ISO8601Format()),\($0.value)"
        }
        try write("payments.csv", ["deviceExternalId,paidAt,paidDays"] + rows)
        let line = "reads submit @payments.csv \(oneIn(2) ? "--replace" : "")"
        let before = try check(after: try sign(line, as: device.owner))
        let added = seen.readings.filter { !before.readings.contains($0) }
        for reading in added {
            let isPaid = payments.contains { day, days in
                day <= reading.start && reading.end <= day + Double(days) * 86_400
            }
            require(isPaid, .backing, "energy was derived for days that nobody paid for")
        }
        try checkEstimates(added)
        return !added.isEmpty
    }

    /// The owner tries to have derived energy attested, to sell it as metered.
    func assignKit() throws -> Bool {
        let projects: [Project] = try list("/v1/projects?kind=attested&owner=\(Cast.owner)")
        guard let kit, let project = projects.first else { return false }
        let line = "project assign \(project.id) --devices \(kit.id) --from \(Plant.year + 1)-03-01"
        return try run(line, as: kit.owner) {
            require(false, .sanctions, "an attested project took a device without a meter")
        }
    }

    private var kit: Device? { devices.first { $0.plant == .kit } }

    private func registerKit() throws -> Device? {
        let meter = Meter("SN-KIT", at: .kit, from: Plant.kit.midnight(month: 10, day: 1))
        let device = try nextDevice(Cast.owner, .kit, meter)
        try run(device.registration + " --source payment-event", as: device.owner) {
            devices.append(device)
        }
        return kit
    }

    private func checkEstimates(_ readings: [Reading]) throws {
        for place in seen.places where readings.contains(where: { $0.id == place.reading }) {
            let provenance: Provenance = try get("/v1/drecs/\(place.touched)/provenance")
            require(
                provenance.standingParts?.allSatisfy { $0.notes.contains("estimated") } ?? true,
                .truth, "derived energy is not shown as estimated", "\(place.touched)")
        }
    }
}
