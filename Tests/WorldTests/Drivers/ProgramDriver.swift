import Foundation

/// Starts a drec program for each command and for the node. It may be an older release.
struct ProgramDriver: Driver {
    /// `DREC`, or else the program that was built with the tests.
    var program =
        ProcessInfo.processInfo.environment["DREC"].map { URL(filePath: $0) }
        ?? URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent()
        .appending(path: "drec")

    var now: Date { Date() }

    /// Programs keep the system's time.
    func setClock(to time: Date) {}

    func run(_ words: [String]) throws -> Outcome {
        let (output, errors) = (Pipe(), Pipe())
        let (process, ended) = try start(words, output: output, errors: errors)
        // Messages are far shorter than a pipe's buffer, so they can be read last.
        let printed = try output.fileHandleForReading.readToEnd() ?? Data()
        let noted = try errors.fileHandleForReading.readToEnd() ?? Data()
        ended.wait()
        return Outcome(code: process.terminationStatus, output: printed, errors: noted)
    }

    func withMember<Value>(in folder: String, _ body: (RunningMember) throws -> Value) throws
        -> Value
    {
        let log = Pipe()
        let (process, ended) = try start(
            ["node", "run", "--config", folder + "/node/node.json", "--data", folder + "/node"],
            output: log, errors: log)
        defer {
            // The node inherits this thread's blocked signals, which include SIGTERM.
            kill(process.processIdentifier, SIGKILL)
            ended.wait()
        }
        var text = ""
        while true {
            let lines = text.split(separator: "\n").filter { $0.contains("endpoint=member") }
            if let match = lines.first?.firstMatch(of: /127\.0\.0\.1:(\d+)/),
                let port = Int(match.1)
            {
                return try body(RunningMember(port: port))
            }
            let more = log.fileHandleForReading.availableData
            guard !more.isEmpty else { throw WorldError("the node did not start: \(text)") }
            text += String(decoding: more, as: UTF8.self)
        }
    }

    private func start(
        _ words: [String], output: Pipe, errors: Pipe
    ) throws -> (Process, ended: DispatchSemaphore) {
        let process = Process()
        let ended = DispatchSemaphore(value: 0)
        process.executableURL = program
        process.arguments = words
        process.environment = ProcessInfo.processInfo.environment.filter {
            !$0.key.hasPrefix("DREC_")
        }
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        process.standardError = errors
        process.terminationHandler = { _ in ended.signal() }
        try process.run()
        return (process, ended)
    }
}
