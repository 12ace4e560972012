import Foundation

/// Plants are closed and sold, and their meters move.
extension World {
    private var open: [Device] { devices.filter { $0.closed == nil } }

    /// One of the next times at which a device's meter is read.
    private func soon(_ device: Device) -> Date? {
        let last = max(
            readings(of: device).last?.end ?? .distantPast, device.meters.last?.from ?? .distantPast
        )
        return pick(pastReadingTimes(of: device).dropFirst().filter { $0 >= last }.prefix(2))
    }

    private func newMeter(for device: Device, from time: Date) -> Meter {
        meters.append(Meter("SN-NEW-\(meters.count)", at: device.plant, from: time))
        return meters[meters.count - 1]
    }

    /// Moves a device's meter to the barn, if the device still describes where that meter is.
    private func install(_ meter: Meter, on device: Device, at time: Date) {
        let old = device.meter(at: .distantFuture)
        if old.postings.last.map({ $0.from < time }) == true { old.postings.append((.barn, time)) }
        device.meters.append((meter, time))
    }

    func close() throws -> Bool {
        guard let device = pick(open.filter { !readings(of: $0).isEmpty }) else { return false }
        let time = oneIn(3) ? nil : soon(device)
        let effective = time.map { "--effective \($0.ISO8601Format())" } ?? ""
        return try run("device close \(device.id) \(effective)", as: device.owner) {
            device.closed = time ?? now
        }
    }

    func sell() throws -> Bool {
        guard let device = pick(open.filter { !readings(of: $0).isEmpty }) else {
            return false
        }
        let buyer = device.owner == Cast.owner ? Cast.newOwner : Cast.owner
        let time = oneIn(4) ? nil : soon(device)
        let effective = time.map { "--effective \($0.ISO8601Format())" } ?? ""
        return try run(
            "device sell \(device.id) --to \(buyer) \(effective) --yes", as: device.owner
        ) {
            device.closed = time ?? now
            device.buyer = buyer
        }
    }

    func takeOver() throws -> Bool {
        guard let sold = pick(devices.filter { $0.buyer != nil }), let buyer = sold.buyer else {
            return false
        }
        let successor = try nextDevice(buyer, sold.plant, sold.meter(at: .distantFuture))
        let isAccepted = try run(
            "device take-over \(sold.id) --external-id \(successor.name) --accept-doubts", as: buyer
        ) {
            sold.buyer = nil
            devices.append(successor)
        }
        guard isAccepted else { return false }
        if sold.isAttested, let from = sold.closed {
            let open = "pool open --programme 3 --region US-NJ --facility NJ-4711"
            if try run(open + " --successor \(successor.id)", as: buyer) {
                let projects: [Project] = try list("/v1/projects?kind=attested&owner=\(buyer)")
                let project = projects.map(\.id).max() ?? ""
                let line = "pool assign \(project) --devices \(successor.id)"
                try run(line + " --from \(from.ISO8601Format())", as: buyer) {
                    successor.isAttested = true
                }
            }
        }
        try submitHistory(of: successor)
        return true
    }

    /// Registers a meter again, which mostly another device has given up.
    func register() throws -> Bool {
        let inUse = open.map { $0.meter(at: .distantFuture) }
        let free = meters.filter { meter in
            !inUse.contains { $0 === meter }
                && devices.contains { $0.meters.contains { $0.meter === meter } }
        }
        guard let meter = pick(free.isEmpty && oneIn(8) ? inUse : free) else { return false }
        let device = try nextDevice(oneIn(3) ? Cast.owner : Cast.newOwner, meter.plant, meter)
        guard try run(device.registration, as: device.owner, effect: { devices.append(device) })
        else { return false }
        try submitHistory(of: device)
        return true
    }

    /// Registers a plant whose first year has certificates of another scheme, paid in advance.
    func registerDeemed() throws -> Bool {
        guard !devices.contains(where: { $0.plant == .barn }) else { return false }
        let meter = Meter("SN-DEEMED", at: .barn, from: Plant.barn.midnight(month: 10, day: 1))
        let device = try nextDevice(Cast.newOwner, .barn, meter)
        device.certifiedElsewhereUntil = Plant.barn.midnight(month: 13, day: 1).startOfDay
        let line =
            "\(device.registration) --deemed-through \(Plant.year) --deemed-certificates STC-1"
        return try run(line, as: device.owner) { devices.append(device) }
    }

    /// The new owner of a meter submits a part of its memory that somebody has claimed already.
    private func submitHistory(of device: Device) throws {
        let meter = device.meters[0].meter
        let claimed = seen.readings.filter { self.device($0.device)?.meter(at: $0.start) === meter }
        guard let window = pick(claimed)?.stated.window else { return }
        let row = Row(device: device.id, window: window, wattHours: truth(device, window))
        try deliver(Sheet(device: device, rows: [row]), "", .once)
    }

    func nextDevice(_ owner: String, _ plant: Plant, _ meter: Meter) throws -> Device {
        struct Totals: Decodable { let devices: Int }
        let number = (try get("/v1/totals") as Totals).devices + 1
        let next = Device(
            "D\(number)", name: "\(plant.name)-\(number)", owner: owner, plant: plant, meter: meter)
        // A plant is suspended by its latest device; an older one has a lawful successor.
        let latest = devices.last { $0.plant == plant && $0.meter(at: .distantFuture) === meter }
        next.suspendedPredecessors = suspendedDevices.filter { $0 == latest?.id }
        return next
    }

    func handOver() throws -> Bool {
        guard let device = pick(open.filter { !$0.isAttested && !readings(of: $0).isEmpty }) else {
            return false
        }
        let time = now
        let meter = newMeter(for: device, from: time)
        return try run(
            "device replace-meter \(device.id) --meter \(meter.serial)", as: device.owner
        ) {
            install(meter, on: device, at: time)
        }
    }

    func replaceMeter() throws -> Bool {
        guard let device = pick(open.filter { $0.isAttested && !readings(of: $0).isEmpty }),
            let time = soon(device), let witness = Cast.operators.last
        else { return false }
        let meter = newMeter(for: device, from: time)
        meter.reported[time] = 0
        let line = "device replace-meter \(device.id) --meter \(meter.serial) --first-wh 0"
        return try run(
            line + " --at \(time.ISO8601Format()) --cosign @\(witness).key", as: device.owner
        ) {
            install(meter, on: device, at: time)
        }
    }
}

extension Device {
    var registration: String {
        """
        device register --external-id \(name) --capacity-kw \(plant.kilowatts) \
        --country \(plant.country) --latitude \(plant.latitude) --longitude \(plant.longitude) \
        --commissioned 2020-01-01 --off-taker School --grid-connection captive \
        --device-type Rooftop --accept-doubts --meter \(meters[0].meter.serial)
        """
    }
}
