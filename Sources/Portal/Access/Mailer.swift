import Foundation
import Ledger
package import Logging
import Primitives

/// Tells people by mail what waits for them, where the operator's machine can send any.
///
/// Nothing depends on it: all that it says is on the pages too.
package struct Mailer: Sendable {
    /// Reads a message with its fields from standard input, as `sendmail -t` does; nil for no mail.
    private let program: String?
    private let address: String
    private let sender: String
    private let logger: Logger

    /// - Parameter sender: nil for `drec@` the portal's host.
    package init(program: String?, address: String, sender: String?, logger: Logger) {
        self.sender = sender ?? "drec@\(URL(string: address)?.host() ?? "localhost")"
        self.program = program
        self.address = address
        self.logger = logger
    }

    /// - Parameters:
    ///   - login: people whose login is no address hear nothing.
    ///   - subject: a line of our own words.
    ///   - path: where in the portal it is shown.
    func tell(_ login: String, _ subject: String, _ path: String) {
        // A login has letters, digits and . _ - @ + ' only.
        guard let program, login.contains("@") else { return }
        let message = """
            From: \(sender)
            To: \(login)
            Subject: \(subject)
            Date: \(Mailer.date(Timestamp(Entrance.now)))
            Auto-Submitted: auto-generated
            MIME-Version: 1.0
            Content-Type: text/plain; charset=utf-8

            \(subject).

            \(address)\(path)

            """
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
            // Far less than a pipe holds: nobody waits for the program, however slow it is.
            try input.fileHandleForWriting.write(contentsOf: Data(message.utf8))
            try input.fileHandleForWriting.close()
        } catch {
            logger.warning("mail", metadata: ["error": "\(error)"])
        }
    }

    /// As RFC 5322 writes it: `5 Jan 2026 08:30:00 +0000`.
    static func date(_ time: Timestamp) -> String {
        let day = CivilDay(time)
        let month = "JanFebMarAprMayJunJulAugSepOctNovDec".dropFirst(3 * (day.month - 1)).prefix(3)
        return "\(day.day) \(month) \(day.year) \(time.description.dropFirst(11).prefix(8)) +0000"
    }
}
