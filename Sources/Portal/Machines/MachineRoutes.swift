import Client
import Crypto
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
    /// Largest question in JSON.
    private static let jsonLimit = 16 * 1_024 * 1_024
    /// How long an answer waits for a file to be recorded; later it is asked for.
    private static let patience: Duration = .seconds(10)

    let routes: PortalRoutes
    private var store: PortalStore { routes.store }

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
                try await state(of: try await job(context.parameters.get("id"), machine))
            }
        }
        router.get("/v1/jobs/{id}/refused.csv") { request, context in
            guard let machine = try await machine(request),
                let job = try? await job(context.parameters.get("id"), machine),
                let bytes = try? KeyFile.readFile(
                    routes.jobs.refusals(job.id), limit: 2 * Upload.byteLimit)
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
            return MachineAnswer.problem(.conflict, reason).response
        } catch let failure as ClientFailure {
            return MachineAnswer.problem(.serviceUnavailable, "\(failure)").response
        }
    }

    /// Does something once for each Idempotency-Key; the path of what came of it.
    ///
    /// - Parameter content: what was sent: a key that comes with something else is a mistake.
    private func once(
        _ request: Request, _ machine: Machine, _ content: [UInt8],
        _ make: () async throws -> String
    ) async throws -> String {
        guard let name = HTTPField.Name("Idempotency-Key"), let key = request.headers[name] else {
            return try await make()
        }
        let number = Digest.sha256(machine.token + Array(key.utf8)).bytes
        let mark = Digest.sha256(Array(request.uri.description.utf8) + content).bytes.hex
        let answer = try await store.once(number) { "\(mark) \(try await make())" }
        guard let parts = answer?.split(separator: " ") else {
            throw MachineAnswer.problem(
                .conflict, "A request with this Idempotency-Key is running. Try again.")
        }
        guard parts.count == 2, parts[0] == mark else {
            throw MachineAnswer.problem(
                .unprocessableContent,
                "This Idempotency-Key was already used for a different request; nothing was done.")
        }
        return String(parts[1])
    }

    // MARK: Files

    /// A table of devices or readings, recorded as one that a person uploads.
    private func file(
        _ kind: Job.Kind, _ account: AccountID, _ machine: Machine, _ request: Request
    ) async throws -> MachineAnswer {
        let query = FormValues(encoded: request.uri.query ?? "")
        let known = (kind == .reads ? ReadChoices.names : []) + ["replace"]
        if let other = query.filled.first(where: { !known.contains($0.name) }) {
            throw MachineAnswer.problem(
                .badRequest, "\(other.name) must be one of \(known.joined(separator: ", ")).")
        }
        let upload = routes.jobs.folder + "/upload-" + Seal.random(16).hex
        defer { try? FileManager.default.removeItem(atPath: upload) }
        let (size, content) = try await receive(request, to: upload)
        let path = try await once(request, machine, content) {
            let choices = ReadChoices(query, else: ReadChoices())
            let id = try await store.upload(
                "by a program", kind, size: size, for: account, machine.key.publicKey, choices,
                at: Entrance.now)
            try FileManager.default.moveItem(atPath: upload, toPath: routes.jobs.file(id))
            try await routes.jobs.start(
                id, machine.key, choices, replaces: query["replace"] == "yes")
            return "/v1/jobs/\(id)"
        }
        let id = path.split(separator: "/").last.map(String.init)
        let end = ContinuousClock.now + MachineRoutes.patience
        while true {
            let job = try await job(id, machine)
            guard job.state == .waiting, ContinuousClock.now < end else {
                return try await state(of: job)
            }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    /// Writes the body to a file, JSON as the table that it is; its size and hash.
    private func receive(
        _ request: Request, to path: String
    ) async throws -> (size: Int, hash: [UInt8]) {
        let isJSON = request.headers[.contentType]?.lowercased().contains("json") ?? false
        _ = FileManager.default.createFile(
            atPath: path, contents: nil, attributes: [.posixPermissions: 0o600])
        let handle = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
        defer { try? handle.close() }
        var (size, hash) = (0, SHA256())
        func write(_ bytes: some DataProtocol) throws {
            size += bytes.count
            guard size <= Upload.byteLimit else {
                throw MachineAnswer.problem(.contentTooLarge, "A file can be at most 100 MB.")
            }
            hash.update(data: bytes)
            try handle.write(contentsOf: bytes)
        }
        if isJSON {
            let body = try await request.body.collect(upTo: MachineRoutes.jsonLimit)
            guard let table = JSONTable.text(Data(body.readableBytesView)) else {
                throw MachineAnswer.problem(
                    .badRequest,
                    "The body is not an array of objects with strings and numbers, under at most "
                        + "\(JSONTable.nameLimit) different names.")
            }
            try write(Array(table.utf8))
        } else {
            for try await buffer in request.body { try write(buffer.readableBytesView) }
        }
        guard size > 0 else { throw MachineAnswer.problem(.badRequest, "The body is empty.") }
        return (size, Array(hash.finalize()))
    }

    private func job(_ id: String?, _ machine: Machine) async throws -> Job {
        guard let number = id.flatMap({ Int64($0) }), let job = try await store.job(number),
            job.publicKey == machine.key.publicKey
        else { throw MachineAnswer.problem(.notFound, "This token has no such job.") }
        return job
    }

    private func state(of job: Job) async throws -> MachineAnswer {
        let path = "/v1/jobs/\(job.id)"
        let hasRows = FileManager.default.fileExists(atPath: routes.jobs.refusals(job.id))
        let isOver = job.state != .waiting
        if job.state == .stopped, job.counts == Job.Counts() {
            // By the names that a program gives the choices.
            let reason = job.reason.replacing(/--([a-z-]+) ([A-Za-z]+)/) { "?\($0.1)=\($0.2)" }
                .replacing("--", with: "?")
            throw MachineAnswer.problem(.unprocessableContent, reason)
        }
        let states: [Job.State: CanonicalJSON] = [.done: "done", .stopped: "stopped"]
        return MachineAnswer(
            isOver ? .ok : .accepted,
            [
                "job": .string(path), "state": states[job.state] ?? "working",
                "recorded": .integer(Int64(job.counts.recorded)),
                "known": .integer(Int64(job.counts.known)),
                "refused": .integer(Int64(job.counts.refused)),
                "refusedRows": isOver && hasRows ? .string(path + "/refused.csv") : .null,
                "reason": job.reason.isEmpty ? .null : .string(job.reason),
            ], location: path)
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
        try await sign(MachineRoutes.names(kind), account, machine, request) { values in
            var values = values
            values.add(kind.rawValue, as: "deed")
            return try await routes.deed(values, of: account).checked()
        }
    }

    private func reservation(
        _ account: AccountID, _ machine: Machine, _ request: Request
    ) async throws -> MachineAnswer {
        let names = ReservationWish.names.map { ($0 == "amount" ? "kilowattHours" : $0, $0) }
        return try await sign(Dictionary(names) { $1 }, account, machine, request) { values in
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
        _ names: [String: String], _ account: AccountID, _ machine: Machine, _ request: Request,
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
            path = try await once(request, machine, Array(bytes)) {
                let action = try await make(values)
                do {
                    let receipt = try await routes.jobs.signer(account, machine.key)
                        .submit(action, channel: .api)
                    return "/v1/entries/\(receipt.index.rawValue)"
                } catch ClientFailure.unsettled(let transaction, _) {
                    return "/v1/transactions/\(transaction)"
                }
            }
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
