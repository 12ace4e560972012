package import Primitives

/// The attested project that a device feeds from some time on, without an end date.
package struct OpenAssignment: Sendable {
    package let project: PoolID
    package let start: Timestamp

    package init(project: PoolID, start: Timestamp) {
        (self.project, self.start) = (project, start)
    }
}
