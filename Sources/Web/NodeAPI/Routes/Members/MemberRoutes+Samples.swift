import Foundation
import Gateway
import Hummingbird
import Ledger
import LedgerSchema
import Primitives
import Wire

extension MemberRoutes {
    /// Not on the public port: it reads all energy of a period, and its body is a secret.
    func addSamples(to table: inout RouteTable) {
        table.add(
            .post, "/v1/samples/resolve",
            OpenAPI.Operation(
                summary: "The devices that a seed draws from the energy of an inspection's plan.",
                answer: .json(.ref("InspectionSample")),
                takes: ["application/json": .ref("SampleQuery")])
        ) { request, _ in
            let body: JSONMembers = try await JSONMembers(
                parsing: Self.json(of: request), names: ["plan", "before", "seed"])
            let plan: ProtoInspectionPlan = try body.value("plan", "a valid plan") { json in
                let plan: ProtoInspectionPlan? = .init(requested: json)
                return plan?.isValid == true ? plan : nil
            }
            let before: UInt64? =
                try body.has("before") ? body.value("before", "an entry") { $0.unsigned } : nil
            let sample: ProtoInspectionSample = try await gateway.sample(
                of: plan, before: before.map { LogIndex($0) }, seed: body.value("seed", .hash))
            let json: CanonicalJSON = CanonicalJSON(
                sample, as: InspectionActions.sample, network: gateway.network.hash)
            return Answer(json, .none).response(to: request)
        }
    }
}
