import Catalogue
import Foundation
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// A device: what it is, what it generated, and the reads that say so.
struct DevicePage: Sendable {
    /// Months whose days are drawn.
    private static let monthsOfDays = 3
    private static let revisionsShown = 20
    private static let readsShown = 8

    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let id = try asked.device()
        guard let record = try await gateway.device(id) else {
            return Notices.notFound("Device \(id)")
        }
        let months = try await gateway.months(
            of: id, before: nil, limit: MonthlyChart.maximumMonths)
        let first = months.map(\.month).min()
        var issuance = IssuanceRecord(months: [], isComplete: true)
        if let first { issuance = try await gateway.issuance(of: id, from: first) }
        let reads = try await gateway.reads(
            of: id, in: nil, before: nil, limit: DevicePage.readsShown)
        var names = AccountNames(gateway)
        let owner = try await names.link(AccountID(record.value.owner))
        let details = record.value.details
        let monthly =
            MonthlyChart(months, issuance, of: id)?.figure
            ?? "<p>It has not sent any reads yet.</p>\n"
        let revisions = try await gateway.revisions(
            of: id, before: nil, limit: DevicePage.revisionsShown)
        let base = try await gateway.status().base
        let later: HTML = base == nil ? .empty : " held here and earlier ones"
        return Page(
            title: "Device \(id)",
            heading: record.value.status == .active
                ? "\(record.inWords)" : "\(record.inWords) \(HTML.badge(record.value.status))",
            body: """
                <p class="lead">Device \(id.description) of \(owner) has generated \
                \(Words.energy(record.energy.rawValue)), by \
                \(Digits.count(record.readCount, "reading", "readings"))\(later).\
                \(derived(details))\(history(of: record.value))</p>
                \(try await promises(id, &names))\
                <div class="plots">\(HTML.section("Generation by month", monthly))
                \(days(months, reads, of: id))</div>
                <div class="grid"><section class="w7"><h2>About this device</h2>
                \(about(details, owner: owner))
                <details><summary>Hashes, codes and proof</summary>
                \(facts(record))\
                \(HTML.download("/v1/devices/\(id)/revisions", "All its revisions as CSV"))\
                </details></section>
                <section class="w5"><h2>Where it is</h2>
                \(WorldMap.figure([.init(country: details.country, words: "")]))</section></div>
                \(HTML.folded(
                    "Latest readings",
                    Rows.reads(reads)
                        + """
                        <p><a href="/devices/\(id.description)/reads">All its readings</a></p>

                        """
                        + HTML.history(after: base)))
                \(revisions.count > 1 ? changes(revisions) : .empty)
                """,
            json: "/v1/devices/\(id)", path: "/devices/\(id)", commands: ["drec show \(id)"])
    }

    /// The latest months day by day; nothing where readings came by the month.
    private func days(
        _ months: [DeviceMonthRecord], _ reads: [ReadRecord], of id: DeviceID
    ) -> HTML {
        let newest = months.sorted { $0.month > $1.month }.prefix(DevicePage.monthsOfDays)
        // Days are drawn side by side, so the chart ends at a month without readings.
        let latest = newest.enumerated().prefix { index, one in
            one.month.ordinal + UInt32(index) == newest.first?.month.ordinal
        }.map(\.element)
        let isTold = reads.contains {
            $0.window.end.rawValue - $0.window.start.rawValue <= Timestamp.secondsPerDay
        }
        guard isTold, let chart = GenerationChart(latest, of: id) else { return .empty }
        return HTML.section("Generation by day", chart.figure)
    }

    private func changes(_ revisions: [DeviceRecord]) -> HTML {
        HTML.folded(
            "Changed \(count: UInt64(revisions.count - 1), "time", "times")",
            revisionTable(revisions))
    }

    private func promises(_ id: DeviceID, _ names: inout AccountNames) async throws -> HTML {
        var lines = HTML.empty
        for promise in try await gateway.promises(of: id) {
            lines += """
                <p>What it generates \(Words.during(from: promise.start, to: promise.end)) is \
                \(HTML.link("/reservations/\(promise.reservation.rawValue)", "reserved")) for \
                \(try await names.link(promise.buyer)).</p>

                """
        }
        return lines
    }

    private func derived(_ details: ProtoDeviceDetails) -> HTML {
        details.source == .paymentEvent
            ? " It is not metered: its energy is derived from payments, half of what is expected."
            : .empty
    }

    /// The sale that began or ended the device, and the time from which it counts.
    private func history(of device: ProtoDeviceValue) -> HTML {
        var text = HTML.empty
        if device.predecessor > 0 {
            text += " Before its sale the plant was \(HTML.link(DeviceID(device.predecessor)))."
        }
        if device.countsFrom > 0 {
            text += " Its energy counts from \(HTML.date(Timestamp(device.countsFrom)))."
        }
        if device.successor > 0 {
            text +=
                " The plant was sold, and continues as \(HTML.link(DeviceID(device.successor)))."
        } else if device.buyer > 0 {
            let buyer = AccountID(device.buyer)
            text += " The plant was sold to \(HTML.link(buyer, named: "\(buyer)"))."
        }
        return text
    }

    private func about(_ details: ProtoDeviceDetails, owner: HTML) -> HTML {
        HTML.facts([
            ("Owner", owner), ("Its energy is used by", HTML(details.offTaker.label)),
            ("Grid", HTML(details.grid.label)),
            ("Since", HTML.date(Timestamp(details.commissioned))),
            ("Its readings come from", HTML(details.source.label)),
            ("Position, rounded", HTML(position(details.latitudeE2, details.longitudeE2))),
        ])
    }

    private func facts(_ record: DeviceRecord) -> HTML {
        let value = record.value
        let details = value.details
        let fuel = details.fuelCode == 100 ? "Solar (ES100)" : "ES\(details.fuelCode)"
        let did = DeviceDID(record.id, network: gateway.network.hash)
        return HTML.facts([
            (
                "Proof",
                HTML.proof(of: record.id.description, at: "/v1/devices/\(record.id)/proof")
            ),
            ("DID", HTML.code(did.description)),
            ("Fuel and technology", HTML("\(fuel), TC\(details.typeCode)")),
            ("Registered", HTML.time(seconds: value.registered)),
            ("Unchanged since", HTML.time(record.effective)),
            ("Meter signs its readings", details.meterKey.isEmpty ? "No" : "Yes"),
            ("Submitted with", HTML(value.channel.label)),
            ("Ledger entry", HTML.link(entry: LogIndex(value.entry))),
            ("Hash of the owner’s id for it", HTML.hex(value.externalIDHash)),
        ])
    }

    private func position(_ latitude: Int32, _ longitude: Int32) -> String {
        let north = "\(degrees(latitude))° \(latitude >= 0 ? "N" : "S")"
        let east = "\(degrees(longitude))° \(longitude >= 0 ? "E" : "W")"
        return "\(north), \(east)"
    }

    private func degrees(_ hundredths: Int32) -> String {
        let (whole, rest) = hundredths.magnitude.quotientAndRemainder(dividingBy: 100)
        return "\(whole).\(rest < 10 ? "0" : "")\(rest)"
    }

    private func revisionTable(_ revisions: [DeviceRecord]) -> HTML {
        HTML.table(
            "Revisions, newest first",
            [
                .text("In force from"), .text("Status"), .text("Kind"), .number("Capacity"),
                .text("Grid"), .text("Used by"), .text("Entry"),
            ],
            revisions.map { revision in
                let details = revision.value.details
                return [
                    HTML.time(revision.effective), HTML.badge(revision.value.status),
                    HTML(details.kind.label), HTML(Words.power(details.capacityWatts)),
                    HTML(details.grid.label), HTML(details.offTaker.label),
                    HTML.link(entry: LogIndex(revision.value.entry)),
                ]
            })
    }
}
