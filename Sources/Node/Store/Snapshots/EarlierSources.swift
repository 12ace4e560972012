import Primitives

/// Finds the D-RECs from before a node's snapshot that may have energy of certain devices. Filters
/// leave these out, so that the node never sells energy of the wrong origin.
///
/// It serves one query, and searches each project's devices once, however many ranges there are.
final class EarlierSources {
    private let access: ChainAccess
    private let isMeant: (DeviceID) throws -> Bool
    private var projects: [PoolID: Bool] = [:]

    init(_ access: ChainAccess, where isMeant: @escaping (DeviceID) throws -> Bool) {
        self.access = access
        self.isMeant = isMeant
    }

    func drecs(in range: DRECRange) throws -> [DRECRange] {
        let parts: [DRECRange] = try access.earlierDRECs(in: range)
        guard !parts.isEmpty else { return [] }
        let project: PoolID = range.series.project
        if projects[project] == nil {
            projects[project] = try access.hasPossibleSource(of: project, where: isMeant)
        }
        return projects[project] == true ? parts : []
    }
}
