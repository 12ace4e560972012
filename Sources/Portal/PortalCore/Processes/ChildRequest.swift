package import Client
import Foundation

/// The standard input of a child process: a task, and where to find the node.
package struct ChildRequest: Codable, Sendable {
    /// The program's only argument when it runs as that child.
    package static let argument: String = "--portal-worker"
    package static let memoryBytes: UInt64 = 1 << 30

    package let folder: String
    private let publicURL: String
    private let memberURL: String
    private let portalPass: String?
    private let taskName: String
    private let encodedTask: Data

    package var client: NodeClient {
        var client: NodeClient = .init(publicURL: publicURL, memberURL: memberURL)
        client.nameAccess = portalPass.map(NameAccess.init(portalPass:))
        return client
    }

    init<Work: ChildTask>(_ task: Work, _ context: PortalContext) throws {
        folder = context.folder
        publicURL = context.client.publicURL
        memberURL = context.client.memberURL
        portalPass = context.client.nameAccess?.portalPass
        taskName = Work.name
        encodedTask = try JSONEncoder().encode(task)
    }

    package func task(among types: [any ChildTask.Type]) throws -> any ChildTask {
        guard let type = types.first(where: { $0.name == taskName }) else {
            throw ClientFailure.failed("the portal's worker has no task \(taskName)")
        }
        return try JSONDecoder().decode(type, from: encodedTask)
    }
}
