import ArgumentParser

extension ExitCode {
    /// A check ran to its end, and found something that needs attention.
    static let findings: ExitCode = .init(3)
}
