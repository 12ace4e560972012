import Foundation
import PortalAPI
import PortalAutomation
import PortalCore
import PortalImports

/// The child process in which the portal reads one uploaded file.
enum PortalWorker {
    static var isRequested: Bool { CommandLine.arguments.dropFirst() == [ChildRequest.argument] }

    private static let tasks: [any ChildTask.Type] = [
        FileTask.self, JobImport.self, PlatformUploadTask.self, ClaimTask.self, ScreenTask.self,
    ]

    /// Reads a task from standard input, and writes its outcome to standard output.
    static func run() async throws {
        // A node that is killed cannot stop its children, and its next start repeats their work.
        let node = getppid()
        let request: ChildRequest = try JSONDecoder().decode(
            ChildRequest.self, from: FileHandle.standardInput.readToEnd() ?? Data())
        let task: any ChildTask = try request.task(among: tasks)
        Thread.detachNewThread {
            var isLowered: Bool = false
            while getppid() == node {
                // At the lowest priority from the start, a small file would starve on a busy node.
                if !isLowered, clock() > CLOCKS_PER_SEC {
                    lowerPriority()
                    isLowered = true
                }
                usleep(50_000)
            }
            _exit(1)
        }
        limit(RLIMIT_DATA.rawValue, to: ChildRequest.memoryBytes)
        limit(RLIMIT_CPU.rawValue, to: task.processorSeconds)
        limit(RLIMIT_CORE.rawValue, to: 0)
        // If memory runs out, the kernel ends this process before the node.
        try? FileHandle(forWritingAtPath: "/proc/self/oom_score_adj")?
            .write(contentsOf: Data("1000".utf8))
        try FileHandle.standardOutput.write(
            contentsOf: await task.reply(in: request.folder, request.client))
    }

    /// Re-encodes a photo and exits, if this process was started for that.
    static func encodePhotoIfRequested() throws {
        let arguments: [String] = CommandLine.arguments
        guard arguments.count == 3, arguments[1] == PhotoEncoder.argument,
            let side = Int16(arguments[2])
        else { return }
        limit(RLIMIT_DATA.rawValue, to: PhotoEncoder.memoryBytes)
        limit(RLIMIT_CPU.rawValue, to: PhotoEncoder.processorSeconds)
        limit(RLIMIT_CORE.rawValue, to: 0)
        _exit(try PhotoEncoder.runChild(side: Int32(side)))
    }

    /// Lets consensus and requests go first. It is best effort.
    private static func lowerPriority() {
        for thread in (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/task"))
            ?? []
        {
            setpriority(__priority_which_t(PRIO_PROCESS.rawValue), id_t(thread) ?? 0, 19)
        }
    }

    /// Lowers a soft limit.
    private static func limit(_ resource: UInt32, to value: UInt64) {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(resource), &limit) == 0 else { return }
        limit.rlim_cur = min(limit.rlim_cur, rlim_t(value))
        setrlimit(__rlimit_resource_t(resource), &limit)
    }
}
