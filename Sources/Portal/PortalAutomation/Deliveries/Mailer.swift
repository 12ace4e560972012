import Client
import Foundation
import PortalCore
import Primitives
import Subprocess
import SystemPackage

/// Hands mail to the operator's mail program.
package struct Mailer: Sendable {
    /// Reads a message from standard input, as `sendmail -t` does.
    private let program: String
    let sender: String
    let evidence: MailEvidence

    /// - Parameter sender: nil for `drec@` the portal's host.
    package init(program: String, address: String, sender: String?) {
        self.sender = sender ?? "drec@\(URL(string: address)?.host() ?? "localhost")"
        self.program = program
        evidence = MailEvidence(sender: self.sender)
    }

    func send(_ message: MailMessage) async throws {
        let input: ChildInput = ChildInput(bytes: Array(message.text.utf8))
        let (status, complaint) = try await withTimeLimit(
            .seconds(60), else: "the mail program was stopped: it took over a minute"
        ) {
            // msmtp does not take the envelope's sender from the message.
            let result = try await Subprocess.run(
                .path(FilePath(program)), arguments: ["-t", "-i", "-f", message.sender],
                platformOptions: .endingWithChildren, input: input, output: .discarded,
                error: .string(limit: 65_536))
            return (result.terminationStatus, result.standardError)
        }
        guard !status.isSuccess else { return }
        let failure: String = "the mail program ended with \(status): \(complaint.singleLine)"
        if evidence.blamesRecipient(complaint) {
            throw DeliveryQueue.Rejection(description: failure)
        }
        throw ClientFailure.failed(failure)
    }
}
