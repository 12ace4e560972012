import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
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
        let title = Phrase("Device {id}", ["id": id.description])
        guard let record = try await gateway.device(id) else {
            return Notices.notFound(title)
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
            ?? HTML.paragraph(tr("It has not sent any readings yet."))
        let revisions = try await gateway.revisions(
            of: id, before: nil, limit: DevicePage.revisionsShown)
        let base = try await gateway.status().base
        let lead = HTML.lead(
            generation(of: record, owner: owner, isComplete: base == nil), derived(details),
            try await history(of: record.value, &names))
        let readings =
            Rows.reads(reads) + .paragraph(.link("/devices/\(id)/reads", tr("All its readings")))
        return Page(
            title: title,
            heading: record.value.status == .active
                ? "\(record.inWords)" : "\(record.inWords) \(HTML.badge(record.value.status))",
            body: """
                \(try await oversight(of: record, &names))\(lead)\(try await promises(id, &names))\
                <div class="plots">\(HTML.section(tr("Generation by month"), monthly))
                \(days(months, reads, of: id))</div>
                <div class="grid"><section class="w7"><h2>\(tr("About this device"))</h2>
                \(about(details, owner: owner))\(unreviewed(record, revisions))
                <details><summary>\(tr("Hashes, codes and proof"))</summary>
                \(facts(record))\
                \(HTML.download("/v1/devices/\(id)/revisions", tr("All its revisions as CSV")))\
                </details></section>
                <section class="w5"><h2>\(tr("Where it is"))</h2>
                \(WorldMap.figure([.init(country: details.country, words: "")]))</section></div>
                \(HTML.folded(tr("Latest readings"), readings + HTML.history(after: base)))
                \(revisions.count > 1 ? changes(revisions) : .empty)
                """,
            json: "/v1/devices/\(id)", path: "/devices/\(id)", commands: ["drec show \(id)"])
    }

    /// Its suspension and its owner's, its project, and its review.
    private func oversight(of record: DeviceRecord, _ names: inout AccountNames) async throws
        -> HTML
    {
        let project: HTML? = try await gateway.market?.pages(of: [record])[record.id].map {
            .paragraph(
                tr(
                    "Part of <a>{name}</a>.", ["name": HTML(user: $0.presentation.name)],
                    link: $0.path))
        }
        let waiting: WaitingEnergy? = WaitingEnergy(
            record.oversight.waitingWattHours,
            coverage: record.oversight.coverage.map { (Timestamp($0.firstDay), $0.watts) },
            isPaused: record.oversight.pausedBy > 0)
        let parts: [HTML] = [
            try await badNews(about: record, &names),
            try await names.suspension(of: record),
            try await names.suspension(of: gateway.account(AccountID(record.value.owner))),
            project ?? .empty,
            record.oversight.pausedBy > 0
                ? .empty : try await names.review(record.oversight.review),
            waiting.map { .paragraph(HTML($0.sentence)) } ?? .empty,
        ]
        return "\(parts)"
    }

    /// With those of its predecessor, so that a sale hides nothing.
    private func badNews(about record: DeviceRecord, _ names: inout AccountNames) async throws
        -> HTML
    {
        let news: BadNews = .init(gateway: gateway)
        var devices: [DeviceRecord] = [record]
        if record.value.predecessor > 0,
            let earlier = try await gateway.device(DeviceID(record.value.predecessor))
        {
            devices.append(earlier)
        }
        var html: HTML = .empty
        for device in devices {
            html += try await news.recalls(of: device.value.owner, naming: device.id, &names)
        }
        html += try await news.findings(about: devices.map(\.id), &names)
        guard record.oversight.pausedBy > 0 else { return html }
        return html
            + .paragraph(tr("The recall pauses this device, so it gets no new certificates."))
    }

    private func generation(of record: DeviceRecord, owner: HTML, isComplete: Bool) -> HTML {
        let (id, energy) = (record.id.description, Words.energy(record.energy.rawValue))
        return isComplete
            ? tr(
                "Device {id} of {owner} has generated {energy}, by {count} reading.",
                plural: "Device {id} of {owner} has generated {energy}, by {count} readings.",
                count: record.readCount, ["id": id, "owner": owner, "energy": energy])
            : tr(
                """
                Device {id} of {owner} has generated {energy}, by {count} reading held here and \
                earlier ones.
                """,
                plural:
                    """
                    Device {id} of {owner} has generated {energy}, by {count} readings held here \
                    and earlier ones.
                    """,
                count: record.readCount, ["id": id, "owner": owner, "energy": energy])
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
        return HTML.section(tr("Generation by day"), chart.figure)
    }

    private func changes(_ revisions: [DeviceRecord]) -> HTML {
        HTML.folded(
            revisions.count < DevicePage.revisionsShown
                ? tr(
                    "Changed {count} time", plural: "Changed {count} times",
                    count: revisions.count - 1)
                : tr("The latest {shown} revisions", ["shown": revisions.count]),
            revisionTable(revisions))
    }

    private func promises(_ id: DeviceID, _ names: inout AccountNames) async throws -> HTML {
        var lines = HTML.empty
        for promise in try await gateway.promises(of: id) {
            lines += .paragraph(
                tr(
                    "What it generates {during} is <a>reserved</a> for {buyer}.",
                    [
                        "during": Words.during(from: promise.start, to: promise.end),
                        "buyer": try await names.link(promise.buyer),
                    ], link: "/reservations/\(promise.reservation.rawValue)"))
        }
        return lines
    }

    private func derived(_ details: ProtoDeviceDetails) -> HTML {
        details.source == .paymentEvent
            ? tr(
                "It is not metered: its energy is derived from payments, half of what is expected.")
            : .empty
    }

    /// The sale that began or ended the device, and the time from which it counts.
    private func history(of device: ProtoDeviceValue, _ names: inout AccountNames) async throws
        -> HTML
    {
        var sentences: [HTML] = []
        if device.predecessor > 0 {
            sentences.append(
                tr(
                    "Before its sale the device was {id}.",
                    ["id": HTML.link(DeviceID(device.predecessor))]))
        }
        if device.countsFrom > 0 {
            sentences.append(
                tr(
                    "Its energy counts from {day}.",
                    ["day": HTML.date(Timestamp(device.countsFrom))]))
        }
        if device.successor > 0 {
            sentences.append(
                tr(
                    "The device was sold, and continues as {id}.",
                    ["id": HTML.link(DeviceID(device.successor))]))
        } else if device.buyer > 0 {
            let buyer = try await names.link(AccountID(device.buyer))
            sentences.append(tr("The device was sold to {buyer}.", ["buyer": buyer]))
        }
        return .sentences(sentences)
    }

    /// Names the details that were blank when the device was approved.
    private func unreviewed(_ record: DeviceRecord, _ revisions: [DeviceRecord]) -> HTML {
        guard let review = record.oversight.review,
            let seen = revisions.first(where: { $0.value.entry < review.entry })?.value.details
        else { return .empty }
        let now: ProtoDeviceDetails = record.value.details
        let details: [(name: HTML, isNew: Bool)] = [
            (tr("Device type"), now.kind != seen.kind),
            (tr("Off-taker"), now.offTaker != seen.offTaker), (tr("Grid"), now.grid != seen.grid),
            (tr("Panels’ peak power"), now.panelWatts != seen.panelWatts),
            (tr("Its readings come from"), now.source != seen.source),
        ]
        let names: [HTML] = details.filter(\.isNew).map(\.name)
        return names.isEmpty
            ? .empty
            : .note(
                tr("Stated later, and not reviewed: {names}.", ["names": HTML.enumeration(names)]))
    }

    private func about(_ details: ProtoDeviceDetails, owner: HTML) -> HTML {
        HTML.facts([
            (tr("Owner"), owner), (tr("Off-taker"), HTML(details.offTaker.label)),
            (tr("Grid"), HTML(details.grid.label)),
            (
                tr("Panels’ peak power"),
                HTML(ProtoDeviceDetails.phrase(panelWatts: details.panelWatts))
            ),
            (tr("Commissioning date"), HTML.date(Timestamp(details.commissioned))),
            (tr("Its readings come from"), HTML(details.source.label)),
            (tr("Position, rounded"), position(details.latitudeE2, details.longitudeE2)),
        ])
    }

    private func facts(_ record: DeviceRecord) -> HTML {
        let value = record.value
        let details = value.details
        let fuel = details.fuelCode == 100 ? tr("Solar (ES100)") : "ES\(details.fuelCode)"
        let isChecked = record.oversight.coverage?.meterChecked ?? 0 > 0
        let signs = isChecked ? tr("Yes") : tr("Meter key not checked")
        let did = DeviceDID(record.id, network: gateway.network.hash)
        return HTML.facts([
            (
                tr("Proof"),
                HTML.proof(of: record.id.description, at: "/v1/devices/\(record.id)/proof")
            ),
            ("DID", HTML.code(did.description)),
            (tr("Fuel and technology"), "\(fuel), TC\(details.typeCode)"),
            (tr("Registered"), HTML.time(seconds: value.registered)),
            (tr("Unchanged since"), HTML.time(record.effective)),
            (tr("Meter signs its readings"), details.meterKey.isEmpty ? tr("No") : signs),
            (tr("Submitted with"), HTML(value.channel.label)),
            (tr("Ledger entry"), HTML.link(entry: LogIndex(value.entry))),
            (tr("Hash of the owner’s id for it"), HTML.hex(value.externalIDHash)),
        ])
    }

    private func position(_ latitude: Int32, _ longitude: Int32) -> HTML {
        let (y, x) = (degrees(latitude), degrees(longitude))
        let north =
            latitude >= 0 ? tr("{degrees}° N", ["degrees": y]) : tr("{degrees}° S", ["degrees": y])
        let east =
            longitude >= 0 ? tr("{degrees}° E", ["degrees": x]) : tr("{degrees}° W", ["degrees": x])
        return "\(north), \(east)"
    }

    private func degrees(_ hundredths: Int32) -> String {
        let (whole, rest) = hundredths.magnitude.quotientAndRemainder(dividingBy: 100)
        return Digits.grouped(decimal: "\(whole).\(rest < 10 ? "0" : "")\(rest)")
    }

    private func revisionTable(_ revisions: [DeviceRecord]) -> HTML {
        HTML.table(
            tr("Revisions, newest first"),
            [
                .text(tr("In force from")), .text(tr("Status")), .text(tr("Kind")),
                .number(tr("Capacity")),
                .text(tr("Grid")), .text(tr("Off-taker")), .text(tr("Entry")),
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
