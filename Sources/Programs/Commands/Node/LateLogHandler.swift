import Logging

/// Makes text of a logger's metadata only when a line is written.
///
/// The server gives each request a logger with its number, which `StreamLogHandler` would format at
/// once, and hardly any request is logged.
struct LateLogHandler: LogHandler {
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
        event.source = Self.source(ofModule: event.source, file: event.file)
        stream.log(event: event)
    }

    /// Operators filter the log by names such as `[Portal]`, so these do not follow the modules.
    static func source(ofModule module: String, file: String) -> String {
        switch module {
        case "NodeRuntime": "Node"
        case "NodeAPI": file.hasPrefix("NodeAPI/Webhook") ? "Webhooks" : "API"
        case "AccountPages", "FleetPages", "TradePages": "Portal"
        default: module.hasPrefix("Portal") ? "Portal" : module
        }
    }
}
