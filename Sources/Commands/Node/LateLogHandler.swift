import Logging

/// Makes text of a logger's metadata only when a line is written.
///
/// The server gives each request a logger with its number, which `StreamLogHandler` would format at
/// once, and hardly any request is logged.
struct LateLogHandler: LogHandler {
    /// Operators filter the log by `[Portal]`, whichever of its modules writes a line.
    private static let portalModules: Set<String> = [
        "Custody", "Recording", "Routines", "Endpoints", "PortalKit", "AccountPages", "FleetPages",
        "TradePages",
    ]

    private let stream: StreamLogHandler
    var metadata = Logger.Metadata()
    var logLevel = Logger.Level.info

    init(_ stream: StreamLogHandler) { self.stream = stream }

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        var stream = stream
        stream.metadata = metadata
        var event: LogEvent = event
        if Self.portalModules.contains(event.source) { event.source = "Portal" }
        stream.log(event: event)
    }
}
