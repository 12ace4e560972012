import Foundation
import Synchronization

/// Tells systemd, where it runs the node, that the node can be asked: a start takes until then.
final class StartNotice: Sendable {
    private let silentPorts: Mutex<Int>

    init(ports: Int) { silentPorts = Mutex(ports) }

    /// One more port listens.
    func listens() {
        let isLast = silentPorts.withLock { count in
            count -= 1
            return count == 0
        }
        guard isLast, let name = ProcessInfo.processInfo.environment["NOTIFY_SOCKET"] else {
            return
        }
        StartNotice.send("READY=1", to: name)
    }

    /// Sends a datagram to a socket of this machine; its name begins with `@` where it is no file.
    private static func send(_ message: String, to name: String) {
        var path = Array(name.utf8)
        if path.first == UInt8(ascii: "@") { path[0] = 0 }
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        let room = MemoryLayout.size(ofValue: address.sun_path)
        let descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue), 0)
        guard path.count <= room, descriptor >= 0 else { return }
        defer { close(descriptor) }
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path) }
        let length = socklen_t(MemoryLayout<sa_family_t>.size + path.count)
        _ = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                sendto(descriptor, message, message.utf8.count, 0, $0, length)
            }
        }
    }
}
