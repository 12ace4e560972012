import Gateway
import Hummingbird
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Look-ups for a whole batch of an import. Responses are columns of plain numbers, since objects
/// with formatted times cost more than the import itself.
extension MemberRoutes {
    private static let deviceColumns: [String: @Sendable (DeviceRecord) -> CanonicalJSON] = [
        "device": { .unsigned($0.id.rawValue) },
        "owner": { .unsigned($0.value.owner) },
        "country": { .string($0.value.details.country) },
        "capacityWatts": { .unsigned($0.value.details.capacityWatts) },
        "longitudeHundredths": { .integer(Int64($0.value.details.longitudeE2)) },
        "latitudeHundredths": { .integer(Int64($0.value.details.latitudeE2)) },
        "source": { .integer(Int64($0.value.details.source.rawValue)) },
        "commissioned": { .unsigned($0.value.details.commissioned) },
        "registered": { .unsigned($0.value.registered) },
        "effective": { .unsigned($0.effective.rawValue) },
        "meterClaimedUntil": { .unsigned($0.meterClaimedUntil) },
    ]

    private static let twinColumns: [String: @Sendable (DeviceRecord) -> CanonicalJSON] = [
        "device": { .unsigned($0.id.rawValue) },
        "owner": { .unsigned($0.value.owner) },
        "buyer": { .unsigned($0.value.buyer) },
        "status": { .integer(Int64($0.value.status.rawValue)) },
    ]

    private static let assignmentColumns: [String: @Sendable (OpenAssignment) -> CanonicalJSON] = [
        "project": { .unsigned($0.project.rawValue) },
        "start": { .unsigned($0.start.rawValue) },
    ]

    private static let readColumns: [String: @Sendable (ReadRecord) -> CanonicalJSON] = [
        "start": { .unsigned($0.window.start.rawValue) },
        "end": { .unsigned($0.window.end.rawValue) },
        "wattHours": { .unsigned($0.window.energy.rawValue) },
        "kind": { .integer(Int64($0.window.kind.rawValue)) },
        "entry": { .unsigned($0.entry.rawValue) },
        "row": { .integer(Int64($0.row)) },
    ]

    func addResolving(to table: inout RouteTable) {
        table.add(
            .post, "/v1/devices/resolve",
            OpenAPI.Operation(
                summary: "The devices of up to 5,000 external ids.",
                answer: .json(.ref("ResolvedDevices")),
                takes: ["application/json": .ref("ExternalIds")])
        ) { request, _ in
            let hashes = try await Self.hashes("externalIdHashes", in: request)
            let found = try await gateway.devices(externalIDs: hashes).map { $0.map { [$0] } ?? [] }
            let pages: [DeviceID: MarketListing.Page] =
                try await gateway.market?.pages(of: found.flatMap(\.self)) ?? [:]
            var columns = Self.deviceColumns
            columns["page"] = { .unsigned(pages[$0.id]?.record.number.rawValue ?? 0) }
            return Answer(Self.columns(columns, of: found), .none).response(to: request)
        }
        table.add(
            .post, "/v1/likenesses/resolve",
            OpenAPI.Operation(
                summary: "The devices that have up to 5,000 likenesses.",
                answer: .json(.ref("ResolvedLikenesses")),
                takes: ["application/json": .ref("Likenesses")])
        ) { request, _ in
            let found = try await devices(ofLikenesses: Self.hashes("likenesses", in: request))
            return Answer(Self.columns(Self.twinColumns, of: found), .none).response(to: request)
        }
        table.add(
            .post, "/v1/assignments/resolve",
            OpenAPI.Operation(
                summary: "The attested projects that up to 5,000 devices feed without an end date.",
                answer: .json(.ref("ResolvedAssignments")),
                takes: ["application/json": .ref("DeviceNumbers")])
        ) { request, _ in
            let devices = try await Self.numbers("device", in: request).map { DeviceID($0) }
            let found = try await gateway.openAssignments(of: devices).map { $0.map { [$0] } ?? [] }
            return Answer(Self.columns(Self.assignmentColumns, of: found), .none)
                .response(to: request)
        }
        addReadings(to: &table)
        addMonths(to: &table)
        addSamples(to: &table)
    }

    private func addReadings(to table: inout RouteTable) {
        table.add(
            .post, "/v1/reads/resolve",
            OpenAPI.Operation(
                summary: "The readings that overlap or touch up to 5,000 periods of devices.",
                answer: .json(.ref("ResolvedReads")),
                takes: ["application/json": .ref("DevicePeriods")])
        ) { request, _ in
            let found = try await gateway.reads(
                touching: Self.periods(in: MemberRoutes.json(of: request)),
                limit: DevicePeriod.readingLimit)
            return Answer(Self.columns(Self.readColumns, of: found), .none).response(to: request)
        }
        table.add(
            .post, "/v1/reads/latest",
            OpenAPI.Operation(
                summary: "The latest reading of each of up to 5,000 devices.",
                answer: .json(.ref("ResolvedReads")),
                takes: ["application/json": .ref("DeviceNumbers")])
        ) { request, _ in
            var found: [[ReadRecord]] = []
            for id in try await Self.numbers("device", in: request) {
                found.append(
                    try await gateway.reads(of: DeviceID(id), in: nil, before: nil, limit: 1))
            }
            return Answer(Self.columns(Self.readColumns, of: found), .none).response(to: request)
        }
        table.add(
            .post, "/v1/entries/resolve",
            OpenAPI.Operation(
                summary: "The readings that up to 5,000 entries recorded.",
                answer: .json(.ref("ResolvedEntries")),
                takes: ["application/json": .ref("EntryNumbers")])
        ) { request, _ in
            let found = try await readings(ofEntries: Self.numbers("entry", in: request))
            return Answer(found, .none).response(to: request)
        }
    }

    /// The devices of the first likenesses, as far as a response has room for all of them.
    private func devices(ofLikenesses hashes: [Digest]) async throws -> [[DeviceRecord]] {
        var (found, room): ([[DeviceRecord]], Int) = ([], DevicePeriod.readingLimit)
        for hash in hashes where room > 0 {
            var query = ListQuery<DeviceRecord>()
            query[.deviceLikeness] = .number(hash.word0)
            let page = try await gateway.list(query, behind: nil, limit: room)
            guard page.next == nil else { break }
            room -= page.items.count
            // The index also has the likenesses of earlier revisions.
            found.append(page.items.filter { PlantLikeness($0.value.details)?.hash == hash })
        }
        return found
    }

    private func readings(ofEntries entries: [UInt64]) async throws -> CanonicalJSON {
        var (found, channels): ([[ReadRecord]], [CanonicalJSON]) = ([], [])
        var room = DevicePeriod.readingLimit
        for entry in entries.map({ LogIndex($0) }) {
            let reads = try await gateway.reads(by: entry, from: 0, limit: room + 1) ?? []
            // An entry without readings costs something too.
            room -= max(reads.count, 1)
            guard room >= 0 else { break }
            found.append(reads)
            let channel =
                reads.isEmpty ? nil : try await gateway.transaction(at: entry)?.body.channel
            channels.append(.integer(Int64(channel?.rawValue ?? 0)))
        }
        var columns = Self.readColumns.filter { !["entry", "row"].contains($0.key) }
        columns["device"] = { .unsigned($0.window.device.rawValue) }
        return Self.columns(columns, of: found).with(["channel": .array(channels)])
    }

    static func numbers(_ name: String, in request: Request) async throws -> [UInt64] {
        try await JSONMembers(parsing: json(of: request), names: [name])
            .column(name, of: "numbers") { $0.unsigned }
    }

    private static func hashes(_ name: String, in request: Request) async throws -> [Digest] {
        try await JSONMembers(parsing: json(of: request), names: [name])
            .column(name, of: "hashes") { $0.string.flatMap { Digest(hex: $0) } }
    }

    private static func periods(in bytes: [UInt8]) throws -> [DevicePeriod] {
        let body = try JSONMembers(parsing: bytes, names: ["device", "start", "end"])
        func times(_ name: String) throws -> [Timestamp] {
            try body.column(name, of: "times in seconds since 1970") { json in
                json.unsigned.flatMap { $0 <= Timestamp.maximum.rawValue ? Timestamp($0) : nil }
            }
        }
        let devices = try body.column("device", of: "numbers of devices") { $0.unsigned }
        let (starts, ends) = (try times("start"), try times("end"))
        guard starts.count == devices.count, ends.count == devices.count else {
            throw Problem.badBody("#", "The columns differ in length.")
        }
        return try devices.indices.map { index in
            guard starts[index] <= ends[index] else {
                throw Problem.badBody("#/end/\(index)", "It lies before its start.")
            }
            return DevicePeriod(DeviceID(devices[index]), from: starts[index], to: ends[index])
        }
    }

    /// - Parameter results: the records of each item of the request, from the first one on.
    static func columns<Record>(
        _ columns: [String: @Sendable (Record) -> CanonicalJSON], of results: [[Record]]
    ) -> CanonicalJSON {
        let records = results.flatMap(\.self)
        let indices = results.enumerated().flatMap { index, found in
            repeatElement(CanonicalJSON.integer(Int64(index)), count: found.count)
        }
        return CanonicalJSON.object(columns.mapValues { .array(records.map($0)) })
            .with(["index": .array(indices), "resolved": .integer(Int64(results.count))])
    }
}

extension JSONMembers {
    func column<Value>(
        _ name: String, of values: String, atMost limit: Int = DevicePeriod.requestLimit,
        _ read: (CanonicalJSON) -> Value?
    ) throws -> [Value] {
        try value(name, "a list of at most \(limit) \(values)") { json in
            guard let items = json.array, items.count <= limit else { return nil }
            let column = items.compactMap(read)
            return column.count == items.count ? column : nil
        }
    }
}
