package import Primitives
package import Wire

extension ProtoProjectValue {
    /// Whether devices can be tied or assigned to it.
    package var isFacility: Bool { programme > 0 && kind != .reservation }
}

extension ProtoBaselineValue {
    /// The ordinary pool of the facility that has the device from its latest tie on.
    package var facility: PoolID? {
        guard let tie = ties.last, tie.project > 0 else { return nil }
        return PoolID(tie.project)
    }
}

/// Ordinary pools that a registry knows as facilities (L75). A tie is part of the leaf that every
/// reading loads anyway, so it costs no look-up.
extension BlockExecution {
    private static let tiesPerDevice: Int = 32

    /// Replaces the ties from a time on.
    ///
    /// - Parameter pool: 0 for none.
    /// - Returns: whether that changed anything.
    @discardableResult
    mutating func tie(_ device: DeviceID, to pool: UInt64, from: UInt64) throws -> Bool {
        var baseline: ProtoBaselineValue = try state.baseline(of: device)
        var ties: [ProtoFacilityTie] = baseline.ties.filter { $0.from < from }
        if ties.last?.project ?? 0 != pool {
            var tie: ProtoFacilityTie = .init()
            tie.from = from
            tie.project = pool
            ties.append(tie)
        }
        guard ties != baseline.ties else { return false }
        guard (1...Timestamp.maximum.rawValue).contains(from) else {
            throw Refusal(.effectiveDateInvalid, "from")
        }
        guard ties.count <= Self.tiesPerDevice else {
            throw Refusal(
                .countInvalid, "from", "It has changed facility too often: give an earlier day.",
                limit: UInt64(Self.tiesPerDevice))
        }
        baseline.ties = ties
        setUnlessEmpty(baseline, for: .baseline(device))
        return true
    }

    func facility(of window: ReadWindow, _ ties: [ProtoFacilityTie]) throws -> PoolID? {
        guard !ties.isEmpty else { return nil }
        let tie: ProtoFacilityTie? = try ties.last {
            try $0.from.isMultiple(of: Timestamp.secondsPerDay)
                ? isFromFirstDay(window, $0.from) : $0.from <= window.start.rawValue
        }
        guard let tie, tie.project > 0 else { return nil }
        return PoolID(tie.project)
    }

    /// A reservation's pool for the energy of one facility. It is created by its first energy.
    mutating func reservedPool(
        like value: ProtoProjectValue, of facility: PoolID, _ book: inout EnergyBook
    ) throws -> PoolID {
        let entry: LogIndex = .init(value.reservation - 1)
        let key: StateKey = .init(.reservedFacility, entry.rawValue, facility.rawValue)
        if let known = try state.message(ProtoReferenceValue.self, for: key) {
            return PoolID(known.number)
        }
        guard var copy = try state.message(ProtoProjectValue.self, for: .project(facility)) else {
            throw CorruptStateError(key: .project(facility))
        }
        let pool: PoolID = try createProject(
            of: AccountID(value.owner), in: value.country, kind: .reservation, for: entry,
            grade: .reviewed)
        copy.owner = value.owner
        copy.entry = nextIndex.rawValue
        copy.kind = .reservation
        copy.reservation = value.reservation
        set(copy, for: .project(pool))
        set(reference(to: pool.rawValue), for: key)
        book.reservations[entry]?.add(pool)
        return pool
    }
}
