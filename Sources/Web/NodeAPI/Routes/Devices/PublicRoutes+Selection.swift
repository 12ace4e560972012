import Gateway
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Finding energy: what can be reserved, and what an account has of some origin.
extension PublicRoutes {
    func addSelection(to table: inout RouteTable) {
        table.read(
            "/v1/selection",
            "Devices by their current properties, as many as one reservation can request.",
            as: DeviceSelection.fields,
            taking: [
                "country", "kind", "offTaker", "owner", "leastWatts", "mostWatts",
                "commissionedFrom", "freeFrom", "freeUntil", "buyer", "after", "region", "reviewed",
                "page",
            ]
        ) { asked in
            var criteria = try await origins(asked)
            criteria.owner = try asked.value("owner", .account)
            criteria.leastWatts = try asked.value("leastWatts", .number)
            criteria.mostWatts = try asked.value("mostWatts", .number)
            criteria.commissionedFrom = try time(asked, "commissionedFrom")
            criteria.freeFrom = try time(asked, "freeFrom")
            criteria.freeUntil = try time(asked, "freeUntil")
            criteria.buyer = try asked.value("buyer", .account)
            criteria.after = try asked.value("after", .number)
            return try await gateway.selection(criteria)
        }
        table.read(
            "/v1/accounts/{id}/matching",
            "Its active D-RECs that are wholly of some origin, the oldest first.",
            as: EnergyAnswers.matching, id: .account,
            taking: [
                "kilowattHours", "country", "vintage", "kind", "offTaker", "minGrade", "cursor",
            ]
        ) { asked in
            let owner = try await account(asked).id
            var origin = EnergyOrigin()
            origin.country = try country(asked)
            origin.kind = try asked.value("kind", .choice)
            origin.offTaker = try asked.value("offTaker", .choice)
            origin.minGrade = try asked.value("minGrade", .choice)
            origin.vintage = try asked.value("vintage", .number).map { UInt32(clamping: $0) }
            let count = try asked.value("kilowattHours", .number) ?? .max
            let after = try asked.value("cursor", RequestParameters.cursorText) { LotPosition($0) }
            return try await gateway.matching(origin, of: owner, atMost: count, after: after)
        }
    }

    /// A single value uses the index; several are compared with each device.
    private func origins(_ asked: RequestParameters) async throws -> DeviceCriteria {
        var criteria: DeviceCriteria = DeviceCriteria()
        var several: Set<String> = Set(asked.query.filter { $0.value.contains(",") }.keys)
        if asked.parameter("region") != nil { several.formUnion(["region", "country"]) }
        criteria.origins = try OriginFilter { several.contains($0) ? asked.parameter($0) : nil }
        if !several.contains("country") { criteria.country = try country(asked) }
        if !several.contains("kind") { criteria.kind = try asked.value("kind", .choice) }
        if !several.contains("offTaker") {
            criteria.offTaker = try asked.value("offTaker", .choice)
        }
        criteria.isReviewed = try asked.value("reviewed", .flag) ?? false
        if let page = try asked.value("page", .entry) {
            criteria.among =
                try await gateway.market?.page(page)?.devices.all ?? DeviceRanges(kept: [])
        }
        return criteria
    }

    func country(_ asked: RequestParameters) throws -> CountryCode? {
        try asked.value("country", "a country’s code, such as KEN") { CountryCode($0) }
    }

    private func time(_ asked: RequestParameters, _ name: String) throws -> Timestamp? {
        try asked.value(name, .number).map { Timestamp($0) }
    }
}
