package import Primitives
package import Verifier

/// Adds up a claim's redeemed energy, one proof at a time. It keeps no reading.
package struct ClaimTally: Sendable {
    /// The energy of some devices.
    struct Sum: Sendable {
        var country: String = ""
        /// It holds for all the energy only in the sum of a series.
        var grade: ClaimGrade = .declared
        var wattHours: Int = 0
        var devices: Set<DeviceID> = []
        var years: Set<Int> = []

        mutating func add(_ energy: ProvedEnergy) {
            wattHours += energy.axis.count
            guard devices.insert(energy.device).inserted else { return }
            years.insert(energy.commissioningYear)
            country = energy.origin.country
            grade = energy.grade
        }
    }

    package let file: ClaimFile
    let format: ReportFormat
    /// Nil if the ledger has no record of the claim. Set it before adding energy.
    package var record: ClaimRecord?
    /// Set it before adding energy.
    package var doubted: [DoubtedRun] = []
    package private(set) var markets: [MarketBalance]
    private(set) var origins: [ProvedEnergy.Origin: Sum] = [:]
    private(set) var series: [SeriesID: Sum] = [:]
    private(set) var redemptions: [LogIndex: ClaimReport.Redemption] = [:]
    private(set) var certificates: [String: ClaimReport.Certificate] = [:]
    private(set) var retirements: [String: String] = [:]
    private(set) var wattHours: Int = 0
    private(set) var unbound: Int = 0
    /// The D-RECs of each redemption that no proof has shown yet.
    private(set) var missing: [LogIndex: Int] = [:]
    private var contributions: Set<LogIndex> = []

    package init(_ file: ClaimFile, format: ReportFormat = .latest) {
        self.file = file
        self.format = format
        markets = file.claim.markets.map { MarketBalance($0, of: file.claim) }
    }

    package var devices: Set<DeviceID> { Set(series.values.flatMap(\.devices)) }
    package var countries: Set<String> {
        Set(series.values.map(\.country) + file.claim.sites.map(\.country))
    }

    /// Counts the D-RECs of a proof, and returns their eligible energy.
    ///
    /// - Parameter planned: the location for D-RECs that are yet to be redeemed; empty for a
    ///   contribution.
    @discardableResult
    package mutating func add(
        _ statement: ProofStatement, _ devices: ProvedDevices, planned: String? = nil
    ) throws(ClaimFailure) -> [ProvedEnergy] {
        try note(
            kilowattHours: statement.kilowattHours, statement.certificates,
            statement.registryRetirements)
        if planned == nil { try noteRedemptions(of: statement) }
        return try devices.energy(of: statement, without: doubted).filter { energy in
            if let planned { return add(energy, location: planned, isBound: true) }
            guard let redemption = redemptions[energy.entry], !contributions.contains(energy.entry)
            else { return add(energy, location: "", isBound: true) }
            return add(energy, location: redemption.location, isBound: redemption.bound)
        }
    }

    /// Counts some D-RECs and their registries' records, before their energy is added.
    mutating func note(
        kilowattHours: UInt64, _ certified: [ProofStatement.Certificate],
        _ retired: [ProofStatement.RegistryRetirement]
    ) throws(ClaimFailure) {
        guard kilowattHours <= (ClaimLimits.wattHours - wattHours) / Int(WattHours.perDREC) else {
            throw ClaimFailure(.proofs, "too much energy")
        }
        wattHours += Int(kilowattHours * WattHours.perDREC)
        for one in certified where one.issued != nil {
            certificates["\(one.run)"] = .init(
                run: "\(one.run)", registry: one.registry, block: one.block, number: "\(one.number)"
            )
        }
        for one in retired { retirements["\(one.run)"] = one.id }
    }

    /// - Returns: whether the energy is eligible.
    mutating func add(_ energy: ProvedEnergy, location: String, isBound: Bool) -> Bool {
        origins[energy.origin, default: Sum()].add(energy)
        series[energy.series, default: Sum()].add(energy)
        guard let index = markets.indices.first(where: { markets[$0].members.contains(location) }),
            markets[index].exclusion(of: energy) == nil
        else { return false }
        var counted: ProvedEnergy = energy
        if format == .first { counted.readingSeconds = 0 }
        markets[index].add(counted)
        if !isBound { unbound += energy.axis.count }
        return true
    }

    private mutating func noteRedemptions(of statement: ProofStatement) throws(ClaimFailure) {
        for one in statement.redemptions where redemptions[one.entry] == nil {
            guard file.claim.covers(beneficiary: one.beneficiary, from: one.start, to: one.end)
            else {
                throw ClaimFailure(
                    .proofs, "redemption \(one.entry) is for another beneficiary or period")
            }
            let id: String? = ClaimFile.id(in: one.purpose)
            guard id.map(file.includes) ?? true else {
                throw ClaimFailure(
                    .proofs,
                    "redemption \(one.entry) is bound to another claim, or claim.json was changed")
            }
            let isBound: Bool = id != nil || record?.redemptions.contains(one.entry) == true
            if let record, !isBound || one.account != record.account {
                throw ClaimFailure(
                    .proofs, "redemption \(one.entry) does not belong to the recorded claim")
            }
            let count: Int = Int(clamping: one.ranges.reduce(UInt128(0)) { $0 + UInt128($1.count) })
            redemptions[one.entry] = .init(
                entry: one.entry.rawValue, location: one.location, kilowattHours: count,
                bound: isBound)
            missing[one.entry] = count
            if format != .first, ClaimFile.isContribution(one.purpose) {
                contributions.insert(one.entry)
            }
        }
        for lot in statement.holdings {
            guard lot.status == "redeemed" else {
                throw ClaimFailure(.proofs, "\(lot.range) is not redeemed")
            }
            missing[lot.entry, default: 0] -= Int(lot.range.count)
        }
    }
}
