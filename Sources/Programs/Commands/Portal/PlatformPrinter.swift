import Intake
import PortalAPI
import Primitives

/// Prints the preview or the report of an import from the platform, one item a line.
struct PlatformPrinter {
    let node: NodeOptions
    /// The portal's URL.
    let link: String
    let isPreview: Bool
    private(set) var refusedReadings: Int = 0

    mutating func show(_ event: PlatformImport.Event) {
        switch event {
        case .organization(let id, let name, let email, let account, let code):
            let invitation: String? = code.map { "\(link)/my/join?code=\($0)" }
            node.answer(
                [
                    "status": "organization", "id": .unsigned(id), "name": .string(name),
                    "email": json(email), "account": json(account), "invitation": json(invitation),
                ],
                or: "organization \(id), \(name): \(account?.description ?? "new account")"
                    + (invitation.map { ", invite \(email ?? "its administrator") with \($0)" }
                        ?? ""))
        case .refusedReading(let line, let device, let reason):
            refusedReadings += 1
            node.answer(
                [
                    "status": "refused", "line": .integer(Int64(line)),
                    "externalId": .string(device), "reason": .string(reason),
                ],
                or: "reading on line \(line), \(device): \(reason)")
        }
    }

    func show(_ reports: [PlatformImport.Report], of export: PlatformExport) {
        Output.buffered {
            for (device, report) in zip(export.devices, reports) {
                let problem: String? = report.problem?.terminalText
                let state: String =
                    problem.map { "cannot move: \($0)" }
                    ?? "\(report.device?.description ?? "new"), counts from "
                    + (device.boundary?.description ?? "commissioning")
                show(
                    [report], "device \(device.id), \(device.name): \(state)",
                    [
                        "status": problem == nil ? "device" : "cannotMove",
                        "id": .unsigned(device.id),
                        "externalId": .string(device.name),
                        "organizationId": .unsigned(device.organization),
                        "device": json(report.device), "countsFrom": json(device.boundary),
                        "reason": json(problem),
                    ])
            }
        }
        let moved: Int = reports.count { $0.problem == nil }
        let skipped: String =
            export.skippedRows == 0
            ? "" : ", \(export.skippedRows.counted("row")) of unknown devices skipped"
        show(
            reports,
            "\(moved) of \(reports.count.counted("device")) " + (isPreview ? "can move" : "moved")
                + skipped,
            [
                "status": "summary", "preview": .boolean(isPreview),
                "devices": .integer(Int64(moved)),
                "cannotMove": .integer(Int64(reports.count - moved)),
                "skippedRows": .integer(Int64(export.skippedRows)),
            ])
    }

    /// Adds the energy of some devices to a line.
    private func show(
        _ reports: [PlatformImport.Report], _ text: String, _ members: [String: CanonicalJSON]
    ) {
        let parts: [(name: String, label: String, energy: (PlatformImport.Report) -> UInt128)] = [
            ("certified", "certified before", \.certified),
            ("imported", isPreview ? "to import" : "imported", \.imported),
            ("held", "of it held", \.held), ("refused", "refused", \.refused),
            ("forfeited", "forfeited", \.forfeited),
        ]
        var (members, amounts): ([String: CanonicalJSON], [String]) = (members, [])
        for (name, label, energy) in parts {
            let sum: UInt64 = UInt64(
                clamping: reports.reduce(UInt128(0)) { $0 + energy($1) / NanoWattHours.perWattHour }
            )
            members[name + "WattHours"] = .unsigned(sum)
            if sum > 0 || name != "held" { amounts.append("\(sum.thousandth) kWh \(label)") }
        }
        node.answer(.object(members), or: "\(text)\n  \(amounts.joined(separator: ", "))")
    }

    private func json(_ value: (some CustomStringConvertible)?) -> CanonicalJSON {
        value.map { .string($0.description) } ?? .null
    }
}
