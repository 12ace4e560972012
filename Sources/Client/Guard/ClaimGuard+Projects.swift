import Ledger
import Primitives
import Wire

/// Devices that join an attested project: metered (L36), and inside its region.
extension ClaimGuard {
    /// Up to this many devices are fetched one by one; more are read from the owner's list.
    private static let singleLookups = 8

    func checkAssignment(_ action: ProtoAssignDevices) async throws {
        guard action.project > 0,
            let project = try await client.jsonIfPresent(
                "/v1/projects/\(ProjectID(action.project))")
        else { return }
        let region = project.text("region")
        let box = RegionBox(region: region)
        if box == nil, !region.isEmpty {
            client.note("The extent of \(region) is unknown, so the positions are not checked.")
        }
        let refusesEstimates = try await hasOldRules()
        guard box != nil || refusesEstimates else { return }
        var outside: [String] = []
        for device in try await devices(action.devices) {
            // The ledger refuses a device of another country or owner with a better reason.
            guard let details = ProtoDeviceDetails(device),
                details.country == project.text("country"),
                device.text("owner") == "\(signer.account)"
            else { continue }
            if refusesEstimates, details.source == .paymentEvent {
                throw estimate(device.text("id"))
            }
            if box?.contains(details) == false { outside.append(device.text("id")) }
        }
        guard !outside.isEmpty else { return }
        try doubt(
            "\(project.text("id")) is in \(region), but these devices are registered outside it: "
                + "\(outside.joined(separator: ", ")).")
    }

    private func devices(_ numbers: [UInt64]) async throws -> [CanonicalJSON] {
        var found: [CanonicalJSON] = []
        guard numbers.count > ClaimGuard.singleLookups else {
            for number in numbers {
                found +=
                    try await client.jsonIfPresent("/v1/devices/\(DeviceID(number))").map { [$0] }
                    ?? []
            }
            return found
        }
        let (wanted, last) = (Set(numbers), numbers.max() ?? 0)
        try await client.forEach("/v1/devices?owner=\(signer.account)") { item in
            let number = DeviceID(argument: item.text("id"))?.rawValue ?? 0
            if wanted.contains(number) { found.append(item) }
            return number < last
        }
        return found
    }
}
