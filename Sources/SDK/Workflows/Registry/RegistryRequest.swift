import Client
package import LedgerSchema
package import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// An owner's request that a registry issue certificates for whole MWh.
package struct RegistryRequest: Equatable, Sendable {
    package let range: DRECRange
    package let programme: UInt64

    package init(_ range: DRECRange, programme: UInt64) {
        self.range = range
        self.programme = programme
    }

    package init(parsing text: @escaping RequestText) throws(InvalidRequest) {
        var reader = RequestReader(text)
        let range = reader.wholeCertificates()
        let programme = reader.required(.programme, Phrase("Choose a programme.")) {
            UInt64(decimal: $0)
        }
        guard let range, let programme else { throw reader.invalid }
        self.init(range, programme: programme)
    }

    fileprivate func action() throws(InvalidRequest) -> AnyAction {
        let eacs = try range.wholeCertificates()
        return .requestCertificates(
            .with {
                ($0.project, $0.vintage) = (range.series.project.rawValue, range.series.vintage)
                ($0.first, $0.last) = (eacs.lowerBound, eacs.upperBound)
                $0.programme = programme
            })
    }
}

extension Trading {
    package func action(for request: RegistryRequest) async throws -> AnyAction {
        try await client.requireUsable([request.range])
        return try request.action()
    }

    /// Nil unless MWh of a pool without a facility have energy of several devices.
    package func mixingWarning(about ranges: [DRECRange]) async throws -> Phrase? {
        let pools: [PoolID: V1.Project] = try await client.projects(ranges.map(\.series.project))
        for range in ranges where pools[range.series.project]?.facility == nil {
            // A node without the history must not stop the request.
            let periods: [V1.GenerationPeriod] = (try? await client.periods(of: range)) ?? []
            let devices: Set<DeviceID?> = .init(periods.map(\.device))
            guard devices.count > 1 || devices.contains(nil) else { continue }
            return Phrase(
                """
                {certificates} mix several devices, which the registry must know as one group. \
                A facility for each plant keeps later energy apart.
                """, ["certificates": range.shortName])
        }
        return nil
    }

    /// What to request for an order of these MWh, so that no later request overlaps it.
    package func dueInPeriods(of ordered: [DRECRange]) async throws -> [DRECRange] {
        let series: Set<SeriesID> = .init(ordered.map(\.series))
        guard !series.isEmpty else { return [] }
        let due: DueCertificates = try await .init(
            of: account, series: series.count == 1 ? series.first : nil, programme: nil, at: now,
            client
        ) { series.contains($0.series) ? [$0] : [] }
        return due.completingPeriods(of: ordered)
    }

    /// Requests for the whole MWh that are due: all, or those that a reservation has delivered.
    ///
    /// Requested certificates are no longer due, so a repeated run requests nothing twice.
    ///
    /// - Parameter named: limits them to the MWh that these ranges touch.
    package func dueRequests(
        of reservation: LogIndex? = nil, among named: [DRECRange]? = nil, programme: UInt64
    ) async throws -> [(range: DRECRange, action: AnyAction)] {
        var projects: [PoolID]?
        if let reservation { projects = try await client.get(.reservation(reservation)).projects }
        let touched: [DRECRange]? = named?.merged.touchedMegawattHours
        let due: DueCertificates = try await .init(
            of: account, programme: programme, at: now, client
        ) { held in
            guard projects?.contains(held.series.project) != false else { return [] }
            guard let touched else { return [held] }
            return touched.intersecting([held])
        }
        return try due.runs
            .compactMap { DRECRange(series: $0.series, eacs: $0.eacs) }
            .map { ($0, try RegistryRequest($0, programme: programme).action()) }
    }
}

private let notWhole = Phrase("Enter whole certificates, such as EAC104-2026-1..4.")

extension DRECRange {
    func wholeCertificates() throws(InvalidRequest) -> ClosedRange<UInt64> {
        guard let eacs else { throw InvalidRequest([.ranges: notWhole]) }
        return eacs
    }
}

extension RequestReader {
    mutating func wholeCertificates() -> DRECRange? {
        required(.ranges, notWhole) { text in
            DRECRange(text.filter { !$0.isWhitespace }).flatMap { $0.eacs == nil ? nil : $0 }
        }
    }
}
