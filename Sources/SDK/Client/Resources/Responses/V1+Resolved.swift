import Primitives

extension V1 {
    /// Devices in columns. `index` is the position of a device's hash in the request.
    struct ResolvedDevices: Response {
        let index: [Int]
        let device: [UInt64]
        let owner: [UInt64]
        let country: [CountryCode]
        let capacityWatts: [UInt64]
        let longitudeHundredths: [Int]
        let commissioned: [UInt64]
        let registered: [UInt64]
        let effective: [UInt64]
        let meterClaimedUntil: [UInt64]
        let page: [UInt64]
        let latitudeHundredths: [Int32]
        let source: [Int]

        var columnLengths: [Int] {
            [device, owner, capacityWatts, commissioned, registered, effective, meterClaimedUntil]
                .map(\.count) + [country.count, longitudeHundredths.count, page.count]
                + [latitudeHundredths.count, source.count]
        }
    }

    /// The secrets that hide the names of each account's devices.
    struct NameSecrets: Response {
        struct Secret: Response {
            let secret: Digest
            let suffix: String
            let devices: Int
        }

        struct Item: Response {
            let account: UInt64
            let secrets: [Secret]
            let plainDevices: Int
            let refusal: Int?
            let unknownSecretDevice: UInt64?
        }

        let items: [Item]
    }

    /// Devices in columns. `index` is the position of a device's likeness in the request.
    struct ResolvedLikenesses: Response {
        /// The likenesses, from the first one on, whose devices fitted into the response.
        let resolved: Int
        let index: [Int]
        let device: [UInt64]
        let owner: [UInt64]
        let buyer: [UInt64]
        let status: [Int]

        var columnLengths: [Int] { [device.count, owner.count, buyer.count, status.count] }
    }

    /// Months in columns. `index` is the position of a device in the request.
    struct ResolvedMonths: Response {
        /// The devices, from the first one on, whose months fitted into the response.
        let resolved: Int
        let index: [Int]
        let month: [CivilMonth]
        let dayWattHours: [[UInt64]]
        let dayLimitWattHours: [UInt64]
        let monthLimitWattHours: [UInt64]
        let expectedFromWattHours: [UInt64]
        let expectedToWattHours: [UInt64]

        var columnLengths: [Int] {
            [dayLimitWattHours, monthLimitWattHours, expectedFromWattHours, expectedToWattHours]
                .map(\.count) + [month.count, dayWattHours.count]
        }

        subscript(row: Int) -> DeviceMonth {
            let isExpected: Bool = expectedToWattHours[row] > 0
            return DeviceMonth(
                dayLimitWattHours: dayLimitWattHours[row], dayWattHours: dayWattHours[row],
                expectedFromWattHours: isExpected ? expectedFromWattHours[row] : nil,
                expectedToWattHours: isExpected ? expectedToWattHours[row] : nil,
                month: month[row], monthLimitWattHours: monthLimitWattHours[row],
                wattHours: dayWattHours[row].reduce(0, &+))
        }
    }

    /// Attested projects in columns. `index` is the position of a device in the request.
    struct ResolvedAssignments: Response {
        let index: [Int]
        let project: [UInt64]
        let start: [UInt64]
    }

    /// Readings in columns. `index` is the position of a reading's entry in the request.
    struct ResolvedEntries: Response {
        /// Of each entry, from the first one on, whose readings fitted into the response.
        let channel: [Int]
        let index: [Int]
        let device: [UInt64]
        let start: [UInt64]
        let end: [UInt64]
        let wattHours: [UInt64]
        let kind: [Int]

        var columnLengths: [Int] { [device, start, end, wattHours].map(\.count) + [kind.count] }
    }

    /// Readings in columns. `index` is the position of a reading's period in the request.
    struct ResolvedReads: Response {
        /// The number of periods, from the first one on, whose readings fitted into the response.
        let resolved: Int
        let index: [Int]
        let start: [UInt64]
        let end: [UInt64]
        let wattHours: [UInt64]
        let kind: [Int]
        let entry: [UInt64]
        let row: [UInt64]

        var columnLengths: [Int] {
            [start, end, wattHours, entry, row].map(\.count) + [kind.count]
        }
    }
}
