package import Wire

extension ProtoDeviceKind {
    /// By a name that a table of devices may have, such as “Solar Lantern”.
    package init?(written text: String) {
        guard let named = DeviceColumns.kinds.first(where: { $0.key.nameKey == text.nameKey })
        else { return nil }
        self = named.value
    }
}
