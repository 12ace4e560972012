import ArgumentParser
import Client
import Connectors
import Foundation
import Intake
import Primitives

/// A command's session at a vendor, which keeps to the vendor's pace.
struct VendorAccount {
    private actor Pace {
        private static let silentWait: Duration = .seconds(5)
        private var next: ContinuousClock.Instant = .now

        func wait(between: Duration) async throws {
            let rest: Duration = next - .now
            if rest > Self.silentWait {
                Output.note("Waiting \(rest.components.seconds) s, as the vendor requires.")
            }
            try await Task.sleep(until: next)
            next = .now + between
        }
    }

    let connector: Connector
    var session: VendorSession

    init(_ connector: Connector, region: Connector.Region, answers: [String: String]) {
        let pace: Pace = Pace()
        self.connector = connector
        session = VendorSession(connector, region: region, answers: answers, captured: [:]) {
            try await pace.wait(between: .seconds(connector.secondsBetween))
        }
    }

    static func site(_ id: String, among sites: [VendorSite]) throws -> VendorSite {
        guard let site: VendorSite = sites.first(where: { $0.id == id }) else {
            throw ClientFailure.failed(
                "the account has no site \(SettingReader.shown(id))"
            )
        }
        return site
    }

    /// Wh by day, in as many requests as the vendor's windows need.
    mutating func energy(of site: String, in zone: Zone, on days: ClosedRange<LocalDay>)
        async throws -> [LocalDay: UInt64]
    {
        var energy: [LocalDay: UInt64] = [:]
        var next: LocalDay = days.lowerBound
        let now: Timestamp = Timestamp(UInt64(Date.now.timeIntervalSince1970))
        while next <= days.upperBound {
            let window: ClosedRange<LocalDay> = connector.window(from: next).clamped(to: days)
            let fetched: [String: [LocalDay: UInt64]] = try await session.energy(
                of: [site], in: zone, on: window, at: now)
            energy.merge(fetched[site] ?? [:]) { $1 }
            next = window.upperBound.advanced(by: 1)
        }
        return energy
    }
}

/// The days of a month such as `2026-06`.
struct MonthDays: ExpressibleByArgument {
    let days: ClosedRange<LocalDay>

    init?(argument: String) {
        guard let start: Timestamp = Moment(argument: argument + "-01")?.timestamp,
            argument.count == 7
        else { return nil }
        let first: LocalDay = LocalDay(start, in: .utc)
        days = first...first.advanced(by: CivilMonth(start).dayCount - 1)
    }
}
