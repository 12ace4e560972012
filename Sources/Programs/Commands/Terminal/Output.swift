import ArgumentParser
import Client
import Foundation
import Intake
import Ledger
import Localization
import Markup
import Primitives
import Synchronization
import Workflows

/// The output of commands: results to standard output, everything else to standard error.
///
/// An answer that cannot be written does not stop what a verb is doing: it ends its work, and then
/// fails.
enum Output {
    /// Why answers cannot be written, once one could not.
    private static let fault = Mutex<String?>(nil)

    /// A task-local value of a bare function type crashes optimised builds of Swift 6.3.
    struct Redirection {
        let write: @Sendable (_ bytes: [UInt8], _ isError: Bool) -> Void
    }

    /// Replaces both streams for commands that run inside another program, such as a test.
    @TaskLocal static var redirection: Redirection?

    static func line(_ text: String) { bytes(Array((printable(text) + "\n").utf8)) }

    /// One JSON value on a line of its own.
    static func json(_ value: CanonicalJSON) { bytes(Array((escaped(value) + "\n").utf8)) }

    /// JSON that means the same and is safe on a terminal: what ``printable(_:)`` would make
    /// visible is written as `\u202E`.
    static func escaped(_ value: CanonicalJSON) -> String { escaped(value.canonicalText) }

    /// As ``escaped(_:)``, of a JSON text: such characters stand in its strings alone.
    private static func escaped(_ json: String) -> String {
        replacing(in: json) { scalar in
            String(scalar).utf16.map { "\\u" + hexadecimal(UInt32($0)) }.joined()
        }
    }

    /// Text with control characters, and those that turn the direction or are not seen, made
    /// visible: what a file or the ledger says must not steer the terminal.
    static func printable(_ text: String) -> String {
        replacing(in: text) { "[U+\(hexadecimal($0.value))]" }
    }

    private static func replacing(
        in text: String, by replacement: (Unicode.Scalar) -> String
    ) -> String {
        guard text.unicodeScalars.contains(where: isUnsafe) else { return text }
        return text.unicodeScalars.reduce(into: "") { result, scalar in
            if isUnsafe(scalar) {
                result += replacement(scalar)
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
    }

    static func isUnsafe(_ scalar: Unicode.Scalar) -> Bool {
        Escaping.isHidden(scalar) && scalar != "\n" && scalar != "\t"
    }

    /// At least four digits, as Unicode's standard and JSON write characters.
    private static func hexadecimal(_ value: UInt32) -> String {
        let digits = String(value, radix: 16, uppercase: true)
        return String(repeating: "0", count: max(0, 4 - digits.count)) + digits
    }

    /// Without a new line.
    static func text(_ text: String) { bytes(Array(text.utf8)) }

    /// Writes all that `body` prints at once, since a write for each of a million rows is slow.
    static func buffered(_ body: () throws -> Void) rethrows {
        let (buffer, outer) = (Buffer(), redirection)
        let collecting = Redirection { bytes, isError in
            guard isError else { return buffer.bytes.withLock { $0 += bytes } }
            $redirection.withValue(outer) { error(String(decoding: bytes, as: UTF8.self)) }
        }
        try $redirection.withValue(collecting, operation: body)
        let collected = buffer.bytes.withLock { $0 }
        if !collected.isEmpty { bytes(collected) }
    }

    private final class Buffer: Sendable {
        let bytes = Mutex<[UInt8]>([])
    }

    /// As they are.
    static func bytes(_ bytes: [UInt8]) {
        if let redirection { return redirection.write(bytes, false) }
        fault.withLock { fault in
            guard fault == nil else { return }
            do {
                try FileHandle.standardOutput.write(contentsOf: Data(bytes))
            } catch {
                fault = SystemReason.of(error)
                // A reader such as `head` closed the pipe, which is not a failure.
                if errno == EPIPE { fault = "" }
            }
        }
    }

    static func note(_ text: String) { error(printable(text) + "\n") }

    /// Writes to standard error unchanged. A failure has nowhere to be reported.
    static func error(_ text: String) {
        if let redirection { return redirection.write(Array(text.utf8), true) }
        try? FileHandle.standardError.write(contentsOf: Data(text.utf8))
    }

    /// JSON as a node wrote it.
    static func raw(_ bytes: [UInt8]) {
        text(escaped(String(decoding: bytes, as: UTF8.self)))
        if bytes.last != UInt8(ascii: "\n") { line("") }
    }

    /// Limits a message to one line, whatever input it quotes.
    private static func shortened(_ message: String) -> String {
        let line = message.split(whereSeparator: \.isNewline).joined(separator: " ")
        return line.count > messageLimit ? line.prefix(messageLimit) + "…" : line
    }

    /// Characters of a message about wrong usage.
    private static let messageLimit = 1_000

    /// Runs a command and turns what it throws into a message and an exit code.
    ///
    /// - Parameter arguments: the command line, without the program's name.
    static func run(_ arguments: [String] = [], _ body: () async throws -> Void) async throws {
        let invocation: Invocation = .init(arguments)
        do {
            try DescriptorLimit.require(DescriptorLimit.verb)
            try await Invocation.$current.withValue(invocation) { try await body() }
            if let reason = fault.withLock({ $0 }), !reason.isEmpty {
                throw ClientFailure.failed("the output cannot be written: \(reason)")
            }
        } catch ClientFailure.refused(let reason) {
            let help = reason.number.map { " See 'drec help \($0)'." }
            note("drec: \(reason)\(help ?? "")")
            throw ExitCode(1)
        } catch let invalid as InvalidRequest {
            for line in invalid.lines { note("drec: \(line)") }
            throw ExitCode(1)
        } catch let other as KeyOfOtherRequest {
            note("drec: --idempotency-key: \(other)")
            throw ExitCode(1)
        } catch let refusal as Refusal {
            note("drec: refused, \(refusal)")
            throw ExitCode(1)
        } catch let end where end is ExitCode || end is CleanExit {
            throw end
        } catch let error as ValidationError {
            note("Error: \(shortened(error.message))")
            throw ExitCode.validationFailure
        } catch let problem as ImportProblem {
            note("drec: \(problem.terminalText)")
            throw ExitCode(2)
        } catch let error as CocoaError {
            let path = error.filePath.map { "\($0): " } ?? ""
            note("drec: \(path)\(SystemReason.of(error))")
            throw ExitCode(2)
        } catch {
            guard let advice = invocation.advice else {
                note("drec: \(error)")
                throw ExitCode(2)
            }
            // A failure's own advice is for commands that cannot be repeated safely.
            let message: String? = (error as? ClientFailure)?.reason.message.description
            note("drec: \(message ?? "\(error)") \(advice)")
            throw ExitCode(2)
        }
    }
}
