import Foundation
import Testing

/// The portal's background work and guards, on a member with a movable clock. The tests are in the
/// extensions. Serialized, since each keeps a node busy.
@Suite("The portal's routines", .serialized, SharedNetwork())
struct RoutineTests {}

extension Trait where Self == ConditionTrait {
    /// For stories over many days, which the quick tier leaves out.
    static var fullTier: Self {
        .enabled(if: ProcessInfo.processInfo.environment["DREC_TIER"] != "quick")
    }
}
