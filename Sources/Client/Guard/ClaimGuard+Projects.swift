import Ledger
import Localization
import Primitives
import Wire

/// Devices that join an attested project: metered (L36), and inside its region.
extension ClaimGuard {
    func checkAssignment(_ action: ProtoAssignDevices) async throws {
        guard action.project > 0,
            let project = try await client.find(.project(ProjectID(action.project)))
        else { return }
        let region = project.region ?? ""
        let box = RegionBox(region: region)
        if box == nil, !region.isEmpty {
            client.note("The extent of \(region) is unknown, so the positions are not checked.")
        }
        let refusesEstimates = try await hasOldRules()
        guard box != nil || refusesEstimates else { return }
        var outside: [String] = []
        let devices = try await client.devices(action.devices.map { DeviceID($0) })
        for device in devices.values.sorted(by: { $0.id < $1.id }) {
            // The ledger refuses a device of another country or owner with a better reason.
            guard let details = device.details, device.country == project.country,
                device.owner == signer.account
            else { continue }
            if refusesEstimates, details.source == .paymentEvent {
                throw estimate(of: device.id)
            }
            if box?.contains(details) == false { outside.append("\(device.id)") }
        }
        guard !outside.isEmpty else { return }
        try doubt(
            Phrase(
                """
                {project} is in {region}, but these devices are registered outside it: \
                {devices}.
                """,
                [
                    "project": "\(project.id)", "region": region,
                    "devices": outside.joined(separator: ", "),
                ]))
    }
}
