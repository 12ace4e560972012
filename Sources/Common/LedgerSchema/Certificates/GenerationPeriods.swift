import Ledger
package import Primitives
import Wire

/// When the MWh of a range were generated, without a list of their readings.
package struct GenerationPeriods: Sendable {
    /// Consecutive MWh that each have their oldest and their latest energy in the same two months.
    package struct Period: Sendable, Equatable {
        package let range: DRECRange
        /// From the start of the first reading to the end of the last.
        package let time: Range<Timestamp>
        /// The months, in UTC, in which the oldest and the latest energy of each MWh begin.
        package let months: ClosedRange<CivilMonth>
        /// An MWh that has less than all its energy from valid readings never shares a period
        /// with one that has all.
        package let wattHours: UInt64
        /// Nil if the energy is from several devices.
        package let device: DeviceID?

        package init(
            range: DRECRange, time: Range<Timestamp>, months: ClosedRange<CivilMonth>,
            wattHours: UInt64, device: DeviceID?
        ) {
            self.range = range
            self.time = time
            self.months = months
            self.wattHours = wattHours
            self.device = device
        }
    }

    /// An answer ends with the MWh in which it passes this many readings.
    package static let readingLimit: Int = 1_000_000

    /// Ascending. MWh without any valid reading are left out.
    package var periods: [Period] = []
    /// The rest of the range, if the answer ends early.
    package var next: DRECRange?
    /// False if some readings are older than the history that the node holds.
    package var isComplete: Bool = true

    package init() {}

    package static let fields: Fields<GenerationPeriods> = Fields("GenerationPeriods") {
        Field("periods", "Generation", .list(.record(period))) { $0.periods }
        Field(
            "next", "Next", .optional(.drecs),
            about: "The rest of the range, if it has over a million readings."
        ) { $0.next.map { ProtoRange($0) } }
        Field(
            "complete", "History", .flag,
            about: "False if the node lacks readings from before its snapshot."
        ) { $0.isComplete }
    }

    private static let period: Fields<Period> = Fields("GenerationPeriod") {
        Field("range", "D-RECs", .drecs) { ProtoRange($0.range) }
        Field("start", "From", .time) { $0.time.lowerBound.rawValue }
        Field("end", "Until", .time) { $0.time.upperBound.rawValue }
        Field(
            "firstMonth", "Month", .month,
            about: "When the oldest energy of each MWh begins, in UTC."
        ) { $0.months.lowerBound }
        Field(
            "lastMonth", "Month", .month,
            about: "When the latest energy of each MWh begins, in UTC."
        ) { $0.months.upperBound }
        Field("wattHours", "Energy", .wattHours, about: "The energy that has valid readings.") {
            $0.wattHours
        }
        Field("device", "Device", .deviceOrNone, about: "Null if there are several.") {
            $0.device?.rawValue ?? 0
        }
    }
}
