import Gateway
import LedgerSchema
import Primitives

extension PublicRoutes {
    func addInspections(to table: inout RouteTable) {
        table.list(InspectionRecord.self, "Random inspections, newest first.")
        table.item(InspectionRecord.self, "An inspection.", called: "inspection")
        table.item(
            "/v1/inspections/{id}/visits", "An inspection's findings, and its published sample.",
            as: InspectionRecord.visitFields, called: "inspection", by: .entry
        ) { try await gateway.item($0.rawValue) }
        table.read(
            "/v1/inspected-energy", "Each inspector's latest inspection of the D-RECs `ranges`.",
            as: InspectionCoverage.fields, taking: ["ranges"]
        ) { asked in
            let texts: [Substring] = (asked.parameter("ranges") ?? "").split(separator: ",")
            let ranges: [DRECRange] = texts.compactMap { TextForm.drecs.read(String($0)) }
            guard (1...InspectionCoverage.rangeLimit).contains(texts.count),
                ranges.count == texts.count
            else {
                throw Problem.badParameter(
                    "ranges", wanted: "up to 100 ranges with commas, such as DREC101-2021-42..99")
            }
            return try await gateway.inspections(covering: ranges)
        }
    }
}
