import Gateway
import Hummingbird
import LedgerSchema
import Primitives

/// The latest months of many devices, for pages that draw a chart of each.
extension MemberRoutes {
    private static let monthsPerDevice: Int = 12

    private static let monthColumns: [String: @Sendable (DeviceMonthRecord) -> CanonicalJSON] = [
        "month": { .string($0.month.text) },
        "dayWattHours": { .array($0.days.map { .unsigned($0) }) },
        "dayLimitWattHours": { .unsigned($0.dayLimit) },
        "monthLimitWattHours": { .unsigned($0.monthLimit) },
        "expectedFromWattHours": { .unsigned($0.expected?.lowerBound ?? 0) },
        "expectedToWattHours": { .unsigned($0.expected?.upperBound ?? 0) },
    ]

    func addMonths(to table: inout RouteTable) {
        table.add(
            .post, "/v1/months/latest",
            OpenAPI.Operation(
                summary: "The latest twelve months of each of up to 5,000 devices.",
                answer: .json(.ref("ResolvedMonths")),
                takes: ["application/json": .ref("DeviceNumbers")])
        ) { request, _ in
            let devices: [UInt64] = try await Self.numbers("device", in: request)
            var found: [[DeviceMonthRecord]] = []
            for id in devices.prefix(DevicePeriod.readingLimit / Self.monthsPerDevice) {
                found.append(
                    try await gateway.months(
                        of: DeviceID(id), before: nil, limit: Self.monthsPerDevice))
            }
            return Answer(Self.columns(Self.monthColumns, of: found), .none).response(to: request)
        }
    }
}
