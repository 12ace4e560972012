package import Primitives

/// The accounts and the year that totals cover.
package struct TotalsQuery: Equatable, Sendable {
    /// A monthly file that is more than a week late.
    package static let defaultSilentDays: UInt64 = 40

    package var account: AccountID
    /// Whether to add the accounts that have authorised this one to act for them.
    package var withClients: Bool
    /// Nil for the latest year with readings, which in January is often last year.
    package var year: UInt32?
    /// A device is silent after this many complete days (UTC) that no reading covers.
    package var silentDays = TotalsQuery.defaultSilentDays

    package init(_ account: AccountID, withClients: Bool = false, year: UInt32? = nil) {
        self.account = account
        self.withClients = withClients
        self.year = year
    }
}

/// Exact totals of an account, or of an account and its clients.
package struct AccountTotals: Equatable, Sendable {
    /// The year of ``months``.
    package var year: UInt32
    /// The number of accounts that this one may act for.
    package var clients: UInt64 = 0
    /// The frozen kWh for which it got replacements, or waived them.
    package var settled: [HoldingState: UInt64] = [:]
    package var devices = DeviceCounts()
    /// Ascending; months without readings are left out.
    package var months: [GenerationMonth] = []
    /// Ascending, of all years.
    package var vintages: [VintageTotals] = []
    /// No count is 0.
    package var work: [OpenWork: UInt64] = [:]

    package init(year: UInt32) { self.year = year }

    /// In kWh, of all vintages.
    package func held(_ state: HoldingState) -> UInt64 { vintages.reduce(0) { $0 + $1[state] } }

    package var generatedWattHours: UInt64 { months.reduce(0) { $0 + $1.wattHours } }
    package var expectedWattHours: UInt64 { months.reduce(0) { $0 + $1.expectedWattHours } }
    package var issuedWattHours: UInt64 {
        vintages.first { $0.vintage == year }?.issuedWattHours ?? 0
    }
}

/// Devices by whether they report.
package struct DeviceCounts: Equatable, Sendable {
    /// No count is 0.
    package var counts: [DeviceActivity: UInt64]
    /// The start of the last day (UTC) that a reading covers.
    package var lastReadingDay: Timestamp?

    package init(_ counts: [DeviceActivity: UInt64] = [:], lastReadingDay: Timestamp? = nil) {
        self.counts = counts
        self.lastReadingDay = lastReadingDay
    }

    package subscript(activity: DeviceActivity) -> UInt64 { counts[activity] ?? 0 }

    /// All that are not closed.
    package var active: UInt64 { self[.reporting] + self[.silent] + self[.withoutReadings] }
}

/// Whether a device reports. The raw values are published.
package enum DeviceActivity: String, CaseIterable, Codable, Sendable {
    case reporting, silent, withoutReadings, closed
}

/// The energy of a month's readings (UTC), whether or not it is issued yet.
package struct GenerationMonth: Equatable, Sendable {
    package let month: CivilMonth
    package var wattHours: UInt64
    /// For the days that have readings, by capacity, age, season and the country's yield.
    package var expectedWattHours: UInt64

    package init(_ month: CivilMonth, wattHours: UInt64 = 0, expectedWattHours: UInt64 = 0) {
        self.month = month
        self.wattHours = wattHours
        self.expectedWattHours = expectedWattHours
    }
}

/// The state of D-RECs in an account. Each D-REC has exactly one. The raw values are published.
package enum HoldingState: String, CaseIterable, Sendable {
    case available, offered
    /// Requested from a registry, or issued by it.
    case atRegistry
    case frozen, doubted
    case redeemed, redeemedFrozen, redeemedDoubted
    case retired, withdrawn

    /// The name of its amount in JSON.
    package var field: String { rawValue + "KilowattHours" }
}

/// The energy of one vintage that was issued for an account's devices, and that the account holds.
package struct VintageTotals: Equatable, Sendable {
    package let vintage: UInt32
    /// Includes deliveries to buyers' reservations; excludes withdrawn and frozen energy.
    package var issuedWattHours: UInt64
    /// In kWh; no amount is 0.
    package var held: [HoldingState: UInt64]

    package init(
        _ vintage: UInt32, issuedWattHours: UInt64 = 0, held: [HoldingState: UInt64] = [:]
    ) {
        self.vintage = vintage
        self.issuedWattHours = issuedWattHours
        self.held = held
    }

    package subscript(state: HoldingState) -> UInt64 {
        get { held[state] ?? 0 }
        set { held[state] = newValue == 0 ? nil : newValue }
    }
}

/// Items that await an account, or whose outcome it awaits. The raw values are published.
package enum OpenWork: String, CaseIterable, Sendable {
    case heldReviews, releasedReviews, rejectedReviews
    case openVerifications, attestedVerifications, frozenVerifications
    case reservationsToAnswer
    case reviewsToDecide, verificationsToAttest, attestationsGiven
    case registryRequests, certificatesToRetire
    case pendingAccounts
    case requestsToAnswer, salesToInvoice, salesToPay, salesToDeliver, papersToReview
    case waitingReadings
    case recallsToDecide, replacementsOwed, replacementsToTake

    var about: String {
        switch self {
        case .waitingReadings: "Its submissions with rows that wait to be issued."
        case .recallsToDecide: "For a reviewer: recalls to confirm. For the initiative: appeals."
        case .replacementsOwed: "The kWh that it owes for recalled D-RECs."
        case .replacementsToTake: "The kWh that producers owe it for final recalls."
        case .heldReviews: "Its submissions that await a reviewer."
        case .releasedReviews: "Its released submissions that are not issued yet."
        case .rejectedReviews: "Its submissions that were rejected since it last sent readings."
        case .openVerifications: "Its unissued submissions with fewer than two attestations."
        case .attestedVerifications: "Its unissued submissions with two or more attestations."
        case .frozenVerifications: "Its submissions that have lost their quorum."
        case .reservationsToAnswer: "Open reservations of its devices that it has not answered."
        case .reviewsToDecide: "For a reviewer: all submissions that await a review."
        case .verificationsToAttest: "For an attestor: open or frozen submissions not attested."
        case .attestationsGiven: "For an attestor: its attestations that are not revoked."
        case .registryRequests: "For a registrar: unanswered requests in its programmes."
        case .certificatesToRetire: "For a registrar: MWh spent here and not yet retired there."
        case .pendingAccounts: "For the initiative: accounts that await approval."
        case .requestsToAnswer: "Valid purchase requests that it has not replied to."
        case .salesToInvoice: "Its unpaid sales without a message since the escrow."
        case .salesToPay: "Its purchases that are not marked as paid."
        case .salesToDeliver: "Its sales that are marked as paid."
        case .papersToReview: "For a reviewer: device papers without an approval or a reply."
        }
    }
}
