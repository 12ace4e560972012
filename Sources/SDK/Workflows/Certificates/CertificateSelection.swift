import Client
import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import Wire

/// The certificates that a request is about.
package enum CertificateSelection: Equatable, Sendable {
    case ranges([DRECRange])
    /// Available kWh of an origin, the oldest vintage first.
    case amount(UInt64, EnergyOrigin)

    package var kilowattHours: UInt64 {
        switch self {
        case .ranges(let ranges): ranges.kilowattHours
        case .amount(let count, _): count
        }
    }

    var field: RequestField {
        if case .ranges = self { .ranges } else { .amount }
    }
}

/// The exact certificates of a preview.
package struct SelectedCertificates: Sendable {
    /// In the order that the ledger requires.
    package let ranges: [DRECRange]
    /// The same ranges in the same order, divided among transactions.
    package let portions: [[DRECRange]]
    /// The countries of generation.
    package let countries: [CountryCode]
    /// The whole MWh of which an amount takes only a part.
    var broken: DRECRange?

    package var warning: Phrase? { broken?.breakWarning }

    package var kilowattHours: UInt64 { ranges.kilowattHours }
    package var vintages: [UInt32] { Set(ranges.map(\.series.vintage)).sorted() }
}

extension DRECRange {
    var breakWarning: Phrase {
        Phrase(
            "This takes a part of the MWh {range}, which then cannot become an I-REC.",
            ["range": shortName])
    }
}

extension RequestReader {
    /// Ranges take precedence, so that a confirmation signs exactly what its preview showed.
    mutating func selection() -> CertificateSelection? {
        guard text(.ranges) != nil else {
            let origin = origin()
            return wholeNumber(.amount).map { .amount($0, origin) }
        }
        return required(.ranges, Phrase("Enter certificates such as EAC104-2026-1..2.")) { text in
            let ranges = text.split(separator: " ").map { DRECRange($0) }
            return ranges.contains(nil) ? nil : .ranges(ranges.compactMap(\.self))
        }
    }
}

extension Trading {
    /// - Parameter vintage: another year that named ranges may be from.
    func select(
        _ selection: CertificateSelection, for use: CertificateUse, naming vintage: UInt32? = nil
    ) async throws -> SelectedCertificates {
        let ranges: [DRECRange]
        var broken: DRECRange?
        var lots: [DRECRange]?
        switch (selection, use) {
        case (.ranges(let named), .writeOff):
            // A holder may give up frozen and doubted D-RECs.
            ranges = named.sorted()
        case (.ranges(let named), _):
            try await client.requireUsable(named)
            try use.checkYears(of: named, naming: vintage)
            ranges = named.sorted()
        case (.amount(let count, let origin), _):
            let held: [DRECRange] = try await stock(for: count, of: origin, use)
            let choice: ChosenRanges = try await choose(count, from: held, for: use)
            ranges = choice.ranges
            lots = held.sorted().intersecting(ranges)
            if choice.broken != nil, try await client.irecProgramme() != nil {
                broken = choice.broken
            }
        }
        let countries = try await client.countries(of: ranges.map(\.series.project))
        return SelectedCertificates(
            ranges: ranges, portions: try await portions(of: ranges, in: lots),
            countries: Set(countries.values).sorted { $0.description < $1.description },
            broken: broken)
    }

    /// The ledger checks a single transaction by itself. Several are checked here first, so that a
    /// mistake in the last one does not leave the work half done.
    ///
    /// - Parameter known: the parts of the account's lots that they are, if those have been read.
    private func portions(of ranges: [DRECRange], in known: [DRECRange]?) async throws
        -> [[DRECRange]]
    {
        let isShort: Bool = ranges.count <= LedgerLimits.rangesPerAction
        let lotLimit: Int = LedgerLimits.lotsConsumedPerTransaction
        if isShort, ranges.kilowattHours <= lotLimit { return [ranges] }
        if let known { return Holdings.portions(of: known) }
        let lots: [(part: DRECRange, lot: V1.HeldLot)] = try await client.lots(in: ranges)
        if isShort, lots.count <= lotLimit { return [ranges] }
        let movable: [DRECRange] = lots.filter {
            $0.lot.owner == account && [.active, .registryLocked].contains($0.lot.status)
        }.map(\.part)
        if let missing = ranges.merged.subtracting(movable.merged).first {
            throw ClientFailure.refused(
                Phrase("The account cannot move {range}.", ["range": missing.description]))
        }
        guard movable.kilowattHours == ranges.kilowattHours else {
            throw ClientFailure.refused(Phrase("Some certificates are named twice."))
        }
        return Holdings.portions(of: movable)
    }

    /// - Throws: a refusal if the lots hold less than the amount.
    private func stock(for count: UInt64, of origin: EnergyOrigin, _ use: CertificateUse)
        async throws -> [DRECRange]
    {
        if let stock { return stock }
        let held: Holdings = try await holdings(of: origin, for: use)
        if let shortage = held.shortage(of: count) {
            let isLimitedByPeriod: Bool = use.years != nil && origin.vintage == nil
            let advice: [Phrase] = isLimitedByPeriod ? [CertificateUse.otherYearAdvice] : []
            throw ClientFailure.refused(Phrase(sentences: [shortage] + advice))
        }
        return held.ranges
    }
}
