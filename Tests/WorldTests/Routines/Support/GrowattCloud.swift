import Foundation
import Intake
import Synchronization

/// Stands in for Growatt on loopback. Unlike ``StandInVendor`` it is read by a built-in connector,
/// a week at a time, and it can fail in the ways that vendors do.
final class GrowattCloud: Sendable {
    enum Fault {
        case unavailable
        /// The next request is told to wait for two hours.
        case retryAfter
        case failingSite(String)
        /// The requests with these numbers, counted from 1, get no days.
        case emptyResponses(ClosedRange<Int>)
    }

    private struct State {
        var sites: [Plant] = []
        var fault: Fault?
        var requests = 0
    }

    static let credentials = ["region": "Test", "password-token": "secret-growatt"]

    private let state = Mutex(State())

    var requests: Int { state.withLock { $0.requests } }
    var sites: [Plant] { state.withLock { $0.sites } }

    func addSite(_ name: String, device: String, zone: String = "Africa/Nairobi") -> Plant {
        state.withLock { state in
            let site = Plant(id: "\(101 + state.sites.count)", name, device: device, zone: zone)
            state.sites.append(site)
            return site
        }
    }

    /// Nil ends the fault.
    func fail(_ fault: Fault?) { state.withLock { $0.fault = fault } }

    /// Points the connector here, and adds `quota-2`, which allows two requests a day.
    static func writeConnectors(in folder: String, port: Int) throws {
        let connectors = folder + "/node/portal/connectors"
        try FileManager.default.createDirectory(
            atPath: connectors, withIntermediateDirectories: true)
        for (name, quota) in ["growatt": "null", "quota-2": "2"] {
            try """
            {"extends": "growatt", "name": "\(name)",
             "regions": {"Test": "http://127.0.0.1:\(port)"},
             "limits": {"secondsBetween": 0, "callsPerDay": \(quota)},
             "network": {"allowHTTP": true, "allowPrivate": true, "timeoutSeconds": 600}}
            """.write(toFile: "\(connectors)/\(name).json", atomically: false, encoding: .utf8)
        }
    }

    func respond(to request: Connection.Message) -> Connection.Message {
        let target = URLComponents(string: String(request.head.split(separator: " ")[1]))
        var query: [String: String] = [:]
        for item in target?.queryItems ?? [] { query[item.name] = item.value }
        return state.withLock { state in
            state.requests += 1
            let site = state.sites.first { $0.id == query["plant_id"] }
            switch state.fault {
            case .unavailable: return Self.response("", status: "503 Unavailable")
            case .retryAfter:
                state.fault = nil
                return Self.response("{}", status: "429 Too Many Requests\r\nRetry-After: 7200")
            case .failingSite(site?.id): return Self.response(#"{"error_code": 10002}"#)
            case .emptyResponses(let numbers) where numbers.contains(state.requests):
                return Self.success(#""energys": []"#)
            default: return site.map { Self.energy(of: $0, query) } ?? Self.list(state.sites)
            }
        }
    }

    private static func list(_ sites: [Plant]) -> Connection.Message {
        let rows = sites.map { #"{"plant_id": \#($0.id), "name": "\#($0.name)", "peak_power": 5}"# }
        return success(#""count": \#(rows.count), "plants": [\#(rows.joined(separator: ","))]"#)
    }

    private static func energy(of site: Plant, _ query: [String: String]) -> Connection.Message {
        let period = query["start_date", default: ""]...query["end_date", default: ""]
        let rows = site.energy.filter { period.contains($0.key.description) }.sorted {
            $0.key < $1.key
        }
        .map { #"{"date": "\#($0)", "energy": "\#(Double($1) * 0.001)"}"# }
        return success(#""energys": [\#(rows.joined(separator: ","))]"#)
    }

    private static func success(_ data: String) -> Connection.Message {
        response(#"{"error_code": 0, "data": {\#(data)}}"#)
    }

    private static func response(_ json: String, status: String = "200 OK") -> Connection.Message {
        let fields = "Content-Type: application/json\r\nContent-Length: \(json.utf8.count)"
        return Connection.Message(head: "HTTP/1.1 \(status)\r\n\(fields)", body: Data(json.utf8))
    }
}

extension GrowattCloud {
    /// A site of the vendor, and the device that a test links it to.
    final class Plant: Sendable {
        let id: String
        let name: String
        let zone: String
        let device: String
        private let days = Mutex<[LocalDay: Int]>([:])

        init(id: String, _ name: String, device: String, zone: String) {
            self.id = id
            self.name = name
            self.device = device
            self.zone = zone
        }

        /// Watt-hours by local day.
        var energy: [LocalDay: Int] {
            get { days.withLock { $0 } }
            set { days.withLock { $0 = newValue } }
        }
    }
}
