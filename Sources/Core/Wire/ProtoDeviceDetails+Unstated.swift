/// Details that a device's owner did not state. The ledger records them as such from rules 9 on.
extension ProtoDeviceDetails {
    package var isOnGrid: Bool { grid == .captive || grid == .exportAllowed }

    /// The same with the likeliest value for each unstated detail, as older rules require.
    package var forOlderRules: ProtoDeviceDetails {
        var details: ProtoDeviceDetails = self
        details.kind = likelyKind
        if grid == .notStated { details.grid = .offGrid }
        if offTaker == .notStated { details.offTaker = .community }
        if source == .notStated { details.source = .platform }
        details.panelWatts = 0
        return details
    }

    /// The stated kind, or else a guess from the size and the grid connection.
    package var likelyKind: ProtoDeviceKind {
        guard kind == .notStated else { return kind }
        guard !isOnGrid else { return .rooftop }
        return switch capacityWatts {
        case ...10: .lantern
        case ...1_000: .solarHomeSystem
        case ...10_000: .microGrid
        default: .miniGrid
        }
    }

    /// The same with a device's recorded value for each unstated detail.
    package func completed(from recorded: ProtoDeviceDetails) -> ProtoDeviceDetails {
        var details: ProtoDeviceDetails = self
        if kind == .notStated { details.kind = recorded.kind }
        if grid == .notStated { details.grid = recorded.grid }
        if offTaker == .notStated { details.offTaker = recorded.offTaker }
        if source == .notStated { details.source = recorded.source }
        if panelWatts == 0 { details.panelWatts = recorded.panelWatts }
        return details
    }
}
