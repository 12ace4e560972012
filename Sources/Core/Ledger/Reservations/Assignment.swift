import Foundation
package import Primitives
package import Wire

/// A time in which a device's energy is a buyer's.
package struct Assignment {
    package internal(set) var start: UInt64
    package internal(set) var end: UInt64
    let project: PoolID
    package let reservation: LogIndex
    /// Whether start and end mean the device's own midnights (L38).
    let hasLocalDays: Bool
}

extension StateReader {
    /// The assignments of a device, ascending, as far as their reservations go.
    package func assignments(of device: DeviceID) throws -> [Assignment] {
        try givenTimes(of: device).compactMap { start, given in
            let project = PoolID(given.project)
            return try reservation(of: project).map {
                Assignment(
                    start: start, end: min(given.end, $0.value?.terms.end ?? 0), project: project,
                    reservation: $0.entry, hasLocalDays: $0.value?.terms.localDays ?? false)
            }
        }
    }

    /// As they were given, ascending; a reservation may have been ended earlier since.
    package func givenTimes(
        of device: DeviceID
    ) throws -> [(start: UInt64, value: ProtoAssignmentValue)] {
        var found: [(start: UInt64, value: ProtoAssignmentValue)] = []
        var from: UInt64 = 0
        while let leaf = try first(
            atOrAfter: .assignment(device, start: from), upTo: .assignment(device, start: .max))
        {
            let start = leaf.key.word1
            found.append((start, try decode(ProtoAssignmentValue.self, leaf.value, leaf.key)))
            guard start < .max else { break }
            from = start + 1
        }
        return found
    }

    /// Nil where the project is not a reservation's.
    package func reservation(
        of project: PoolID
    ) throws -> (entry: LogIndex, value: ProtoReservationValue?)? {
        guard let owner = try message(ProtoProjectValue.self, for: .project(project)),
            owner.reservation > 0
        else { return nil }
        let entry = LogIndex(owner.reservation - 1)
        return (entry, try message(ProtoReservationValue.self, for: .reservation(entry)))
    }

    /// Nil where the device was not given to the reservation.
    package func assignment(
        of device: DeviceID, to reservation: ProtoReservationValue
    ) throws -> ProtoAssignmentValue? {
        let key = StateKey.assignment(device, start: reservation.terms.start)
        return try message(ProtoAssignmentValue.self, for: key).flatMap {
            reservation.projects.contains($0.project) ? $0 : nil
        }
    }
}
