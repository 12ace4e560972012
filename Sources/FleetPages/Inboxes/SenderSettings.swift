import Foundation
import Localization
import Markup
import Recording

/// The settings to paste into the programs that send to an inbox.
struct SenderSettings {
    let kind: Inbox.Kind
    /// The portal's URL.
    let address: String
    let secret: String

    var card: HTML {
        .card(
            tr("Set up a sender"),
            note: tr("The secret is shown only now. It can only send data to this inbox."),
            .paragraph(.code(secret)) + programs)
    }

    var programs: HTML {
        guard kind == .counters else {
            return .paragraph(tr("Enter these in MicroPowerManager’s Prospect plugin."))
                + Self.block(
                    "Base URL: \(address)\(Inbox.prospectPath)\nAPI tokens: \(secret)")
        }
        return .paragraph(
            tr(
                """
                If loggers use the same series names, give each its own database or bucket \
                instead of “drec”.
                """
            ))
            + (services + inverterLoggers).map { .folded(HTML(user: $0.name), Self.block($0.text)) }
            .joined(by: .empty)
    }

    private static func block(_ text: String) -> HTML {
        let lines: [HTML] = text.split(separator: "\n").map { HTML(String($0)) }
        return "<pre><code>\(lines.joined(by: "\n"))</code></pre>"
    }

    private var scheme: String { address.hasPrefix("https:") ? "https" : "http" }
    private var host: String { URLComponents(string: address)?.host ?? "" }
    private var port: Int { URLComponents(string: address)?.port ?? (scheme == "https" ? 443 : 80) }

    private var services: [(name: String, text: String)] {
        let homeAssistant: String = """
            influxdb:
              host: \(host)
              port: \(port)
              ssl: \(scheme == "https")
              database: drec
              username: drec
              password: \(secret)
              include:
                entities: [sensor.YOUR_LIFETIME_ENERGY]
            """
        let telegraf: String = """
            [[outputs.influxdb_v2]]
              urls = ["\(address)"]
              token = "\(secret)"
              organization = "drec"
              bucket = "drec"
            """
        let curl: String =
            """
            curl -H 'Authorization: Token \(secret)' -d 'solar,site=roof total=1234.5' \
            \(address)/write
            """
        return [("Home Assistant", homeAssistant), ("Telegraf", telegraf), ("curl", curl)]
    }

    private var inverterLoggers: [(name: String, text: String)] {
        let grott: String = """
            # pvenergytotal: 0.1 kWh
            [influx]
            influx = True
            influx2 = True
            ip = \(scheme)://\(host)
            port = \(port)
            token = \(secret)
            org = drec
            bucket = drec
            """
        let sunGather: String = """
            exports:
              - name: influxdb
                enabled: True
                url: "\(address)"
                token: "\(secret)"
                org: drec
                bucket: drec
                measurements:
                  - point: energy
                    register: total_power_yields  # 1 kWh
            """
        let venus: String = """
            Version: 1
            Protocol: \(scheme)
            Host: \(host)
            Port: \(port)
            Database: drec
            Username: drec
            Password: \(secret)
            """
        return [
            ("Grott (Growatt)", grott), ("SunGather (Sungrow)", sunGather),
            ("Venus Influx Loader (Victron)", venus),
        ]
    }
}
