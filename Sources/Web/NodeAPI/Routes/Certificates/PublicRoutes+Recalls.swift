import Gateway
import Ledger
import LedgerSchema
import Primitives

extension PublicRoutes {
    func addRecalls(to table: inout RouteTable) {
        table.list(RecallRecord.self, "Recalls of false D-RECs, newest first.")
        table.item(RecallRecord.self, "A recall.", called: "recall")
        table.item(
            "/v1/recalls/{id}/holders", "The holders of a recall's D-RECs.",
            as: RecallScope.fields, called: "recall", by: .entry
        ) { try await gateway.scope(ofRecall: $0) }
        table.read(
            "/v1/replacements", "The D-RECs that `producer` can give for recalled ones.",
            as: RecallScope.fields, taking: ["producer", "devices"]
        ) { asked in
            guard let producer = try asked.value("producer", .account) else {
                throw Problem.badParameter("producer", wanted: "an account, such as A17")
            }
            return try await gateway.replacements(
                of: producer, from: asked.parameter("devices") == nil ? nil : asked.devices())
        }
        table.read(
            "/v1/recall-plan", "The D-RECs that a recall of the readings of `devices` must name.",
            as: RecallScope.fields, taking: ["devices", "start", "end", "document"]
        ) { asked in
            func time(_ name: String) throws -> Timestamp? {
                try asked.value(name, .number).map { min(Timestamp($0), .maximum) }
            }
            var readings: FalseReadings = try FalseReadings(
                of: asked.devices(), from: time("start"), until: time("end"))
            readings.document = try asked.value("document", .entry)
            return try await gateway.scope(of: readings)
        }
    }
}
