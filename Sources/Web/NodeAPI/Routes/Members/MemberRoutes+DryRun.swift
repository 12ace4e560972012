import Gateway
import Hummingbird
import Ledger
import Primitives
import Wire

extension MemberRoutes {
    func dryRun(_ request: Request) async throws -> Response {
        let bytes: [UInt8] = try await Self.json(of: request, limit: Self.stepsLimit)
        let json: CanonicalJSON = try JSONMembers.json(bytes, limit: Self.stepsLimit)
        let answer: CanonicalJSON
        if json.object?["steps"] != nil {
            answer = try await dryRun(steps: JSONMembers(json, names: ["steps"]))
        } else {
            answer = try await dryRun(DryRunOrder(json))
        }
        return Answer(answer, .none).response(to: request)
    }

    /// Which rows the rules would refuse, the others being accepted; or the rows' grades.
    private func dryRun(_ order: DryRunOrder) async throws -> CanonicalJSON {
        var answer: [String: CanonicalJSON] = [
            "account": .id(order.account),
            "rows": .integer(Int64(order.rows.count + order.devices.count)),
        ]
        var refusals: [RowRefusal] = []
        if !order.devices.isEmpty {
            refusals = try await gateway.dryRun(devices: order.devices, of: order.account)
        } else if let spent = order.spentAllowance {
            let outcomes: [RowOutcome] = try await gateway.dryRun(
                grading: order.rows, of: order.account, spent: spent)
            answer["outcomes"] = .array(outcomes.map { .string($0.name) })
            answer["facilities"] = .array(outcomes.map(\.facility))
        } else {
            let found: ReadsDryRun = try await gateway.dryRun(
                reads: order.rows, of: order.account, replacing: order.replaced,
                isDeferred: order.isDeferred, takesEvidence: order.takesEvidence)
            refusals = found.refusals
            if found.lostWattHours > 0 { answer["lostWattHours"] = .unsigned(found.lostWattHours) }
        }
        answer["refused"] = .array(refusals.map { CanonicalJSON(row: $0.row, $0.refusal) })
        return .object(answer)
    }
}

extension RowOutcome {
    /// A dry run sees no signatures of meters, so energy is reviewed at best.
    fileprivate var name: String {
        switch self {
        case .issued(let grade, _): grade == .declared ? "declared" : "reviewed"
        case .waiting: "waiting"
        case .paused: "paused"
        }
    }

    fileprivate var facility: CanonicalJSON {
        guard case .issued(_, let pool?) = self else { return .null }
        return .string(pool.description)
    }
}

extension CanonicalJSON {
    /// A row that the rules refuse, in the words of a problem document.
    init(row: Int, _ refusal: Refusal) {
        var members = refusal.members
        members["row"] = .integer(Int64(row))
        members["code"] = .string(refusal.code.name)
        members["title"] = .string(refusal.code.sentence)
        members["detail"] = .string(refusal.detail)
        members["pointer"] = .string(refusal.pointer)
        self = .object(members)
    }
}
