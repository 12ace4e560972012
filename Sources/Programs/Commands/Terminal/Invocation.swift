import Client
import Foundation
import Primitives
import Synchronization

/// One run of a command, and the command line that finishes it if it ends too early.
final class Invocation: Sendable {
    @TaskLocal static var current: Invocation?

    /// The address of a signal handler's message. It is made first, as a handler may not allocate.
    private static let lastWords: Atomic<UInt> = .init(0)

    /// Stands in for `--idempotency-key`.
    let randomKey: String = OperationRequest.randomKey()
    private let arguments: [String]
    private let finishing: Mutex<String?> = .init(nil)

    init(_ arguments: [String]) { self.arguments = arguments }

    /// The words that name the command, such as `account keys add`.
    var command: [String] {
        Array(arguments.dropLast(DRECCommand.command(for: arguments).1.count))
    }

    /// How to finish the command; nil until it has sent a round.
    var advice: String? { finishing.withLock { $0 } }

    /// - Parameter addingKey: whether the command that finishes it needs the random key.
    func noteSending(addingKey: Bool) {
        guard advice == nil else { return }
        let name: [String] = command
        let key: [String] = addingKey ? ["--idempotency-key", randomKey] : []
        let words: [String] = ["drec"] + name + key + arguments.dropFirst(name.count)
        let advice: String =
            "To finish it, and do nothing twice, run: "
            + words.map(Self.quoted).joined(separator: " ")
        finishing.withLock { $0 = advice }
        if Output.redirection == nil { Self.printAtSignals("drec: interrupted. \(advice)\n") }
    }

    /// A shell's word in which the characters that could steer a terminal are escapes.
    static func quoted(_ word: String) -> String {
        guard word.unicodeScalars.contains(where: Output.isUnsafe) else { return word.shellWord }
        let parts: [String] = word.unicodeScalars.map { scalar in
            guard Output.isUnsafe(scalar) else { return scalar == "'" ? #"'\''"# : String(scalar) }
            let escapes: String = String(scalar).utf8.map { "\\" + String($0, radix: 8) }.joined()
            return #"'"$(printf '\#(escapes)')"'"#
        }
        return "'\(parts.joined())'"
    }

    private static func printAtSignals(_ message: String) {
        lastWords.store(UInt(bitPattern: strdup(message)), ordering: .releasing)
        for number in [SIGTERM, SIGINT, SIGHUP] {
            let previous: sig_t? = signal(number) { number in
                let address: UInt = Invocation.lastWords.load(ordering: .acquiring)
                if let text = UnsafePointer<CChar>(bitPattern: address) {
                    _ = write(2, text, strlen(text))
                }
                signal(number, SIG_DFL)
                raise(number)
                // A container's first process does not end by its own signal.
                if getpid() == 1 { _exit(128 + number) }
            }
            // `nohup` must keep its effect.
            if unsafeBitCast(previous, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self) {
                signal(number, SIG_IGN)
            }
        }
    }
}
