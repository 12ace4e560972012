import Foundation

/// Runs drec for the world, which knows it only by its commands and its HTTP routes.
protocol Driver {
    /// The time of commands and members.
    var now: Date { get }

    /// Has the clock continue from another time, if the driver has a clock of its own.
    func setClock(to time: Date)
    /// Runs a command line, without the program's name.
    func run(_ words: [String]) throws -> Outcome
    /// Runs the only member of the network in `folder` while `body` runs.
    func withMember<Value>(in folder: String, _ body: (RunningMember) throws -> Value) throws
        -> Value
}

extension Driver {
    func withNode<Value>(in folder: String, _ body: (_ port: Int) throws -> Value) throws -> Value {
        try withMember(in: folder) { try body($0.port) }
    }
}

struct RunningMember {
    struct Portal {
        let port: Int
        /// Runs all background work that is due. None starts by the mere passing of time.
        let runRoutines: () throws -> Void
        /// Stops the whole member, and starts it on other ports.
        let restart: (_ whileStopped: () throws -> Void) throws -> RunningMember
    }

    /// Serves reads and submissions.
    let port: Int
    /// Nil if the driver has no clock of its own.
    var portal: Portal?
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
