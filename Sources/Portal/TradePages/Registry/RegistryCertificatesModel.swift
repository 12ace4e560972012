import Client
import FormData
import LedgerSchema
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The registry certificates that an account holds, and those that it can request.
struct RegistryCertificatesModel {
    /// Consecutive certificates in one state.
    struct Row {
        let range: DRECRange
        let parts: [Standing.Part]
        let isIssued: Bool
        /// The registry's serial numbers; nil if they are not issued, or were not looked up.
        let numbers: ClosedRange<UInt64>?

        var isUsable: Bool { isIssued && parts.faults.isEmpty }
    }

    let lots: PagedList<V1.Lot>
    let rows: [Row]
    let projects: [PoolID: V1.Project]
    /// The account's own pools.
    let facilities: PagedList<V1.Project>
    /// Its facilities' series with at least 1 MWh that no registry was asked for, latest first.
    let candidates: [SeriesID]
    /// The series that ``due`` covers. Finding due MWh needs the readings, so a page has only one.
    let dueSeries: SeriesID?
    private(set) var due: [DueCertificates.Run] = []
    /// Evident's next deadlines, if they concern the account.
    let deadlines: [EvidentDeadline]
    let now: Timestamp

    init(_ trading: Trading, _ values: FormValues) async throws {
        let client = trading.client
        let account = trading.account
        now = trading.now
        let location = ListLocation(
            path: .registryCertificates, values: values, filters: ["vintage"])
        // Rows join neighbouring lots, which needs the node's order.
        lots = try await location.unsortedPage(
            of: .lots(of: account, .official, vintage: location.year("vintage")), client,
            cursor: "cursor")
        // One request finds the numbers of a single series, or all numbers of a small network.
        let series = Set(lots.items.map(\.range.series))
        let runs =
            series.isEmpty
            ? []
            : try await client.page(.certificates(series: series.count == 1 ? series.first : nil))
                .items
        rows = Self.rows(of: lots.items.flatMap(\.parts), runs)
        facilities = try await location.unsortedPage(
            of: .projects(owner: account), client, cursor: "facilitiesAfter")
        candidates = facilities.items.filter { $0.programme != nil }.flatMap(\.series)
            .filter { $0.activeKilowattHours >= WattHours.drecsPerEAC }.map(\.id)
            .sorted { ($1.vintage, $0) < ($0.vintage, $1) }
        dueSeries = SeriesID(values["due"]) ?? Self.firstChoice(among: candidates, at: trading.now)
        let own = Dictionary(facilities.items.map { ($0.id, $0) }) { first, _ in first }
        let needed: [PoolID] = series.union([dueSeries].compactMap(\.self)).map(\.project)
        projects = try await client.projects(needed, adding: own)
        let programmes: [V1.Programme] = try await client.all(.programmes)
        deadlines = try await client.evidentDeadlines(
            of: account, at: trading.now, loaded: (programmes, projects))
        if let dueSeries, let pool = projects[dueSeries.project] {
            due = try await DueCertificates(
                of: account, series: dueSeries, programme: pool.programme, at: trading.now,
                loaded: (programmes, projects), client
            ).runs
        }
    }

    /// The latest series of which a month is over, or else the latest.
    static func firstChoice(among candidates: [SeriesID], at now: Timestamp) -> SeriesID? {
        let month: CivilMonth = .init(now)
        let begun: SeriesID? = candidates.first { CivilMonth(ordinal: $0.vintage * 12) < month }
        return begun ?? candidates.first
    }

    private static func rows(of parts: [Standing.Part], _ runs: [V1.Certificate]) -> [Row] {
        let faults = parts.faults
        let requested = parts.filter { $0.use == .requested }.map(\.range)
        let facts = faults.map { Standing.Fact.verdict($0.verdict, $0.range) }
        // Certificates move whole, so one frozen D-REC holds back its whole MWh.
        let blocked = faults.map(\.range).touchedMegawattHours
        let borders = blocked + requested.merged + runs.map(\.range)
        return parts.map(\.range).merged.flatMap { $0.split(atEndsOf: borders) }.map { range in
            Row(
                range: range, parts: Standing(of: range, facts: facts).parts,
                isIssued: !requested.contains { $0.intersection(range) != nil },
                numbers: runs.lazy.compactMap { $0.numbers(of: range) }.first)
        }
    }
}
