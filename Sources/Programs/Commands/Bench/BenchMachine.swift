import Foundation
import Primitives

/// What the machine itself can do.
enum BenchMachine {
    static func seconds(_ body: () throws -> Void) rethrows -> Double {
        let began = ContinuousClock.now
        try body()
        return seconds(ContinuousClock.now - began)
    }

    static func seconds(_ duration: Duration) -> Double {
        let exact =
            Double(duration.components.seconds) + Double(duration.components.attoseconds) / 1e18
        return (exact * 1e6).rounded() / 1e6
    }

    static func ratio(_ rate: Double, _ base: Double) -> Double {
        (rate / base * 100).rounded() / 100
    }

    /// Checks of signatures over 100 bytes on two threads.
    static func verificationsPerSecond() async throws -> Double {
        guard let key = SigningKey(seed: [UInt8](repeating: 9, count: 32)) else { return 0 }
        let message = [UInt8](repeating: 7, count: 100)
        let signature = key.sign(.transaction, message)
        let began = ContinuousClock.now
        let count = 60_000
        await withTaskGroup(of: Void.self) { group in
            for _ in 0..<2 {
                group.addTask {
                    for _ in 0..<count / 2 {
                        precondition(key.publicKey.verifies(signature, .transaction, message))
                    }
                }
            }
        }
        return Double(count) / seconds(ContinuousClock.now - began)
    }

    static func syncsPerSecond(in folder: String) throws -> Double {
        let path = folder + "/sync"
        guard FileManager.default.createFile(atPath: path, contents: nil) else { return 0 }
        let handle = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
        let page = Data(count: 4_096)
        let began = ContinuousClock.now
        for _ in 0..<500 {
            try handle.write(contentsOf: page)
            try handle.synchronize()
        }
        try handle.close()
        return 500 / seconds(ContinuousClock.now - began)
    }

    /// Processor time that this process has used, in seconds, on all cores.
    static func processorSeconds() -> Double {
        var time = timespec()
        guard clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time) == 0 else { return 0 }
        return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
    }

    /// The machine's load of the last minute, from `/proc/loadavg`; "unknown" where there is none.
    static func load() -> String {
        let text = try? String(contentsOfFile: "/proc/loadavg", encoding: .utf8)
        return text.flatMap { $0.split(separator: " ").first.map(String.init) } ?? "unknown"
    }

    /// Reads a file once, so that the system has it in memory. It may drop it again, even with
    /// memory to spare: ``megabytesRead()`` tells.
    static func cache(_ path: String) throws {
        let handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        while try handle.read(upToCount: 1 << 20)?.isEmpty == false {}
        try handle.close()
    }

    /// What this process has waited for the disk to read.
    static func megabytesRead() -> Int { own("io", "read_bytes") >> 20 }

    static func residentMegabytes() -> Int { own("status", "VmRSS") / 1_024 }

    /// A process's memory without its mapped files.
    static func ownMegabytes(of process: Int32) -> Int {
        own("status", "RssAnon", of: process) / 1_024
    }

    /// The processor time of a process, or of its children that have ended.
    static func processorSeconds(of process: Int32, endedChildren: Bool = false) -> Double {
        let text = try? String(contentsOfFile: "/proc/\(process)/stat", encoding: .utf8)
        // proc_pid_stat(5): fields 14 to 17; the second one is a name in brackets.
        let fields = text?.split(separator: ")").last?.split(separator: " ") ?? []
        let ticks = fields.dropFirst(endedChildren ? 13 : 11).prefix(2).compactMap { Double($0) }
        return ticks.reduce(0, +) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// A number of a process's file in `/proc`; 0 where there is none.
    private static func own(_ file: String, _ name: String, of process: Int32 = getpid()) -> Int {
        guard let text = try? String(contentsOfFile: "/proc/\(process)/\(file)", encoding: .utf8)
        else { return 0 }
        // It is sampled often, and must leave the cores to the nodes.
        return ("\n" + text).withCString { lines in
            strstr(lines, "\n\(name):").map { atol($0 + name.utf8.count + 2) } ?? 0
        }
    }
}
