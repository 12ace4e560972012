import Foundation

/// Runs drec for the world, which knows it only by its commands and its HTTP routes.
protocol Driver {
    /// Runs a command line, without the program's name.
    func run(_ words: [String]) throws -> Outcome
    /// Runs the only node of the network in `folder` while `body` runs. The port serves reads and
    /// submissions.
    func withNode<Value>(in folder: String, _ body: (_ port: Int) throws -> Value) throws -> Value
}

struct Outcome: Sendable {
    var code: Int32 = 0
    var output = Data()
    var errors = Data()

    var isAccepted: Bool { code == 0 }
    var text: String { String(decoding: output + errors, as: UTF8.self) }
}

/// A failure of the test's own machinery, as opposed to a broken invariant.
struct WorldError: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}

/// Runs blocking work on a thread of its own, since a node in this process needs the shared ones.
func onOwnThread<Value: Sendable>(
    _ work: @escaping @Sendable () throws -> Value
) async throws -> Value {
    try await withCheckedThrowingContinuation { continuation in
        Thread.detachNewThread { continuation.resume(with: Result(catching: work)) }
    }
}
