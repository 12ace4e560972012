package import Ledger
package import Localization
package import Primitives
package import Wire

/// Devices that a buyer looks for, by what they are now.
package struct DeviceCriteria: Hashable, Sendable {
    package var country: CountryCode?
    package var kind: ProtoDeviceKind?
    package var offTaker: ProtoOffTaker?
    package var owner: AccountID?
    /// Not smaller or larger.
    package var leastWatts: UInt64?
    package var mostWatts: UInt64?
    /// Not older.
    package var commissionedFrom: Timestamp?
    /// Promised to nobody in this time.
    package var freeFrom: Timestamp?
    package var freeUntil: Timestamp?
    /// Who would ask: it cannot be given its own devices.
    package var buyer: AccountID?
    /// Filters with several values. Its vintages do not apply to devices.
    package var origins: OriginFilter = OriginFilter()
    package var isReviewed: Bool = false
    /// A project page, and its devices once the node has looked them up.
    package var page: LogIndex?
    package var among: DeviceRanges?
    /// The search goes on behind this number.
    package var after: UInt64?

    package init() {}

    /// Whether a device is one of them, but for whether it is free.
    package func takes(_ device: DeviceOutline) -> Bool {
        device.isActive && origins.accepts(device)
            && (country.map { device.country == $0 } ?? true)
            && (kind.map { device.kind == UInt64($0.rawValue) } ?? true)
            && (offTaker.map { device.offTaker == UInt64($0.rawValue) } ?? true)
            && (owner.map { device.owner == $0.rawValue } ?? true)
            && buyer?.rawValue != device.owner
            && device.capacityWatts >= leastWatts ?? 0
            && device.capacityWatts <= mostWatts ?? .max
            && device.commissioned >= commissionedFrom?.rawValue ?? 0
    }

    /// The same with one wish less, by the wish that is left out.
    package var wider: [(without: String, criteria: DeviceCriteria)] {
        func without(_ change: (inout DeviceCriteria) -> Void) -> DeviceCriteria {
            var criteria = self
            change(&criteria)
            return criteria
        }
        return [
            ("country", without { $0.country = nil }), ("kind", without { $0.kind = nil }),
            ("offTaker", without { $0.offTaker = nil }),
            ("size", without { ($0.leastWatts, $0.mostWatts) = (nil, nil) }),
            ("commissionedFrom", without { $0.commissionedFrom = nil }),
            ("free", without { ($0.freeFrom, $0.freeUntil) = (nil, nil) }),
            ("buyer", without { $0.buyer = nil }),
        ].filter { $0.1 != self }
    }
}

/// What was found, as one reservation can ask for it.
package struct DeviceSelection: Sendable {
    package var devices: [DeviceID] = []
    package var owners: Set<UInt64> = []
    package var capacity: UInt64 = 0
    /// Wh that they can generate in a year.
    package var yearWattHours: UInt64 = 0
    /// Wh expected in the parts of the period that have readings already, which no buyer gets.
    package var recordedWattHours: UInt64 = 0
    /// Devices that would fit and are promised to others.
    package var promised: UInt64 = 0
    /// The last number that was looked at, where there are more than go into one answer.
    package var next: UInt64?
    /// Whether more were found than one reservation can ask for.
    package var isFull = false
    /// Where there is none: how many there are with one wish less.
    package var nearest: [Nearest] = []

    /// What there is with one wish less.
    package struct Nearest: Sendable {
        package let without: String
        package let count: UInt64
        /// Whether there are more.
        package let isCut: Bool

        package init(without: String, count: UInt64, isCut: Bool) {
            self.without = without
            self.count = count
            self.isCut = isCut
        }

        /// `3 of other sizes`
        package var phrase: Phrase {
            let number =
                isCut
                ? Phrase("over {number}", ["number": count]) : Phrase(value: count.phraseValue)
            return switch without {
            case "country": Phrase("{devices} in other countries", ["devices": number])
            case "kind": Phrase("{devices} of other kinds", ["devices": number])
            case "offTaker": Phrase("{devices} for other users", ["devices": number])
            case "size": Phrase("{devices} of other sizes", ["devices": number])
            case "commissionedFrom": Phrase("{devices} that are older", ["devices": number])
            case "free":
                Phrase(
                    "{devices} whose energy is already committed in that period",
                    ["devices": number])
            case "buyer": Phrase("{devices} of your own", ["devices": number])
            default: Phrase("{devices} with one filter removed", ["devices": number])
            }
        }
    }

    package init() {}

    package var isCut: Bool { next != nil }
}

extension DeviceSelection: Described {
    package static let fields = Fields<DeviceSelection>("Selection") {
        Field("devices", "Devices", .text, about: "Their numbers: `D5..9, D12`.") {
            DeviceRanges($0.devices).text
        }
        Field("count", "Number of devices", .number) { UInt64($0.devices.count) }
        Field("owners", "Owners", .number) { UInt64($0.owners.count) }
        Field("ownerAccounts", "Their accounts", .list(.account)) { $0.owners.sorted() }
        Field("capacityWatts", "Capacity", .watts) { $0.capacity }
        Field("expectedWattHours", "Expected in a year", .wattHours) { $0.yearWattHours }
        Field("promised", "Committed to others in that time", .number) { $0.promised }
        Field("isCut", "More results available", .flag) { $0.isCut }
        Field("next", "Continues after", .numberOrNone, about: "`after` of the next request.") {
            $0.next ?? 0
        }
        Field("nearest", "With one filter removed", .list(.record(nearestFields))) { $0.nearest }
        Field(
            "expectedRecordedWattHours", "Expected in time that is already recorded", .wattHours,
            about: "Between `freeFrom` and `freeUntil`; a reservation does not get it."
        ) { $0.recordedWattHours }
    }

    private static let nearestFields = Fields<Nearest> {
        Field("without", "Without", .text) { $0.without }
        Field("count", "Devices", .number) { $0.count }
        Field("isCut", "And more", .flag) { $0.isCut }
    }
}

/// What is wanted of the energy behind D-RECs.
package struct EnergyOrigin: Hashable, Sendable {
    package var country: CountryCode?
    package var vintage: UInt32?
    package var kind: ProtoDeviceKind?
    package var offTaker: ProtoOffTaker?
    package var minGrade: ProtoGrade?

    package init() {}

    /// Whether it asks for more than a country and a vintage, by which lists of lots filter.
    package var needsSearch: Bool { kind != nil || offTaker != nil || minGrade != nil }
}
