import Ledger
package import Localization
package import Primitives
import Wire

/// Frozen energy with the entry that froze it, and what it was made of until then.
package struct FreezeRecord: Sendable {
    /// The raw values are published in JSON.
    package enum Cause: String, CaseIterable, Sendable {
        case revoked
        case corrected

        /// Completes "Frozen because …" on the command line.
        package var reason: String {
            switch self {
            case .revoked: "an attestation of its readings was revoked"
            case .corrected: "its readings were corrected"
            }
        }

        /// How the freeze ends, as a sentence.
        package func outlook(isAwaited: Bool) -> Phrase {
            switch (self, isAwaited) {
            case (_, false):
                Phrase("It counts again when the pool’s next attested energy takes its place.")
            case (.revoked, true):
                Phrase(
                    "It counts again when these readings, or a correction, are attested and issued."
                )
            case (.corrected, true):
                Phrase("It counts again when the correction is attested and issued.")
            }
        }
    }

    /// The D-RECs that hold any of the energy.
    package let range: DRECRange
    package let wattHours: UInt64
    package let cause: Cause
    package let entry: LogIndex
    package let time: Timestamp
    /// The readings that backed the energy.
    package let verification: LogIndex
    /// Whether the place is kept for these readings or their correction (L34).
    package let isAwaited: Bool
    /// Ascending. Empty, and without a period, if the readings had taken the place of others.
    package var devices: [DeviceID] = []
    package var period: Range<Timestamp>?

    package init(
        range: DRECRange, wattHours: UInt64, cause: Cause, entry: LogIndex, time: Timestamp,
        verification: LogIndex, isAwaited: Bool
    ) {
        self.range = range
        self.wattHours = wattHours
        self.cause = cause
        self.entry = entry
        self.time = time
        self.verification = verification
        self.isAwaited = isAwaited
    }

    package var outlook: Phrase { cause.outlook(isAwaited: isAwaited) }
}

extension FreezeRecord: Described {
    package static let fields = Fields<FreezeRecord>("Freeze") {
        Field("range", "D-RECs", .drecs) { ProtoRange($0.range) }
        Field("wattHours", "Energy", .wattHours) { $0.wattHours }
        Field("cause", "Cause", .word(Cause.allCases.map(\.rawValue))) { $0.cause.rawValue }
        Field("entry", "By entry", .entry) { $0.entry.rawValue }
        Field("time", "Frozen", .time) { $0.time.rawValue }
        Field("verification", "Readings", .verification) { $0.verification.rawValue }
        Field(
            "awaited", "Kept for its readings", .flag,
            about: "False if the project's next attested energy takes its place."
        ) { $0.isAwaited }
        Field("devices", "Devices", .list(.device)) { $0.devices.map(\.rawValue) }
        Field("start", "Generated from", .optional(.time)) { $0.period?.lowerBound.rawValue }
        Field("end", "Generated until", .optional(.time)) { $0.period?.upperBound.rawValue }
    }
}
