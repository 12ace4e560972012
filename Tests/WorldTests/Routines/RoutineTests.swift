import Testing

/// The portal's background work and guards, on a member with a movable clock. The tests are in the
/// extensions. Serialized, since each keeps a node busy.
@Suite("The portal's routines", .serialized, SharedNetwork())
struct RoutineTests {}
