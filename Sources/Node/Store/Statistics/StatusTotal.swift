import Wire

/// Where the kWh of a status are summed up: by name in the table "total", and by country.
struct StatusTotal {
    static let all = ProtoLotStatus.allCases.compactMap { StatusTotal($0) }

    let status: ProtoLotStatus
    let name: String
    let byCountry: Tally

    private init?(_ status: ProtoLotStatus) {
        self.status = status
        switch status {
        case .active: (name, byCountry) = ("active", .activeByCountry)
        case .listed: (name, byCountry) = ("listed", .listedByCountry)
        case .registryLocked: (name, byCountry) = ("registryLocked", .registryLockedByCountry)
        case .redeemed: (name, byCountry) = ("redeemed", .redeemedByCountry)
        case .retired: (name, byCountry) = ("retired", .retiredByCountry)
        case .unspecified, .UNRECOGNIZED: return nil
        }
    }
}
