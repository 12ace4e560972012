import Foundation
import Synchronization

/// A vendor's monitoring service on loopback, and the connector that describes it to a portal.
///
/// Create it before the member starts, since a portal reads its connectors only once.
final class StandInVendor: Sendable {
    /// Returns the Wh of a local day, or nil if the vendor has none. The day is given as midnight
    /// in UTC of the same date.
    typealias Energy = @Sendable (_ day: Date) -> Int?

    /// The fields of the form that connects it, under *Sources*.
    static let form = ["vendor": name, "region": "Loopback", "password-token": token]
    static let name = "stand-in"
    static let token = "stand-in-token"

    private let state = State()
    private let server: LoopbackServer

    /// - Parameter folder: the network's, whose node has its data in `node`.
    init(in folder: String) throws {
        let connectors = folder + "/node/portal/connectors"
        try FileManager.default.createDirectory(
            atPath: connectors, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        server = try LoopbackServer { [state] in state.respond(to: $0) }
        try Data(Self.description(port: server.port).utf8)
            .write(to: URL(filePath: "\(connectors)/\(Self.name).json"))
    }

    deinit { server.stop() }

    /// The number of requests so far.
    var requests: Int { state.requests.load(ordering: .relaxed) }

    /// Adds a site, or changes what it reports. Its title is its id.
    func setSite(_ id: String, energy: @escaping Energy) {
        state.sites.withLock { $0[id] = energy }
    }

    /// Has every request fail with an HTTP status; nil ends the failure.
    func fail(with status: Int?) { state.failure.withLock { $0 = status } }

    private static func description(port: Int) -> String {
        """
        {"name": "\(name)", "regions": {"Loopback": "http://127.0.0.1:\(port)"},
         "network": {"allowHTTP": true, "allowPrivate": true, "timeoutSeconds": 600},
         "limits": {"secondsBetween": 0},
         "ask": [{"name": "token", "label": "Token", "secret": true}],
         "headers": {"token": "{token}"},
         "errors": {"credentials": ["HTTP 401"]},
         "sites": {"get": "/sites", "rows": "/sites", "id": "/id", "title": "/id"},
         "energy": {"get": "/energy/{site}/{first:date}/{last:date}", "window": {"days": 100},
                    "rows": "/days", "day": "/day", "value": "/wh", "unit": "Wh"}}
        """
    }

    private final class State: Sendable {
        let sites = Mutex<[String: Energy]>([:])
        let failure = Mutex<Int?>(nil)
        let requests = Atomic(0)

        func respond(to request: Connection.Message) -> Connection.Message {
            requests.add(1, ordering: .relaxed)
            if let status = failure.withLock({ $0 }) { return response(status) }
            guard request.head.contains(StandInVendor.token) else { return response(401) }
            let path = request.head.split(separator: " ")[1].split(separator: "/").map(String.init)
            let sites = sites.withLock { $0 }
            if path == ["sites"] {
                return response(200, "sites", sites.keys.sorted().map { #"{"id": "\#($0)"}"# })
            }
            guard path.count == 4, let energy = sites[path[1]], let first = date(path[2]),
                let last = date(path[3])
            else { return response(404) }
            let days = stride(from: first, through: last, by: 86_400).compactMap { day in
                energy(day).map { #"{"day": "\#(day.ISO8601Format().prefix(10))", "wh": \#($0)}"# }
            }
            return response(200, "days", days)
        }

        private func date(_ text: String) -> Date? {
            try? Date(text + "T00:00:00Z", strategy: .iso8601)
        }

        private func response(_ status: Int, _ name: String = "rows", _ rows: [String] = [])
            -> Connection.Message
        {
            let body = Data(#"{"\#(name)": [\#(rows.joined(separator: ", "))]}"#.utf8)
            let head = [
                "HTTP/1.1 \(status) Stand-in", "Content-Type: application/json",
                "Content-Length: \(body.count)",
            ]
            return Connection.Message(head: head.joined(separator: "\r\n"), body: body)
        }
    }
}
