package import Primitives

/// A period of a device, including both its ends. Equal ends make a single point in time.
package struct DevicePeriod: Hashable, Sendable {
    /// The most devices or periods that one request resolves.
    package static let requestLimit = 5_000
    /// The most readings in one response. Points in time always fit, since each touches two.
    package static let readingLimit = 4 * requestLimit

    package let device: DeviceID
    package let start: Timestamp
    package let end: Timestamp

    package init(_ device: DeviceID, from start: Timestamp, to end: Timestamp) {
        self.device = device
        self.start = start
        self.end = end
    }
}
