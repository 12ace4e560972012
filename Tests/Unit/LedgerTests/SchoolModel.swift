import Wire

/// An attested series in a second writing of L24, L25 and L27: each serial by itself, holes as a
/// list, certificates as sets of EACs.
struct SchoolModel {
    struct Serial: Equatable {
        var owner: UInt64
        var status: ProtoLotStatus
    }

    private(set) var issued: UInt64 = 0
    private(set) var void: UInt64 = 0
    private(set) var holes: [Range<UInt64>] = []
    private(set) var standing: [Int: [Range<UInt64>]] = [:]
    private(set) var serials: [Serial] = []
    /// EACs that the registry has issued, and those that it has retired.
    private(set) var certificates: Set<Int> = []
    private(set) var retired: Set<Int> = []

    var frozen: UInt64 { holes.reduce(0) { $0 + UInt64($1.count) } }

    // MARK: Energy

    mutating func issue(_ number: Int, _ energy: UInt64) -> Bool {
        guard (standing[number] ?? []).isEmpty else { return false }
        var (places, left): ([Range<UInt64>], UInt64) = ([], energy)
        while left > 0, let hole = holes.first, places.count < 64 {
            let taken = min(left, UInt64(hole.count))
            holes.removeFirst()
            if taken < hole.count {
                holes.insert(hole.lowerBound + taken..<hole.upperBound, at: 0)
            }
            places.append(hole.lowerBound..<hole.lowerBound + taken)
            left -= taken
        }
        if left > 0 {
            places.append(issued..<issued + left)
            issued += left
            while serials.count < issued / 1_000 {
                serials.append(Serial(owner: Inhabited.developer, status: .active))
            }
        }
        standing[number] = places
        return true
    }

    mutating func revoke(_ number: Int) {
        let all = (holes + (standing.removeValue(forKey: number) ?? []))
            .sorted { $0.lowerBound < $1.lowerBound }
        holes = []
        for hole in all {
            if let last = holes.last, last.upperBound == hole.lowerBound {
                holes[holes.count - 1] = last.lowerBound..<hole.upperBound
            } else {
                holes.append(hole)
            }
        }
    }

    // MARK: D-RECs, by serials from 1 on

    func serials(ofEACs eacs: ClosedRange<Int>) -> ClosedRange<Int> {
        (eacs.lowerBound - 1) * 1_000 + 1...eacs.upperBound * 1_000
    }

    private func energy(_ range: ClosedRange<Int>) -> Range<UInt64> {
        UInt64(range.lowerBound - 1) * 1_000..<UInt64(range.upperBound) * 1_000
    }

    /// Whether an account can do something with all of them: certificates move whole.
    private func isFree(_ range: ClosedRange<Int>, _ owner: UInt64) -> Bool {
        range.upperBound <= serials.count
            && range.allSatisfy { number in
                let serial = serials[number - 1]
                let eac = (number + 999) / 1_000
                let whole = serials(ofEACs: eac...eac)
                let isCertificate =
                    serial.status == .registryLocked && certificates.contains(eac)
                    && range.contains(whole.lowerBound) && range.contains(whole.upperBound)
                return serial.owner == owner && (serial.status == .active || isCertificate)
            }
    }

    private func hasEvidence(_ range: ClosedRange<Int>) -> Bool {
        !holes.contains { $0.overlaps(energy(range)) }
    }

    private mutating func set(_ status: ProtoLotStatus, _ range: ClosedRange<Int>) {
        for serial in range { serials[serial - 1].status = status }
    }

    /// Who buys a certificate has one, too.
    mutating func trade(_ range: ClosedRange<Int>, of owner: UInt64, to other: UInt64) -> Bool {
        guard isFree(range, owner), hasEvidence(range) else { return false }
        for serial in range { serials[serial - 1].owner = other }
        return true
    }

    mutating func redeem(_ range: ClosedRange<Int>, of owner: UInt64) -> Bool {
        guard isFree(range, owner), hasEvidence(range) else { return false }
        set(.redeemed, range)
        return true
    }

    mutating func giveUp(_ range: ClosedRange<Int>, of owner: UInt64) -> Bool {
        guard isFree(range, owner) else { return false }
        let energy = energy(range)
        holes = holes.flatMap { hole -> [Range<UInt64>] in
            guard hole.overlaps(energy) else { return [hole] }
            void += UInt64(hole.clamped(to: energy).count)
            return [
                hole.lowerBound..<max(hole.lowerBound, energy.lowerBound),
                min(hole.upperBound, energy.upperBound)..<hole.upperBound,
            ].filter { !$0.isEmpty }
        }
        set(.retired, range)
        return true
    }

    // MARK: Certificates

    func canRequest(_ eacs: ClosedRange<Int>, by owner: UInt64) -> Bool {
        let range = serials(ofEACs: eacs)
        return isFree(range, owner) && hasEvidence(range)
            && range.allSatisfy { serials[$0 - 1].status == .active }
    }

    mutating func request(_ eacs: ClosedRange<Int>, by owner: UInt64) -> Bool {
        guard canRequest(eacs, by: owner) else { return false }
        set(.registryLocked, serials(ofEACs: eacs))
        return true
    }

    /// The registry's answer to what was requested.
    mutating func answer(_ eacs: ClosedRange<Int>, isRefused: Bool) {
        if isRefused {
            set(.active, serials(ofEACs: eacs))
        } else {
            certificates.formUnion(eacs)
        }
    }

    /// What the registry has retired is retired here, whoever holds it.
    mutating func retireThere(_ eac: Int) -> Bool {
        guard certificates.contains(eac), retired.insert(eac).inserted else { return false }
        for serial in serials(ofEACs: eac...eac)
        where serials[serial - 1].status == .registryLocked {
            serials[serial - 1].status = .retired
        }
        return true
    }

    // MARK: Offers

    /// Whether they are certificates; nil where they cannot be offered.
    mutating func list(_ range: ClosedRange<Int>, of owner: UInt64) -> Bool? {
        guard isFree(range, owner), hasEvidence(range) else { return nil }
        let isWhole = serials[range.lowerBound - 1].status == .registryLocked
        guard range.allSatisfy({ (serials[$0 - 1].status == .registryLocked) == isWhole })
        else { return nil }
        set(.listed, range)
        return isWhole
    }

    mutating func unlist(_ range: ClosedRange<Int>, isWhole: Bool) {
        set(isWhole ? .registryLocked : .active, range)
    }

    func canBeSold(_ range: ClosedRange<Int>) -> Bool { hasEvidence(range) }

    mutating func sell(_ range: ClosedRange<Int>, to buyer: UInt64, isWhole: Bool) {
        unlist(range, isWhole: isWhole)
        for serial in range { serials[serial - 1].owner = buyer }
    }
}
