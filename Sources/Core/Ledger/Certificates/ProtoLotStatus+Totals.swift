package import Wire

extension ProtoLotStatus {
    /// Those that a lot can have: every total is kept for each of them.
    package static let counted = allCases.filter { $0 != .unspecified }

    /// The status in words.
    package var name: String {
        switch self {
        case .active: "active"
        case .listed: "listed"
        case .registryLocked: "locked by a registry"
        case .redeemed: "redeemed"
        case .retired: "retired"
        case .unspecified, .UNRECOGNIZED: "unknown"
        }
    }

    /// Whether it never moves again.
    package var isSpent: Bool {
        switch self {
        case .redeemed, .retired: true
        case .active, .listed, .registryLocked, .unspecified, .UNRECOGNIZED: false
        }
    }
}

extension ProtoSeriesValue {
    /// kWh in a status.
    package subscript(status: ProtoLotStatus) -> UInt64 {
        get { Self.total(of: status).map { self[keyPath: $0] } ?? 0 }
        set { if let total = Self.total(of: status) { self[keyPath: total] = newValue } }
    }

    /// kWh that are used or retired.
    package var spent: UInt64 { sum(of: ProtoLotStatus.counted.filter(\.isSpent)) }
    /// kWh that are neither.
    package var unspent: UInt64 { sum(of: ProtoLotStatus.counted) &- spent }

    private func sum(of statuses: [ProtoLotStatus]) -> UInt64 {
        statuses.reduce(0) { $0 &+ self[$1] }
    }

    private static func total(of status: ProtoLotStatus) -> WritableKeyPath<Self, UInt64>? {
        switch status {
        case .active: \.active
        case .listed: \.listed
        case .registryLocked: \.registryLocked
        case .redeemed: \.redeemed
        case .retired: \.retired
        case .unspecified, .UNRECOGNIZED: nil
        }
    }
}
