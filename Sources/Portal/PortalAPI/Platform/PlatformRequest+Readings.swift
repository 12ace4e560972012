import Client
import FairShares
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import LedgerSchema
import PortalCore
import PortalImports
import Primitives
import Wire

extension PlatformRequest {
    private static let readingsPerPage: Int = 15
    /// The bytes of a type, a unit or a time zone.
    private static let wordLimit: Int = 100

    func submitReadings() async throws -> Response {
        let device: NamedDevice = try await device(changedWith: .metering)
        let sent: [PlatformReading] = try await readings(of: device)
        let outcomes: [PlatformReading.Outcome] = try await Turn.waiting {
            try await service.batcher.record(sent, of: device.owner, with: caller.key)
        }
        var held: Set<LogIndex> = []
        var refused: [(index: Int, problem: ImportProblem)] = []
        for (index, outcome) in outcomes.enumerated() {
            switch outcome {
            case .recorded(let entry, _), .known(let entry): if let entry { held.insert(entry) }
            case .refused(let problem): refused.append((index, problem))
            }
        }
        var response: Response = Response(status: .created)
        if let (index, problem) = refused.first {
            let count: String =
                outcomes.count == 1
                ? ""
                : " \(outcomes.count - refused.count) of \(outcomes.count) readings are recorded."
            response = try PlatformError(
                .conflict, "reads[\(index)]: \(problem.platformText)\(count)",
                refusal: problem.number
            ).response()
        }
        if !held.isEmpty, let name = HTTPField.Name("Drec-Held") {
            response.headers[name] = held.sorted().map(\.urlText).joined(separator: ", ")
        }
        return response
    }

    private func readings(of device: NamedDevice) async throws -> [PlatformReading] {
        let members: [String: PlatformJSON] = body.json.members
        guard let items = members["reads"]?.items,
            (1...PlatformRecorder.batchSize).contains(items.count)
        else {
            throw PlatformError(
                .badRequest,
                "reads: must be an array of 1 to \(PlatformRecorder.batchSize) readings")
        }
        let shared: [String: PlatformJSON] = try ["type", "unit", "timezone"].reduce(into: [:]) {
            let word: String = members[$1]?.cell ?? ""
            guard word.utf8.count <= Self.wordLimit else { throw query.problem($1, "too long") }
            $0[$1] = .string(
                $1 == "timezone" ? PlatformCodes.zoneNames[word.lowercased()] ?? word : word)
        }
        let boundary: Timestamp? = try await chain.read { pages in
            try pages.lastRevision(of: device.id).map { Timestamp($0.value.countsFrom) }
        }
        do {
            return try readings(in: items, shared, of: device, boundary)
        } catch {
            // The request records nothing, and the sender's next delta must not take its time.
            let deltas: [SentReadings.Delta] = items.compactMap {
                $0.adding(shared).fields.delta(of: device, endingAt: "endtimestamp")
            }
            let signer: Signer = service.context.signer(device.owner, caller.key)
            _ = try sentReadings(of: device.owner).announce(
                deltas, from: signer.platformSender, at: client.clock.now)
            throw error
        }
    }

    private func sentReadings(of owner: AccountID) -> SentReadings {
        SentReadings(carryPath: service.context.signer(owner).carryPath, network: chain.network)
    }

    private func readings(
        in items: [PlatformJSON], _ shared: [String: PlatformJSON], of device: NamedDevice,
        _ boundary: Timestamp?
    ) throws -> [PlatformReading] {
        try items.enumerated().map { index, item in
            do {
                return try PlatformReading(
                    item.adding(shared).fields, times: ("starttimestamp", "endtimestamp"),
                    of: device, boundary: boundary)
            } catch let problem as RowProblem where shared[problem.column ?? ""] == nil {
                throw PlatformError(
                    .badRequest, "reads[\(index)].\(problem.column ?? ""): \(problem.message)")
            }
        }
    }

    func pageOfReadings() async throws -> PlatformJSON {
        guard query["readtype"]?.lowercased() != "accumulated" else {
            throw PlatformError(
                .notImplemented, "drec does not accumulate readings here. Add up the listed ones.")
        }
        let device: PlatformDevice = try await load(device().id)
        let page: PlatformPage = try PlatformPage(query, size: Self.readingsPerPage)
        let (items, total) = try await readings(of: device, period("start", "end"), page.rows)
        return [
            "historyread": .array(items.filter { $0.members["type"] == "History" }),
            "ongoing": .array(items.filter { $0.members["type"] != "History" }),
            "numberOfReads": .number(total), "numberOfPages": page.count(for: total),
            "currentPageNumber": .number(page.number), "timezone": .string(device.timeZone),
        ]
    }

    func ongoingReadings() async throws -> Response {
        let device: PlatformDevice = try await load(device().id)
        let wanted: ClosedRange<Timestamp> = try period("start", "end")
        let offset: Int = query["offset"] == nil ? 0 : Int(try query.number("offset"))
        let limit: Int = query["limit"] == nil ? 0 : Int(try query.number("limit"))
        guard device.created < wanted.upperBound else {
            return try PlatformJSON.array([]).response()
        }
        let period: ClosedRange<Timestamp> =
            max(wanted.lowerBound, Timestamp(device.created.rawValue + 1))...wanted.upperBound
        let total: Int = try await readings(of: device, period, 0..<0).total
        return stream((offset..<(limit == 0 ? .max : offset + limit)).clamped(to: 0..<total)) {
            try await readings(of: device, period, $0).items
        }
    }

    /// Scripts continue from this time, so it includes a first or refused delta, with no energy.
    func latestReading() async throws -> PlatformJSON {
        let device: PlatformDevice = try await load(device().id)
        let id: DeviceID = device.record.id
        let (latest, counter): (ReadWindow?, UInt64?) = try await chain.read {
            (
                try $0.reads(of: id, before: nil, limit: 1).first?.window,
                try $0.message(ProtoBaselineValue.self, for: .baseline(id))?.counterAt
            )
        }
        let ends: [UInt64?] = [
            latest?.end.rawValue, counter, device.record.value.countsFrom,
            try await store.deltaStarts(of: [id])[id]?.rawValue,
            try sentReadings(of: AccountID(device.record.value.owner))
                .latestDelta(of: id, by: .platform)?.rawValue,
        ]
        let end: Timestamp = Timestamp(ends.compactMap(\.self).max() ?? 0)
        guard end.rawValue > 0 else { throw PlatformError(.badRequest, "Read not found") }
        return [
            "externalId": .string(device.name), "timestamp": .time(end), "enddate": .time(end),
            "value": .number(latest?.end == end ? latest?.energy.rawValue : 0),
        ]
    }

    private func readings(
        of device: PlatformDevice, _ period: ClosedRange<Timestamp>, _ rows: Range<Int>
    )
        async throws -> (items: [PlatformJSON], total: Int)
    {
        try await chain.read { pages in
            let (reads, total) = try pages.reads(of: device.record.id, ending: period, rows: rows)
            let items: [PlatformJSON] = try reads.map { read in
                let start: PlatformJSON = .time(read.window.start)
                let end: PlatformJSON = .time(read.window.end)
                return [
                    "externalId": .string(device.name),
                    "type": .string(device.type(of: read.window)),
                    "value": .number(read.window.energy.rawValue), "unit": "Wh",
                    "startDate": start, "startdate": start, "endDate": end, "enddate": end,
                    "timestamp": end, "certified": .flag(try pages.isIssued(read)),
                ]
            }
            return (items, total)
        }
    }
}
