import Primitives

extension AccountTotals: Described {
    package static let fields = Fields<AccountTotals>("AccountTotals") {
        Field("year", "Year", .small, about: "The year of `months`.") { $0.year }
        Field("clients", "Clients", .number, about: "Accounts that it may act for.") { $0.clients }
        Field("devices", "Devices", .record(deviceFields)) { $0.devices }
        Field("months", "Months", .list(.record(monthFields))) { $0.months }
        Field("vintages", "Vintages", .list(.record(vintageFields))) { $0.vintages }
        Field("work", "Open work", .record(workFields)) { $0.work }
        Field("settledFrozenKilowattHours", "Replaced", .later(.kilowattHours)) {
            $0.settled[.frozen]
        }
        Field("settledRedeemedKilowattHours", "Replaced", .later(.kilowattHours)) {
            $0.settled[.redeemedFrozen]
        }
    }

    private static let deviceFields = Fields<DeviceCounts>("DeviceCounts") {
        DeviceActivity.allCases.map { activity in
            Field<DeviceCounts>(activity.rawValue, "Devices", .number) { $0[activity] }
        }
        Field(
            "lastReadingDay", "Last reading", .timeOrNone,
            about: "The start of the last day (UTC) that a reading covers."
        ) { $0.lastReadingDay?.rawValue ?? 0 }
    }

    private static let monthFields = Fields<GenerationMonth>("GenerationMonth") {
        Field("month", "Month", .month) { $0.month }
        Field("wattHours", "Energy", .wattHours, about: "Of all readings, issued or not.") {
            $0.wattHours
        }
        Field("expectedWattHours", "Expected", .wattHours, about: "For the days with readings.") {
            $0.expectedWattHours
        }
    }

    private static let vintageFields = Fields<VintageTotals>("VintageTotals") {
        Field("vintage", "Vintage", .small) { $0.vintage }
        Field(
            "issuedWattHours", "Issued", .wattHours,
            about: "For its devices, whoever holds it now. Excludes withdrawn and frozen energy."
        ) { $0.issuedWattHours }
        HoldingState.allCases.map { state in
            Field<VintageTotals>(state.field, "Energy", .kilowattHours) { $0[state] }
        }
    }

    private static let workFields = Fields<[OpenWork: UInt64]>("OpenWork") {
        OpenWork.allCases.map { work in
            Field<[OpenWork: UInt64]>(work.rawValue, "Open work", .number, about: work.about) {
                $0[work] ?? 0
            }
        }
    }
}
