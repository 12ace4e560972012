import NIOCore
import Synchronization

/// Hands what connections have queued to their sockets once their thread has done what it is
/// doing, so that what is said in one go leaves in one write.
final class LinkWriter: Sendable {
    private let loop: any EventLoop
    /// Those that may have something to write.
    private let due = Mutex<[Link]>([])

    init(_ loop: any EventLoop) { self.loop = loop }

    func wake(_ link: Link) {
        let isFirst = due.withLock { due in
            guard !due.contains(where: { $0 === link }) else { return false }
            due.append(link)
            return due.count == 1
        }
        if isFirst { loop.execute { self.flush() } }
    }

    /// Writes now what is due. On another thread it does nothing, and need not.
    func flush() {
        guard loop.inEventLoop else { return }
        let links = due.withLock { due in
            defer { due = [] }
            return due
        }
        for link in links { link.writeQueued() }
    }
}
