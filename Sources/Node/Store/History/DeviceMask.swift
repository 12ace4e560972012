/// A number with one bit for each device of a group of 64.
enum DeviceMask {
    static func group(of device: UInt64) -> UInt64 { device / 64 }

    static func bit(of device: UInt64) -> UInt64 { 1 &<< (device % 64) }

    /// The mask of each group that has any of the devices.
    static func all(of devices: some Sequence<UInt64>) -> [UInt64: UInt64] {
        devices.reduce(into: [:]) { $0[group(of: $1), default: 0] |= bit(of: $1) }
    }
}
