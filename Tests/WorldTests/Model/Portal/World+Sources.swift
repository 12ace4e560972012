import Foundation

/// Vendors and loggers report the plants' true energy, and the portal records it by itself.
extension World {
    /// The days that an owner waits for a day's reading.
    private static let settlingDays = 4.0

    func connect(_ kind: Source.Kind) throws -> Bool {
        guard isLive, let portal else { return false }
        let candidates = devices.filter { device in
            device.plant.reportsEnergy && device.closed == nil
                && !portal.sources.contains { $0.device.plant == device.plant }
        }
        guard let device = pick(candidates) else { return false }
        return try connect(kind, to: device, daysAgo: 6 + below(20))
    }

    /// An owner replaces an inbox, links its counter to another device by mistake, and sends the
    /// backlog. The owner deletes that inbox too before another day settles, since nobody else
    /// could tell whose that day is.
    func moveCounter() throws -> Bool {
        guard let portal, let old = portal.sources.first(where: { $0.kind == .counters }),
            readings(of: old.device).contains(where: { $0.end + 4 * .day > now })
        else { return false }
        let others = devices.filter { device in
            device.plant != old.plant && device.plant.reportsEnergy && device.closed == nil
                && device.owner == old.device.owner
                && !portal.sources.contains { $0.device.plant == device.plant }
        }
        guard let other = pick(others), try delete(old),
            try connect(.counters, to: other, daysAgo: 30, measuring: old.plant),
            let new = portal.sources.last
        else { return false }
        portal.strayLinks.append((old.plant, other))
        return try delete(new)
    }

    func disconnect() throws -> Bool { try pick(portal?.sources ?? []).map(delete) ?? false }

    private func connect(
        _ kind: Source.Kind, to device: Device, daysAgo: Int, measuring plant: Plant? = nil
    ) throws -> Bool {
        guard let portal, let browser = try browser(of: device.owner) else { return false }
        let first = today - Double(daysAgo) * .day
        let form = kind == .vendor ? StandInVendor.form : ["vendor": "inbox:counters"]
        if kind == .vendor { updateSite(of: device.plant) }
        guard let source = try add(kind, for: device, form, in: browser) else { return false }
        source.plant = plant ?? device.plant
        source.dueFrom = firstUnclaimedDay(of: device, from: first - device.plant.offset)
        portal.sources.append(source)
        // A counter appears with its first sample, and its backlog is kept only once it is linked.
        source.nextSample = first - source.plant.offset
        if kind == .counters { try sendSamples(to: source, until: source.nextSample) }
        try runRoutines()
        guard try link(source, from: first, in: browser) else {
            _ = try delete(source)
            return false
        }
        return true
    }

    /// Creates a source that has no links yet.
    func add(_ kind: Source.Kind, for device: Device, _ form: [String: String], in browser: Browser)
        throws -> Source?
    {
        var form = form
        form["name"] = "Source \(seen.logSize)"
        let page = try note("add \(kind)", as: device.owner, browser.post("/my/sources", form))
        // The portal starts a new source by itself, so its effects are awaited before any check.
        try runRoutines()
        guard let path = page.path.firstMatch(of: /^\/my\/sources\/\d+/)?.0 else {
            require(
                suspended.contains(device.owner), .recovery, "a source cannot be added", page.text)
            return nil
        }
        let secret = page.html.secret(after: "drecin_") ?? ""
        return Source(kind, for: device, path: String(path), secret: secret)
    }

    private func link(_ source: Source, from first: Date, in browser: Browser) throws -> Bool {
        let device = source.device
        let sites = try browser.get(source.path + "/link?table=sites").html
        let row = sites.split(whereSeparator: \.isNewline).first { $0.contains(source.plant.name) }
        guard let site = row?.split(separator: ",").first else {
            require(false, .recovery, "a source does not list its site", sites)
            return false
        }
        let values = [
            "do": "all", "zone": device.plant.zone, "scale": "1 Wh", "from": first.dayText,
        ]
        let proposal = try browser.upload(
            ["site,device", "\(site),\(device.id)"], to: source.path + "/link", values)
        note("link \(device.id) from \(first.dayText)", as: device.owner, proposal)
        guard let links = proposal.values(of: "links").first else {
            require(false, .recovery, "a site cannot be linked", proposal.text)
            return false
        }
        try report(to: source)
        let confirmation = ["do": "confirm", "links": links, "unclaimed": "yes"]
        let page = try browser.post(source.path + "/review", confirmation)
        note("confirm", as: device.owner, page)
        try runRoutines()
        return page.path == source.path
    }

    func delete(_ source: Source) throws -> Bool {
        guard let portal, let browser = try browser(of: source.device.owner) else { return false }
        let page = try browser.post(source.path, ["do": "delete", "sure": "yes"])
        note("delete the source of \(source.device.id)", as: source.device.owner, page)
        let isDeleted = page.path == "/my/sources"
        if isDeleted { portal.sources.removeAll { $0 === source } }
        try runRoutines()
        return isDeleted
    }

    /// The first local midnight after the time that belongs to the plant's other devices, or to
    /// one that its counter has fed.
    private func firstUnclaimedDay(of device: Device, from start: Date) -> Date {
        let others = devices.filter { $0 !== device && $0.plant == device.plant }
        let stray = (portal?.strayLinks ?? []).filter { $0.plant == device.plant }.map(\.device)
        let ends =
            others.compactMap(\.closed) + (others + stray).flatMap(readings).map(\.end)
            + [device.certifiedElsewhereUntil] + lastUses(ofMeterIn: device)
        var day = start
        while ends.contains(where: { $0 > day }) { day += .day }
        return day
    }

    /// The times until which other devices had a device's first meter.
    private func lastUses(ofMeterIn device: Device) -> [Date] {
        devices.prefix { $0 !== device }.flatMap { other in
            let ends = other.meters.dropFirst().map(\.from) + [other.closed ?? .distantPast]
            return zip(other.meters, ends).filter { $0.0.meter === device.meters[0].meter }.map(\.1)
        }
    }

    // MARK: The senders

    /// Has a vendor or a logger report all energy up to now.
    func report(to source: Source) throws {
        switch source.kind {
        case .vendor: updateSite(of: source.plant)
        case .counters: try sendSamples(to: source, until: now)
        case .payments: break
        }
    }

    /// Today's value is incomplete, so a day that is recorded too early differs from the truth.
    private func updateSite(of plant: Plant) {
        portal?.vendor.setSite(plant.name) { [now, seed] day in
            let start = day - plant.offset
            guard start < now else { return nil }
            return plant.energy(in: start..<min(start + .day, now), seed: seed)
        }
    }

    private func sendSamples(to source: Source, until end: Date) throws {
        let plant = source.plant
        let installed = plant.midnight(month: 10, day: 1)
        var counter = plant.energy(in: installed..<source.nextSample, seed: seed)
        var lines: [String] = []
        while source.nextSample <= end {
            let seconds = Int(source.nextSample.timeIntervalSince1970)
            lines.append("\(plant.name) total=\(counter) \(seconds)")
            counter += plant.energy(inHourFrom: source.nextSample, seed: seed)
            source.nextSample += 3_600
        }
        guard !lines.isEmpty else { return }
        let body = lines.joined(separator: "\n")
        let response = try call("/write?precision=s", with: source.secret, body: body)
        require(response.status == 204, .unattended, "an inbox refuses samples", response.text)
    }

    // MARK: Checks

    /// Checks that routines only added readings, for linked devices and with their true energy.
    func checkUnattendedReadings(since before: Observation) throws {
        let added = seen.readings.filter { !before.readings.contains($0) }
        for old in before.readings where !seen.readings.contains(old) {
            // A day that was recorded as 0 still lacks its energy, so a source may fill it.
            let isFilled = added.contains { $0.device == old.device && $0.window == old.window }
            require(
                old.wattHours == 0 && isFilled, .unattended, "a source dropped a reading",
                "\(old.stated)")
        }
        let derived = added.filter { device($0.device)?.plant == .kit }
        try checkDerived(derived)
        for reading in added where !derived.contains(reading) {
            let source = portal?.sources.first { $0.device.id == reading.device }
            require(
                reading.wattHours == source?.device.plant.energy(in: reading.window, seed: seed),
                .credit, "a source recorded other energy than its plant generated",
                "\(reading.stated)")
        }
    }

    /// Checks that each source's settled days have had a reading, from any way in.
    func checkSettledDays() {
        for source in portal?.sources ?? [] where source.kind != .payments {
            let device = source.device
            guard canRecord(device) else {
                // Refused days are tried again for about a month.
                while source.dueFrom < now - 30 * .day { source.dueFrom += .day }
                continue
            }
            let recorded = everRecorded.filter { $0.device == device.id }
            while source.dueFrom + (1 + Self.settlingDays) * .day <= now {
                let day = source.dueFrom..<source.dueFrom + .day
                require(
                    recorded.contains { $0.window.overlaps(day) }
                        || device.meter(at: day.lowerBound) !== device.meter(at: day.upperBound),
                    .unattended, "a settled day is not on the ledger", "\(device.id), \(day)")
                source.dueFrom += .day
            }
        }
    }

    /// Whether nobody has a reason to refuse a device's true energy.
    func canRecord(_ device: Device) -> Bool {
        device.closed == nil && !suspended.contains(device.owner)
            && !suspendedDevices.contains(device.id) && device.suspendedPredecessors.isEmpty
    }
}
