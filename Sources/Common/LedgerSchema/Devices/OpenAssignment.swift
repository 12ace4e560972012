package import Primitives

/// The attested project that a device feeds from some time on, without an end date.
package struct OpenAssignment: Sendable {
    package let project: ProjectID
    package let start: Timestamp

    package init(project: ProjectID, start: Timestamp) {
        (self.project, self.start) = (project, start)
    }
}
