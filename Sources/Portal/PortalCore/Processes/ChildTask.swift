package import Client
package import Foundation
package import Intake
import Localization

/// Work on a user's file. A child process does it, so that no file can exhaust the node's memory or
/// threads.
package protocol ChildTask: Codable, Sendable {
    associatedtype Output: Codable & Sendable

    /// The limit on the child's processor time.
    var processorSeconds: UInt64 { get }

    /// - Parameter folder: the portal's.
    func perform(in folder: String, _ client: NodeClient) async throws -> Output
}

/// The output of a task that returns nothing.
package struct NoOutput: Codable, Sendable {
    package init() {}
}

/// The result of a task, as its child process reports it.
package enum ChildOutcome<Output: Codable & Sendable>: Codable, Sendable {
    case done(Output)
    case problem(ImportProblem)
    case refused(FailureReason)
    /// The node did not answer; another try may work.
    case failed(FailureReason)

    /// - Throws: ``Intake/ImportProblem``, ``Client/ClientFailure``.
    package func get() throws -> Output {
        switch self {
        case .done(let output): output
        case .problem(let problem): throw problem
        case .refused(let reason): throw ClientFailure.refused(reason)
        case .failed(let reason): throw ClientFailure.failed(reason)
        }
    }
}

/// The child's standard output.
struct ChildReply<Output: Codable & Sendable>: Codable {
    let outcome: ChildOutcome<Output>
    /// Its requests to the node, which count as the page's.
    let requests: Int
}

extension ChildTask {
    static var name: String { String(describing: Self.self) }

    /// - Returns: the encoded ``ChildReply``.
    package func reply(in folder: String, _ client: NodeClient) async throws -> Data {
        let outcome: ChildOutcome<Output>
        let counter: RequestCounter = RequestCounter()
        do {
            outcome = try await RequestCounter.$current.withValue(counter) {
                .done(try await perform(in: folder, client))
            }
        } catch let failure as ClientFailure {
            outcome = failure.isRefusal ? .refused(failure.reason) : .failed(failure.reason)
        } catch let error where FullDisk.isCause(of: error) {
            outcome = .failed(FailureReason(FullDisk.phrase))
        } catch let error as IntakeError {
            outcome = .problem(error.problem)
        } catch let problem as ImportProblem {
            outcome = .problem(problem)
        } catch {
            // A library's message may contain the server's folder.
            outcome = .problem(
                ImportProblem(Phrase(verbatim: "\(error)".replacing(folder, with: ""))))
        }
        return try JSONEncoder().encode(ChildReply(outcome: outcome, requests: counter.count))
    }
}
