package import Primitives
package import Wire

extension V1 {
    /// The network's totals.
    package struct Totals: Response {
        package let accounts: UInt64
        package let activeKilowattHours: UInt64
        package let certifiedWattHours: UInt64?
        package let devices: UInt64
        package let frozenKilowattHours: UInt64?
        package let height: Height
        package let history: History?
        package let issuedWattHours: UInt64
        package let listedKilowattHours: UInt64
        package let projects: UInt64
        package let reads: UInt64
        package let redeemedKilowattHours: UInt64
        package let registryLockedKilowattHours: UInt64
        package let retiredKilowattHours: UInt64
        package let transactions: UInt64
        package let withdrawnKilowattHours: UInt64?
    }

    /// The network's totals by kind, country and month.
    package struct Statistics: Response {
        package let accountsByKind: [AccountCount]
        package let countries: [StatisticsCountry]
        package let devicesByCountry: [CountryCount]
        package let devicesByKind: [DeviceCount]
        package let issuedBeforeWattHours: UInt64
        package let months: [StatisticsMonth]
    }

    /// The number of accounts of one kind.
    package struct AccountCount: Response {
        package let count: UInt64
        package let kind: ProtoAccountKind
    }

    /// The number of devices of one kind.
    package struct DeviceCount: Response {
        package let count: UInt64
        package let kind: ProtoDeviceKind
    }

    /// The number of devices in one country.
    package struct CountryCount: Response {
        package let count: UInt64
        package let country: CountryCode
    }

    /// The energy of one country.
    package struct StatisticsCountry: Response {
        package let activeKilowattHours: UInt64
        package let certifiedWattHours: UInt64?
        package let country: CountryCode
        package let frozenKilowattHours: UInt64?
        package let issuedWattHours: UInt64
        package let listedKilowattHours: UInt64
        package let redeemedKilowattHours: UInt64
        package let registryLockedKilowattHours: UInt64
        package let retiredKilowattHours: UInt64
        package let withdrawnKilowattHours: UInt64?
    }

    /// The energy of one month.
    package struct StatisticsMonth: Response {
        package let issuedWattHours: UInt64
        package let month: CivilMonth
        package let redeemedKilowattHours: UInt64
        package let retiredKilowattHours: UInt64
        package let withdrawnKilowattHours: UInt64?
    }
}
