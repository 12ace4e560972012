import Catalogue
import Client
import Ledger
import Markup
import Primitives

/// Erases a device's private data: its profiles at all members, and the portal's copies.
struct DeviceErasure: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    /// The registry obeys only the owner's own keys.
    var isAllowed: Bool {
        !visitor.isClient && !visitor.roles.isDisjoint(with: [.admin, .devices])
    }

    func section(_ id: DeviceID) -> HTML {
        guard isAllowed else { return .empty }
        return HTML.section(
            "Private data",
            """
            <p>Members store a device’s name, address and exact position outside the ledger, \
            until its owner erases them.</p>
            \(HTML.button(
                "Erase private data", "/my/devices/\(id)", ["do": "erase"], isGrave: true))
            """)
    }

    func question(_ id: DeviceID, _ values: FormValues) -> PortalAnswer {
        ConfirmationPage.page(
            """
            The name, address and exact position of \(id.description) are erased at all members, \
            permanently. So are this account’s stored uploads and refused rows, which may mention \
            them. The device’s public record, readings and certificates stay.
            """, values, to: "/my/devices/\(id)", "Yes, erase it", place: "/my/devices",
            back: "/my/devices/\(id)", title: "Erase private data?", isGrave: true)
    }

    /// - Returns: the notice for the device's page.
    func erase(_ id: DeviceID, _ record: CanonicalJSON) async throws -> HTML {
        for root in try await profileRoots(of: id, record) {
            try await routes.client.eraseProfile(root: root, by: visitor.key)
        }
        let device = Digest(hex: record.text("externalIdHash")).map { (visitor.account, $0) }
        let isComplete = try await routes.jobs.erase(device.map { [$0] } ?? [], in: routes.store)
        routes.answers.forget(of: visitor.account)
        return .done(
            isComplete
                ? "The private data is erased."
                : "The private data is erased. A file that is being recorded is deleted afterwards."
        )
    }

    /// All profiles that the device has ever had.
    private func profileRoots(of id: DeviceID, _ record: CanonicalJSON) async throws -> [Digest] {
        let client = routes.client
        var roots = try await client.all("/v1/devices/\(id)/revisions").map {
            $0.text("profileRoot")
        }
        let entries = "/v1/transactions?account=\(visitor.account)&action="
        let commits = try await client.all(entries + "commitProfile")
            .compactMap { EntrySentences.event(.profileCommitted, of: $0) }
            .filter { $0.text("device") == id.description }
        if !commits.isEmpty {
            // A new profile overwrites the root in the device's revision.
            roots += commits.map { $0.text("root") }
            try await client.forEach(entries + "registerDevices") { entry in
                let found = entry["action"]?["devices"]?.array?.first {
                    $0.text("externalIdHash") == record.text("externalIdHash")
                }
                if let found { roots.append(found.text("profileRoot")) }
                return found == nil
            }
        }
        return Set(roots).sorted().compactMap { Digest(hex: $0) }
    }
}
