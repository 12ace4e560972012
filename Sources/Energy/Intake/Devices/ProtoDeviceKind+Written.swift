package import Wire

extension ProtoDeviceKind {
    /// By a name that a table of devices may have, such as “Solar Lantern”.
    package init?(written text: String) {
        guard let named = DeviceColumns.kindKeys[text.nameKey] else { return nil }
        self = named
    }
}

extension ProtoOffTaker {
    /// The off-taker as a table of devices names it.
    package init?(written text: String) {
        guard let named = try? DeviceColumns.offTaker(text), named != .notStated else { return nil }
        self = named
    }
}
