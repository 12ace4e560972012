package import Ledger
package import LedgerSchema
import Localization
package import Primitives
import Wire

/// Look-ups of 5,000 items per request, on the member port.
extension NodeClient {
    /// The devices that have these hashes of external ids. Unknown hashes are omitted.
    package func resolve(_ hashes: [Digest]) async throws -> [Digest: ResolvedDevice] {
        var devices: [Digest: ResolvedDevice] = [:]
        for batch in hashes.batched(upTo: DevicePeriod.requestLimit) {
            let body: CanonicalJSON = ["externalIdHashes": .array(batch.map { .string($0.hex) })]
            let found = try await post(body, to: MemberResource.resolvedDevices)
            try Self.check(found.index, below: batch.count, columns: found.columnLengths)
            for (row, index) in found.index.enumerated() {
                let claimed = found.meterClaimedUntil[row]
                devices[batch[index]] = ResolvedDevice(
                    id: DeviceID(found.device[row]), owner: AccountID(found.owner[row]),
                    country: found.country[row], capacityWatts: found.capacityWatts[row],
                    longitudeHundredths: found.longitudeHundredths[row],
                    commissioned: Timestamp(found.commissioned[row]),
                    registered: Timestamp(found.registered[row]),
                    effective: Timestamp(found.effective[row]),
                    meterClaimedUntil: claimed == 0 ? nil : Timestamp(claimed),
                    page: found.page[row], latitudeHundredths: found.latitudeHundredths[row],
                    source: found.source[row], nameHash: batch[index])
            }
        }
        return devices
    }

    /// The devices of each likeness. One with more devices than a response takes is omitted.
    func resolve(_ likenesses: [PlantLikeness]) async throws -> [PlantLikeness: [DeviceTwins.Twin]]
    {
        var (devices, open) = ([PlantLikeness: [DeviceTwins.Twin]](), likenesses[...])
        while !open.isEmpty {
            let batch = Array(open.prefix(DevicePeriod.requestLimit))
            let body: CanonicalJSON = ["likenesses": .array(batch.map { .string($0.hash.hex) })]
            let found = try await post(body, to: MemberResource.resolvedLikenesses)
            try Self.check([found.resolved], below: batch.count + 1, columns: [])
            try Self.check(found.index, below: found.resolved, columns: found.columnLengths)
            for likeness in batch.prefix(found.resolved) { devices[likeness] = [] }
            for (row, index) in found.index.enumerated() {
                devices[batch[index]]?.append(
                    DeviceTwins.Twin(
                        id: DeviceID(found.device[row]), owner: AccountID(found.owner[row]),
                        isActive: found.status[row] == ProtoDeviceStatus.active.rawValue,
                        isSold: found.buyer[row] > 0))
            }
            open.removeFirst(max(1, found.resolved))
        }
        return devices
    }

    /// The attested project of each device that feeds one without an end date.
    func openAssignments(of devices: [DeviceID]) async throws -> [DeviceID: OpenAssignment] {
        var assignments: [DeviceID: OpenAssignment] = [:]
        try await forEachAhead(devices.batched(upTo: DevicePeriod.requestLimit)) { batch in
            let body: CanonicalJSON = ["device": .array(batch.map { .unsigned($0.rawValue) })]
            return try await post(body, to: MemberResource.resolvedAssignments)
        } take: { batch, found in
            try Self.check(
                found.index, below: batch.count, columns: [found.project.count, found.start.count])
            for (row, index) in found.index.enumerated() {
                assignments[batch[index]] = OpenAssignment(
                    project: PoolID(found.project[row]), start: Timestamp(found.start[row]))
            }
        }
        return assignments
    }

    /// For each period the readings that overlap or touch it, latest first.
    package func resolve(_ periods: [DevicePeriod]) async throws -> [[RecordedReads.Read]] {
        var result: [[RecordedReads.Read]] = []
        while result.count < periods.count {
            let batch = Array(periods[result.count...].prefix(DevicePeriod.requestLimit))
            let found = try await readings(ofFirst: batch)
            // A single period with more readings than a response takes is read page by page.
            result += found.isEmpty ? [try await readings(touching: batch[0])] : found
        }
        return result
    }

    /// The same of one period, from the public port.
    func readings(touching period: DevicePeriod) async throws -> [RecordedReads.Read] {
        var found: [RecordedReads.Read] = []
        let before = min(.maximum, Timestamp(period.end.rawValue + 1))
        try await forEach(.readings(of: period.device, before: before)) { reading in
            // Readings never overlap, so all that follow end earlier still.
            guard reading.end >= period.start else { return false }
            found.append(RecordedReads.Read(reading))
            return true
        }
        return found
    }

    /// The latest reading of each of up to 5,000 devices that has one.
    package func latest(of devices: [DeviceID]) async throws -> [DeviceID: ReadRow] {
        let body: CanonicalJSON = ["device": .array(devices.map { .unsigned($0.rawValue) })]
        let found = try await post(body, to: MemberResource.latestReads)
        let rows = try Self.reads(in: found, of: devices).joined().map(\.row)
        return Dictionary(rows.map { ($0.device, $0) }) { first, _ in first }
    }

    /// The latest twelve months of each device that has readings, latest first.
    package func latestMonths(of devices: [DeviceID]) async throws -> [DeviceID: [V1.DeviceMonth]] {
        var months: [DeviceID: [V1.DeviceMonth]] = [:]
        var open: ArraySlice<DeviceID> = devices[...]
        while !open.isEmpty {
            let batch: [DeviceID] = Array(open.prefix(DevicePeriod.requestLimit))
            let body: CanonicalJSON = ["device": .array(batch.map { .unsigned($0.rawValue) })]
            let found = try await post(body, to: MemberResource.latestMonths)
            try Self.check([found.resolved - 1], below: batch.count, columns: [])
            try Self.check(found.index, below: found.resolved, columns: found.columnLengths)
            for (row, index) in found.index.enumerated() {
                months[batch[index], default: []].append(found[row])
            }
            open.removeFirst(found.resolved)
        }
        return months
    }

    private func readings(ofFirst periods: [DevicePeriod]) async throws -> [[RecordedReads.Read]] {
        func times(_ time: (DevicePeriod) -> Timestamp) -> CanonicalJSON {
            .array(periods.map { .unsigned(min(time($0), .maximum).rawValue) })
        }
        let body: CanonicalJSON = [
            "device": .array(periods.map { .unsigned($0.device.rawValue) }),
            "start": times(\.start), "end": times(\.end),
        ]
        let found = try await post(body, to: MemberResource.resolvedReads)
        return try Self.reads(in: found, of: periods.map(\.device))
    }

    private static func reads(in found: V1.ResolvedReads, of devices: [DeviceID]) throws
        -> [[RecordedReads.Read]]
    {
        try check([found.resolved], below: devices.count + 1, columns: [])
        try check(found.index, below: found.resolved, columns: found.columnLengths)
        var result = [[RecordedReads.Read]](repeating: [], count: found.resolved)
        for (row, index) in found.index.enumerated() {
            let reading = ReadRow(
                device: devices[index], start: Timestamp(found.start[row]),
                end: Timestamp(found.end[row]), energy: WattHours(found.wattHours[row]),
                kind: ProtoReadKind(rawValue: found.kind[row]) ?? .unspecified)
            result[index].append(
                .init(row: reading, entry: LogIndex(found.entry[row]), place: found.row[row]))
        }
        return result
    }

    func post<Value: Decodable>(
        _ body: CanonicalJSON, to resource: Resource<Value>, authorization: String? = nil
    ) async throws -> Value {
        let answer = try await send(
            .post, memberURL + resource.path, body: body.canonicalBytes, type: "application/json",
            authorization: authorization)
        guard answer.status == 200 else { throw failure(answer, resource.path) }
        return try resource.decode(answer.bytes)
    }

    /// A faulty node must not make the client read beyond an array.
    static func check(_ indices: [Int], below count: Int, columns: [Int]) throws {
        guard indices.allSatisfy((0..<count).contains), columns.allSatisfy({ $0 == indices.count })
        else { throw ClientFailure.failed(Phrase("The node's response is incomplete.")) }
    }
}
