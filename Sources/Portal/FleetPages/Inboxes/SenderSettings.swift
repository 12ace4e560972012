import Foundation
import Localization
import Markup
import PortalImports

/// The settings to paste into the programs that send to an inbox.
struct SenderSettings {
    private struct Program {
        let name: String
        var advice: HTML = .empty
        let texts: [String]

        var html: HTML {
            let lead: HTML = advice.isEmpty ? .empty : .paragraph(advice)
            let blocks: [HTML] = texts.map { SenderSettings.block($0) }
            return .folded(HTML(user: name), lead + blocks.joined(by: .empty))
        }
    }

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
        let all: [Program] = [homeAssistant, telegraf, curl, grott, sunGather, venus]
        return .paragraph(
            tr(
                """
                If loggers use the same series names, give each its own database or bucket \
                instead of “drec”.
                """
            ))
            + all.map(\.html).joined(by: .empty)
    }

    private static func block(_ text: String) -> HTML {
        let lines: [HTML] = text.split(separator: "\n").map { HTML(String($0)) }
        return "<pre><code>\(lines.joined(by: "\n"))</code></pre>"
    }

    private var scheme: String { address.hasPrefix("https:") ? "https" : "http" }
    private var host: String { URLComponents(string: address)?.host ?? "" }
    private var port: Int { URLComponents(string: address)?.port ?? (scheme == "https" ? 443 : 80) }

    private var homeAssistant: Program {
        let advice: HTML = tr(
            """
            Put the filter into configuration.yaml and restart. Then add the integration InfluxDB, \
            version 1, with these values. Home Assistant writes to only one InfluxDB, so this \
            replaces a database that you already use.
            """)
        let filter: String = """
            influxdb:
              include:
                entities: [sensor.YOUR_LIFETIME_PV_ENERGY]
            """
        let dialog: String = """
            URL: \(scheme)://\(host):\(port)
            Verify SSL certificate: \(scheme == "https" ? "on" : "off")
            Database: drec
            Username: drec
            Password: \(secret)
            """
        return Program(name: "Home Assistant", advice: advice, texts: [filter, dialog])
    }

    private var telegraf: Program {
        let text: String = """
            [[outputs.influxdb_v2]]
              urls = ["\(address)"]
              token = "\(secret)"
              organization = "drec"
              bucket = "drec"
            """
        return Program(name: "Telegraf", texts: [text])
    }

    private var curl: Program {
        let text: String = """
            curl -H 'Authorization: Token \(secret)' -d 'solar,site=roof total=1234.5' \
            \(address)/write
            """
        return Program(name: "curl", texts: [text])
    }

    private var grott: Program {
        let advice: HTML = tr(
            """
            Enter the time zone of the inverter’s clock, such as Africa/Nairobi. Have Grott \
            restarted automatically: it exits after any failed write, which also interrupts \
            Growatt’s own monitoring.
            """)
        let text: String = """
            # epvtotal: 0.1 kWh
            [Generic]
            timezone = YOUR_TIME_ZONE
            [influx]
            influx = True
            influx2 = True
            ip = \(scheme)://\(host)
            port = \(port)
            token = \(secret)
            org = drec
            bucket = drec
            """
        return Program(name: "Grott (Growatt)", advice: advice, texts: [text])
    }

    private var sunGather: Program {
        let advice: HTML = tr(
            """
            This register is for hybrid inverters (SH). String inverters (SG), which take no \
            battery, need total_power_yields instead.
            """)
        let text: String = """
            exports:
              - name: influxdb
                enabled: True
                url: "\(address)"
                token: "\(secret)"
                org: drec
                bucket: drec
                measurements:
                  - point: energy
                    register: total_pv_generation  # 1 kWh
            """
        return Program(name: "SunGather (Sungrow)", advice: advice, texts: [text])
    }

    private var venus: Program {
        let text: String = """
            Version: 1
            Protocol: \(scheme)
            Host: \(host)
            Port: \(port)
            Database: drec
            Username: drec
            Password: \(secret)
            """
        return Program(name: "Venus Influx Loader (Victron)", texts: [text])
    }
}
