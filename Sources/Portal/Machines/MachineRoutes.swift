import Client
import Foundation
import HTTPTypes
import Hummingbird
import Ledger
import NIOCore
import Primitives
import Wire

/// What programs do with a token: hand in devices and readings, pass certificates on, use them,
/// reserve energy.
struct MachineRoutes: Sendable {
    let routes: PortalRoutes

    func add(to router: Router<some RequestContext>) {
        router.post("/v1/acting/{account}/{what}") { request, context in
            try await answer(request) { machine in
                let text = context.parameters.get("account") ?? ""
                guard let account = AccountID(argument: text) else {
                    throw MachineAnswer.problem(
                        .notFound, "\(text) is not an account number. Example: A17")
                }
                let what = context.parameters.get("what") ?? ""
                guard let (role, make) = things[what] else {
                    throw MachineAnswer.problem(
                        .notFound,
                        "\(what) must be one of \(things.keys.sorted().joined(separator: ", ")).")
                }
                guard try await routes.entrance.may(machine, role, for: account) else {
                    throw MachineAnswer.problem(
                        .forbidden, "This token may not do that for \(account).")
                }
                return try await make(account, machine, request)
            }
        }
        router.get("/v1/jobs/{id}") { request, context in
            try await answer(request) { machine in
                try state(of: try await job(context.parameters.get("id"), machine))
            }
        }
        router.get("/v1/jobs/{id}/refused.csv") { request, context in
            guard let machine = try await machine(request),
                let job = try? await job(context.parameters.get("id"), machine),
                let bytes = try? KeyFile.readFile(
                    routes.jobs.files.refusals(job.id), limit: 2 * Upload.byteLimit)
            else { return MachineAnswer.problem(.notFound, "There are no such rows.").response }
            return PortalAnswer.file(bytes, name: "refused-\(job.id).csv")
                .response(for: nil, isSecure: false)
        }
    }

    /// What can be sent, the role that it needs, and what is done with it.
    private var things:
        [String: (
            KeyRoles, (AccountID, Machine, Request) async throws -> MachineAnswer
        )]
    {
        [
            "devices": (.devices, { try await file(.devices, $0, $1, $2) }),
            "reads": (.metering, { try await file(.reads, $0, $1, $2) }),
            "trades": (.trading, { try await deed(.transfer, $0, $1, $2) }),
            "redemptions": (.trading, { try await deed(.use, $0, $1, $2) }),
            "reservations": (.trading, { try await reservation($0, $1, $2) }),
        ]
    }

    private func machine(_ request: Request) async throws -> Machine? {
        let words = (request.headers[.authorization] ?? "").split(separator: " ")
        guard words.count == 2, words[0].lowercased() == "bearer" else { return nil }
        return try await routes.entrance.machine(String(words[1]))
    }

    private func answer(
        _ request: Request, _ make: (Machine) async throws -> MachineAnswer
    ) async throws -> Response {
        do {
            guard let machine = try await machine(request) else {
                throw MachineAnswer.problem(
                    .unauthorized,
                    """
                    Send a token: Authorization: Bearer drec_…. An administrator creates one under \
                    People; a revoked token no longer works.
                    """)
            }
            return try await make(machine).response
        } catch let answer as MachineAnswer {
            return answer.response
        } catch ClientFailure.refused(let reason) {
            return MachineAnswer.problem(.conflict, reason.description).response
        } catch let failure as ClientFailure {
            return MachineAnswer.problem(.serviceUnavailable, "\(failure)").response
        } catch let full as UploadQuota.Exceeded {
            return MachineAnswer.problem(.tooManyRequests, full.description).response
        } catch let error where FullDisk.isCause(of: error) {
            return MachineAnswer.problem(.serviceUnavailable, FullDisk.advice).response
        }
    }

    /// Does something once for each Idempotency-Key; the path of its result.
    ///
    /// - Parameters:
    ///   - content: the request's body. A key that comes with another one is a mistake.
    ///   - scope: where the ledger shows the operation, if it signs one transaction.
    func once(
        _ request: Request, _ machine: Machine, _ content: [UInt8], scope: Outbox.Scope? = nil,
        _ make: () async throws -> String
    ) async throws -> String {
        guard let name = HTTPField.Name("Idempotency-Key"), let key = request.headers[name] else {
            return try await make()
        }
        let number = Digest.sha256(machine.token + Array(key.utf8)).bytes
        let mark = Digest.sha256(Array(request.uri.description.utf8) + content).bytes.hex
        let reused = MachineAnswer.problem(
            .unprocessableContent,
            "This Idempotency-Key was already used for a different request; nothing was done.")
        let answer: String?
        do {
            answer = try await routes.entrance.outbox.once(
                Outbox.Operation(number: number, request: mark, scope: scope),
                recovered: { "\(mark) /v1/entries/\($0.entry.rawValue)" },
                work: { "\(mark) \(try await make())" })
        } catch is Outbox.OtherRequest {
            throw reused
        }
        guard let parts = answer?.split(separator: " ") else {
            throw MachineAnswer.problem(
                .conflict, "A request with this Idempotency-Key is running. Try again.")
        }
        guard parts.count == 2, parts[0] == mark else { throw reused }
        return String(parts[1])
    }

    // MARK: Certificates

    /// What the form for people asks, by what programs call it.
    private static func names(_ kind: CertificateDeed.Kind) -> [String: String] {
        let more =
            kind == .transfer ? ["to"] : ["beneficiary", "location", "purpose", "period"]
        return [
            "kilowattHours": "amount", "vintage": "year", "madeIn": "made", "madeFor": "madeFor",
            "madeBy": "madeBy",
        ].merging(more.map { ($0, $0) }) {
            $1
        }
    }

    private func deed(
        _ kind: CertificateDeed.Kind, _ account: AccountID, _ machine: Machine,
        _ request: Request
    ) async throws -> MachineAnswer {
        let scope = Outbox.Scope(key: machine.key.publicKey, account: account, action: kind.action)
        return try await sign(MachineRoutes.names(kind), scope, machine, request) { values in
            var values = values
            values.add(kind.rawValue, as: "deed")
            return try await routes.deed(values, of: account).checked()
        }
    }

    private func reservation(
        _ account: AccountID, _ machine: Machine, _ request: Request
    ) async throws -> MachineAnswer {
        let names = ReservationWish.names.map { ($0 == "amount" ? "kilowattHours" : $0, $0) }
        let scope = Outbox.Scope(key: machine.key.publicKey, account: account, action: "reserve")
        return try await sign(Dictionary(names) { $1 }, scope, machine, request) { values in
            let wish = try await ReservationWish(values, of: account, routes.client)
            if let reason = wish.problems[""] { throw ClientFailure.refused(reason) }
            guard let terms = wish.terms else {
                throw CertificateDeed.Wrong(problems: wish.problems)
            }
            return .reserve(terms)
        }
    }

    /// Signs what an object in JSON asks for, as if it were a form.
    ///
    /// - Parameter names: the form's fields, by what programs call them.
    private func sign(
        _ names: [String: String], _ scope: Outbox.Scope, _ machine: Machine, _ request: Request,
        _ make: (FormValues) async throws -> ProtoTransactionBody.OneOf_Action
    ) async throws -> MachineAnswer {
        let body = try await request.body.collect(upTo: FormValues.byteLimit)
        let bytes = Data(body.readableBytesView)
        guard let object = try? JSONSerialization.jsonObject(with: bytes) as? [String: Any] else {
            throw MachineAnswer.problem(.badRequest, "The body is not a JSON object.")
        }
        var values = FormValues()
        for (name, value) in object {
            guard let field = names[name] else {
                let known = names.keys.sorted().joined(separator: ", ")
                throw MachineAnswer.problem(.badRequest, "\(name) must be one of \(known).")
            }
            guard value is String || value is NSNumber else {
                throw MachineAnswer.problem(.badRequest, "\(name) must be a string or a number.")
            }
            values.add("\(value)", as: field)
        }
        let path: String
        do {
            path = try await once(request, machine, Array(bytes), scope: scope) {
                let receipt = try await routes.jobs.signer(scope.account, machine.key)
                    .submit(try await make(values), channel: .api)
                return "/v1/entries/\(receipt.index.rawValue)"
            }
        } catch ClientFailure.unsettled(let transaction, _) {
            path = "/v1/transactions/\(transaction)"
        } catch let wrong as CertificateDeed.Wrong {
            var fields: [String: String] = [:]
            for (field, problem) in wrong.problems {
                fields[names.first { $0.value == field }?.key ?? field] = problem
            }
            throw MachineAnswer.problem(
                .unprocessableContent, "The request is invalid; nothing was done.",
                fields: fields)
        }
        guard let entry = path.split(separator: "/").last.flatMap({ Int64($0) }) else {
            return MachineAnswer(.accepted, ["transaction": .string(path)], location: path)
        }
        return MachineAnswer(.ok, ["entry": .integer(entry)], location: path)
    }
}
