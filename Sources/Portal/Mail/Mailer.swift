import Client
import Foundation
import Localization
package import Logging
import Primitives

/// Notifies users by mail, if the operator has set a mail program.
///
/// Failures are only logged, since the pages show the same information.
package struct Mailer: Sendable {
    /// Reads a message from standard input, as `sendmail -t` does; nil for no mail.
    private let program: String?
    private let address: String
    private let sender: String
    private let store: PortalStore
    private let logger: Logger

    /// - Parameter sender: nil for `drec@` the portal's host.
    package init(
        program: String?, address: String, sender: String?, store: PortalStore, logger: Logger
    ) {
        self.sender = sender ?? "drec@\(URL(string: address)?.host() ?? "localhost")"
        self.program = program
        self.address = address
        self.store = store
        self.logger = logger
    }

    /// Writes in the recipient's language. Does nothing if the login is not an email address.
    ///
    /// - Parameter path: the portal's page with the details.
    func send(_ subject: Phrase, to login: String, path: String) async {
        // A login has letters, digits and . _ - @ + ' only.
        guard let program, login.contains("@") else { return }
        let language = (try? await store.language(of: login)) ?? .english
        let message = MailMessage(
            sender: sender, recipient: login, language: language, subject: subject,
            url: address + path, time: SystemClock.now)
        let process = Process()
        process.executableURL = URL(fileURLWithPath: program)
        process.arguments = ["-t", "-i"]
        let input = Pipe()
        process.standardInput = input
        process.standardOutput = FileHandle.nullDevice
        process.standardError = FileHandle.nullDevice
        process.terminationHandler = { [logger] ended in
            guard ended.terminationStatus != 0 else { return }
            logger.warning("mail", metadata: ["status": "\(ended.terminationStatus)"])
        }
        do {
            try process.run()
            // The message fits into the pipe's buffer, so a slow program cannot block this.
            try input.fileHandleForWriting.write(contentsOf: Data(message.text.utf8))
            try input.fileHandleForWriting.close()
        } catch {
            logger.warning("mail", metadata: ["error": "\(error)"])
        }
    }
}
