/// Where this node's pages and those of other members are found by readers.
package struct PublicSite: Equatable, Sendable {
    /// This node's address; nil for the one by which it was asked, over plain HTTP.
    package var address: WebAddress?
    /// Other members' addresses by their names.
    package var members: [String: WebAddress]
    /// Where people log in who work for an account; nil where this node has no portal.
    package var portal: String?
    /// Whether anybody can apply for an account at the portal.
    package var takesApplications: Bool = false
    /// Whether the portal itself shows the pages, mostly to people who have logged in.
    package var isInPortal = false
    /// The public port by the portal's, so that permanent links do not lead to the portal.
    package var publicPorts: [Int: Int] = [:]

    package init(address: WebAddress? = nil, members: [String: WebAddress] = [:]) {
        self.address = address
        self.members = members
    }

    /// The start of links into the portal; nil without one.
    var portalPrefix: String? { isInPortal ? "" : portal }

    /// The address by which a reader comes back.
    ///
    /// - Parameter host: what he asked, which may be anything that he cares to write.
    func address(askedAt host: String?) -> WebAddress? {
        guard address == nil, var host else { return address }
        for (portal, port) in publicPorts where host.hasSuffix(":\(portal)") {
            host = host.dropLast(String(portal).count) + String(port)
        }
        return WebAddress("http://" + host)
    }

    /// Members by name, without this node itself.
    func others(than own: WebAddress?) -> [(name: String, address: WebAddress)] {
        members.filter { $0.value != own }.sorted { $0.key < $1.key }
            .map { ($0.key, $0.value) }
    }
}
