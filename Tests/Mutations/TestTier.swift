import Foundation

/// Lets tests with many seeds run fewer of them in the quick tier, which `Tests/run` selects by
/// `DREC_TIER=quick`. Every other run has all seeds.
package enum TestTier {
    private static let isQuick = ProcessInfo.processInfo.environment["DREC_TIER"] == "quick"

    /// All the values, or in the quick tier the first one and every `step`th after it.
    package static func sample<Value>(
        _ values: some Sequence<Value>, quickStep step: Int
    ) -> [Value] {
        values.enumerated().filter { !isQuick || $0.offset.isMultiple(of: step) }.map(\.element)
    }

    /// The seeds from 1 to `count`, or in the quick tier from 1 to `quick`.
    package static func seeds(_ count: UInt64, quick: UInt64 = 1) -> ClosedRange<UInt64> {
        1...(isQuick ? quick : count)
    }
}
