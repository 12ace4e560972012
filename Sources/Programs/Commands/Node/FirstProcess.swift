import Foundation

/// The first process of a container, to which the system hands only the signals that it asks for.
enum FirstProcess {
    /// Ends at the signals that would end any other process. Who stops in good order, as a node
    /// does, asks for them itself as soon as it can.
    static func hearSignals() {
        guard getpid() == 1 else { return }
        for number in [SIGTERM, SIGINT, SIGHUP] {
            signal(number) { _exit(128 + $0) }
        }
    }
}
