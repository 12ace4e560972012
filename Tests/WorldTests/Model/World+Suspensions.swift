import Foundation

/// The initiative suspends single plants, whose owners try to continue.
extension World {
    func suspendDevice() throws -> Bool {
        let candidates = devices.filter {
            !suspendedDevices.contains($0.id) && !readings(of: $0).isEmpty
        }
        guard let device = pick(candidates) else { return false }
        let account = oneIn(10) ? Cast.buyer : Cast.initiative
        return try run("device suspend \(device.id) --reason false-data", as: account) {
            require(account == Cast.initiative, .sanctions, "a stranger suspended a plant")
            suspendedDevices.append(device.id)
        }
    }

    func reinstateDevice() throws -> Bool {
        guard let device = pick(suspendedDevices).flatMap(device) else { return false }
        return try reinstate(device.id, as: oneIn(8) ? device.owner : Cast.initiative)
    }

    @discardableResult
    func reinstate(_ id: String, as account: String = Cast.initiative) throws -> Bool {
        let isAccepted = try run("device reinstate \(id)", as: account) {
            require(account == Cast.initiative, .sanctions, "an owner reinstated its own plant")
            suspendedDevices.removeAll { $0 == id }
            for device in devices { device.suspendedPredecessors.removeAll { $0 == id } }
        }
        require(isAccepted || account != Cast.initiative, .recovery, "a plant stays suspended", id)
        return isAccepted
    }

    /// The D-RECs with any energy of a plant whose readings or owner are under suspicion.
    func suspectEnergy(in state: Observation) -> [Span] {
        func energy(of suspects: [Device]) -> [Span] {
            state.places(of: suspects.map(\.id)).map(\.touched).merged
        }
        // A recall settles a plant's false readings, but not who its owner is.
        let ofPlants = energy(of: devices.filter { suspendedDevices.contains($0.id) })
            .subtracting(state.noted("madeGood"))
        let ofImpostors = energy(of: devices.filter { impostors.contains($0.owner) })
        let accused =
            state.recalls.filter { $0.status == "open" }.flatMap(\.ranges)
            + state.noted("recallProposed")
        return (ofPlants + ofImpostors + accused + state.noted("reviewerBanned")).merged
    }

    /// A sale is delivered whole, so a buyer who is owed its recalled part gets the rest, too.
    private func isSoldWithRecalled(_ part: Span, to buyer: String, in state: Observation) -> Bool {
        sales.contains { sale in
            sale.buyer == buyer && sale.stage == .delivered
                && sale.ranges.contains(where: part.overlaps)
                && state.recalled.contains { sale.ranges.contains(where: $0.overlaps) }
        }
    }

    /// Suspect energy is never called sound. It stays with its holder, who can only take it off the
    /// market or give it up.
    private func checkSuspectEnergy(since before: Observation) {
        let sound = seen.verdicts.filter { $0.standing == $0.use }.map(\.range)
        require(
            !suspectEnergy(in: seen).contains { sound.contains(where: $0.overlaps) }, .sanctions,
            "energy of a suspended plant is shown as sound")
        let suspect = suspectEnergy(in: before)
        // Recalled D-RECs have their own check: a buyer who has paid for them must get them.
        let doubted = suspect.subtracting(before.recalled)
        for lot in seen.lots where lot.status != "retired" && !before.lots.contains(lot) {
            for old in before.lots where old.range.overlaps(lot.range) {
                let shared = Span(lot.range.series, old.range.units.clamped(to: lot.range.units))
                guard doubted.contains(where: shared.overlaps) else { continue }
                if old.status == "listed", isSoldWithRecalled(shared, to: lot.owner, in: before) {
                    continue
                }
                let isTakenBack = old.status == "listed" || lot.status == "active"
                require(
                    old.owner == lot.owner && (old.status == lot.status || isTakenBack), .sanctions,
                    "energy of a suspended plant was sold, requested or redeemed", "\(shared)")
            }
        }
        for run in seen.certificates where run.issued != nil {
            let wasRequested = before.certificates.contains {
                $0.issued == nil && $0.range.overlaps(run.range)
            }
            require(
                !wasRequested || !suspect.contains(where: run.range.overlaps), .sanctions,
                "energy of a suspended plant got a registry's number", "\(run.range)")
        }
    }

    func checkSuspensions(since before: Observation) {
        checkSuspectEnergy(since: before)
        for reading in seen.readings where suspendedDevices.contains(reading.device) {
            require(
                reading.wattHours == 0 || before.readings.contains(reading), .sanctions,
                "a suspended plant gained a reading",
                "\(reading.stated)")
            // Another plant may finish a D-REC with energy that was issued before the suspension.
            let series = Set(seen.places.filter { $0.reading == reading.id }.map(\.series))
            let gain = seen.backing[reading.id, default: 0] - before.backing[reading.id, default: 0]
            require(
                gain <= max(series.count, 1) * 999, .sanctions,
                "a suspended plant gained certified energy", "\(reading.stated): \(gain) Wh")
        }
        let successors = devices.filter { !$0.suspendedPredecessors.isEmpty }.map(\.id)
        require(
            seen.places(of: successors).isEmpty, .sanctions,
            "a suspended plant gained certified energy as a new device", "\(successors)")
        let idle = devices.filter { suspended.contains($0.owner) }.map(\.id)
        for (note, ids) in [("deviceSuspended", suspendedDevices), ("producerSuspended", idle)] {
            let decided = seen.frozen + seen.noted("madeGood")
            let real = seen.places(of: ids).map(\.touched).merged.subtracting(decided)
            // Frozen D-RECs do not show their readings.
            let shown = seen.noted(note).subtracting(decided)
            require(
                shown == real, .truth, "a suspension is shown on other D-RECs than it concerns",
                "\(note): \(shown), not \(real)")
        }
    }
}
