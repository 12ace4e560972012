import Foundation

/// Sets how many seeds a test runs. `Tests/run` asks for few by `DREC_TIER=quick`, and for the
/// most by `DREC_TIER=large`.
package enum TestTier {
    private static let name = ProcessInfo.processInfo.environment["DREC_TIER"]
    private static let isQuick = name == "quick"
    private static let isLarge = name == "large"

    /// All the values, or with `quick` the first one and every `step`th after it.
    package static func sample<Value>(
        _ values: some Sequence<Value>, quickStep step: Int
    ) -> [Value] {
        values.enumerated().filter { !isQuick || $0.offset.isMultiple(of: step) }.map(\.element)
    }

    /// The seeds from 1 to `count`, or to `quick` or `large` with those settings.
    package static func seeds(
        _ count: UInt64, quick: UInt64 = 1, large: UInt64? = nil
    ) -> ClosedRange<UInt64> {
        if isQuick { return 1...quick }
        return 1...(isLarge ? large ?? count : count)
    }
}
