package import Client
import GRDB
package import Intake
import Ledger
import Localization
import PortalCore
import Primitives

/// A device's energy on a day that has settled at all of its sites.
package struct SettledDay: Sendable {
    package let window: DeviceWindow
    package let day: LocalDay
    /// The sum when it was last compared with the ledger; 0 for a new day.
    package let handled: UInt64
    /// Whether a site's value has fallen to 0, which vendors also show for a day that they lost.
    let hasLostValue: Bool

    var doubt: Phrase? {
        if hasLostValue { return Phrase("The source now reports no energy for this day.") }
        return handled > 0
            ? nil : Phrase("This day was recorded before, possibly from other sites.")
    }

    var isChanged: Bool {
        handled > 0 && WindowRecorder.isWorthReplacing(handled, by: window.wattHours)
    }
}

/// Records the days that a connection has fetched.
struct DayRecorder {
    private static let devicesAtOnce: Int = 1_000
    /// With fewer rechecked days, their share of changes says nothing.
    private static let leastDaysToPause: Int = 20

    let recorder: WindowRecorder
    private var store: PortalStore { recorder.context.store }
    private var connection: Connection { recorder.connection }

    func recordNewDays() async throws {
        let devices: [UInt64] = try await store.devices(
            of: connection.id, having: "max(hasNewDays)")
        for batch in devices.batched(upTo: Self.devicesAtOnce) {
            let days: [SettledDay] = try await store.unhandledDays(of: batch, in: connection.id)
            try await record(days.filter { $0.handled == 0 }, of: batch, "hasNewDays = 0")
        }
    }

    /// - Throws: ``Connection/Stop`` if over a fifth of the rechecked days have changed.
    func recordRecheckedDays() async throws {
        let devices: [UInt64] = try await store.recheckedDevices(of: connection.id)
        let batches: [[UInt64]] = devices.batched(upTo: Self.devicesAtOnce)
        var changed: Int = 0
        var rechecked: Int = 0
        for batch in batches where !connection.acceptsChanges {
            changed += try await store.unhandledDays(of: batch, in: connection.id)
                .count(where: \.isChanged)
            rechecked += try await store.handledDayCount(of: batch, in: connection.id)
        }
        guard rechecked < Self.leastDaysToPause || changed * 5 <= rechecked else {
            throw Connection.Stop(
                state: .paused,
                reason: Phrase(
                    "The vendor has changed {changed} of {total} recorded days.",
                    ["changed": changed, "total": rechecked]))
        }
        for batch in batches {
            let days: [SettledDay] = try await store.unhandledDays(of: batch, in: connection.id)
            // Small changes stay unhandled, so that they count once they have added up.
            try await record(
                days.filter { $0.handled == 0 || $0.isChanged }, of: batch, "isRechecked = 0")
        }
    }

    private func record(_ days: [SettledDay], of devices: [UInt64], _ done: SQL) async throws {
        let outcomes: [DeviceWindow: WindowRecorder.Outcome] = try await recorder.record(
            days.map(\.window), doubts: days.reduce(into: [:]) { $0[$1.window] = $1.doubt })
        try await store.save(outcomes, of: connection)
        try await store.markHandled(days, of: devices, in: connection.id, setting: done)
        // This frees the site for the plant's next owner.
        let closed: [UInt64] = outcomes.filter {
            $0.value.difference?.problem.number == Int(RefusalCode.deviceClosed.rawValue)
        }.map(\.key.device.number)
        guard !closed.isEmpty else { return }
        try await store.unlink(
            try await store.sites(of: connection.id, where: "deviceNumber IN \(list: closed)"))
    }
}
