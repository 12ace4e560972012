import Ledger
import Primitives
import Wire

/// Tells which of many devices are given to a reservation that is not over.
struct PromiseCheck {
    private let access: ChainAccess
    private let time: Timestamp
    /// By project, since thousands of devices share a reservation; 0 for one that is over.
    private var ends: [UInt64: UInt64] = [:]

    init(_ access: ChainAccess, at time: Timestamp) {
        self.access = access
        self.time = time
    }

    mutating func has(_ device: DeviceID, from: Timestamp, until: Timestamp) throws -> Bool {
        try access.givenTimes(of: device).contains { start, given in
            try start < until.rawValue && given.end > from.rawValue
                && end(of: given.project) > from.rawValue
        }
    }

    private mutating func end(of project: UInt64) throws -> UInt64 {
        if let end = ends[project] { return end }
        let value = try access.reservation(of: ProjectID(project))?.value
        let end = value.map { $0.isOver(at: time) ? 0 : $0.terms.end } ?? 0
        ends[project] = end
        return end
    }
}
