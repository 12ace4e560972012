import Client
import HTTPTypes
import Intake
import Ledger
import LedgerSchema
import PortalCore
import PortalImports
import Primitives
import Wire
import Workflows

extension PlatformRequest {
    private static let itemsPerPage: Int = 10
    private static let nameLimit: Int = 200
    private static let frequencies: [String] = [
        "hourly", "daily", "weekly", "monthly", "quarterly",
    ]

    func reserve() async throws -> PlatformJSON {
        let signer: Signer = try await signer(.trading, for: account)
        let fields: PlatformFields = body.json.fields
        let start = try fields.time("reservationStartDate")
        let end = try fields.time("reservationEndDate")
        guard start < end else {
            throw fields.problem("reservationEndDate", "must be after the start")
        }
        let isOpen: Bool = try fields.flag("authorityToExceed")
        let label: PortalStore.ReservationLabel = try label(fields, isOpen: isOpen)
        let done: FinishedOperation<Void> = try await signer.run(
            operation("platform-reserve", roles: .trading), channel: .api
        ) { plan in
            var request: ReservationRequest = ReservationRequest(
                .listed(try await reservable(in: start..<end, fields)),
                period: Period(start: start, end: end))
            // The platform's frequency is a pace of issuing; the ledger's excludes longer readings.
            request.isInDays = false
            request.frequency = .quarterly
            request.kilowattHours = isOpen ? 0 : label.kilowattHours
            if fields["reservationExpiryDate"] != nil {
                let expiry: Timestamp = try fields.time("reservationExpiryDate")
                guard expiry >= end else {
                    throw fields.problem("reservationExpiryDate", "must not be before the end")
                }
                request.lateSeconds = expiry.rawValue - end.rawValue
            }
            plan.add(try await Trading(account, client).preview(request).action)
        }
        let entry: LogIndex = try done.firstReceipt().index
        try await store.remember(label, of: entry)
        return try await json(of: reservation(entry))
    }

    private func label(_ fields: PlatformFields, isOpen: Bool) throws
        -> PortalStore.ReservationLabel
    {
        let name: String = try fields.text("name")
        let target: String = "targetCapacityInMegaWattHour"
        guard name.unicodeScalars.count <= Self.nameLimit else {
            throw fields.problem("name", "must have at most \(Self.nameLimit) characters")
        }
        let frequency: String = fields["frequency"]?.lowercased() ?? "quarterly"
        guard Self.frequencies.contains(frequency) else {
            throw fields.problem(
                "frequency", "must be one of \(Self.frequencies.joined(separator: ", "))")
        }
        let amount: UInt64 =
            isOpen && fields[target] == nil ? 0 : try fields.number(target, places: 3)
        // The ledger reads 0 as no limit.
        guard isOpen || amount > 0 else { throw fields.problem(target, "must be at least 0.001") }
        return PortalStore.ReservationLabel(name: name, frequency: frequency, kilowattHours: amount)
    }

    private func reservable(in period: Range<Timestamp>, _ fields: PlatformFields) async throws
        -> DeviceRanges
    {
        let limit: Int = Int(LedgerLimits.devicesPerReservation)
        guard let items = body.json.members["deviceIds"]?.items, (1...limit).contains(items.count)
        else {
            throw fields.problem("deviceIds", "must be an array of 1 to \(limit) ids")
        }
        let ids: [UInt64] = try items.map {
            try PlatformFields(["deviceIds": $0.cell]).number("deviceIds")
        }
        let devices: [UInt64: DeviceID] = try await store.devices(platformIDs: ids)
        let (taken, exist): (Set<DeviceID>, Bool) = try await chain.read { pages in
            let taken: [DeviceID] = try pages.unavailable(
                Array(devices.values), in: period, at: client.clock.now)
            return (Set(taken), try taken.allSatisfy { try pages.lastRevision(of: $0) != nil })
        }
        guard exist, devices.count == Set(ids).count else { throw PlatformError.unknownDevice }
        let free: Set<DeviceID> = Set(devices.values).subtracting(taken)
        let goesOn: Bool = try fields.flag(
            "continueWithReservationIfOneOrMoreDevicesUnavailableForReservation")
        guard taken.isEmpty || goesOn && !free.isEmpty else {
            let list: [String] = devices.filter { taken.contains($0.value) }.keys.sorted().map(
                String.init)
            throw PlatformError(
                .conflict,
                "These devices are unavailable in the period: \(list.joined(separator: ", "))")
        }
        return DeviceRanges(free)
    }

    func reservations() async throws -> PlatformJSON {
        let page: PlatformPage = try PlatformPage(query, size: Self.itemsPerPage)
        let (entries, total) = try await chain.read {
            try $0.reservations(of: scope, rows: page.rows)
        }
        var items: [PlatformJSON] = []
        for entry in entries { items.append(try await json(of: reservation(entry))) }
        return page.json("groupedData", items, total: total).adding([
            "pageNumber": .number(page.number)
        ])
    }

    func endReservation() async throws -> PlatformJSON {
        let record: ReservationRecord = try await reservation()
        let change: ReservationChange = .init(of: record.entry, end: ReservationChange.immediately)
        let buyer: Signer = try await signer(.trading, for: AccountID(record.value.buyer))
        _ = try await buyer.run(.init("end-reservation", roles: .trading), channel: .api) {
            $0.add(change.action)
        }
        return try await json(of: reservation())
    }

    /// - Parameter entry: nil for the reservation in the path.
    func reservation(_ entry: LogIndex? = nil) async throws -> ReservationRecord {
        guard let entry = entry ?? number.map({ LogIndex($0) }),
            let value = try await chain.read({
                try $0.message(ProtoReservationValue.self, for: .reservation(entry))
            })
        else { throw PlatformError(.notFound, "There is no such reservation.") }
        return ReservationRecord(entry: entry, value: value)
    }

    func json(of record: ReservationRecord) async throws -> PlatformJSON {
        let terms: ProtoReserve = record.value.terms
        let now: Timestamp = client.clock.now
        let buyer: AccountID = AccountID(record.value.buyer)
        let number: UInt64 = record.entry.rawValue
        let label: PortalStore.ReservationLabel? =
            try await may(.trading, for: buyer) ? store.label(ofReservation: record.entry) : nil
        let devices: [DeviceID] = Array(record.value.devices.devices)
        let former: [DeviceID: FormerDevice] = try await store.formerDevices(devices)
        let delivered: UInt64 = try await chain.read { pages in
            try pages.reservedMonths(of: record.value.projects.map { PoolID($0) }).reduce(0) {
                $0 &+ $1.energy.rawValue
            }
        }
        return [
            "id": .number(PlatformID.offset + number),
            "devicegroup_uid": .string(PlatformID.uuid(number, network: chain.network)),
            "name": .string(label?.name ?? "Reservation \(number)"),
            "organizationId": .number(try await store.platformIDs(of: [buyer])[buyer]),
            "deviceIds": .array(
                devices.map { .number(former[$0]?.id ?? PlatformID.offset + $0.rawValue) }),
            "acceptedDevices": .number(record.value.given),
            "reservationStartDate": .time(Timestamp(terms.start)),
            "reservationEndDate": .time(Timestamp(terms.end)),
            "reservationExpiryDate": .time(Timestamp(terms.end + terms.lateSeconds)),
            "frequency": .string(label?.frequency ?? "quarterly"),
            "reservationActive": .flag(!record.value.isOver(at: now) && terms.end > now.rawValue),
            "authorityToExceed": .flag(terms.target == 0),
            "targetVolumeInMegaWattHour": .fraction(
                Double(label?.kilowattHours ?? terms.target) / 1e3),
            "targetVolumeCertificateGenerationRequestedInMegaWattHour": .fraction(
                Double(delivered) / 1e6),
        ]
    }

    func certificateLog() async throws -> PlatformJSON {
        let record: ReservationRecord = try await reservation()
        let page: PlatformPage = try PlatformPage(query, size: Self.itemsPerPage)
        let (entries, total) = try await chain.read { pages in
            try pages.deliveries(to: record.value.projects.map { PoolID($0) }, rows: page.rows)
        }
        var items: [PlatformJSON] = []
        var names: [DeviceID: String] = [:]
        for (entry, windows) in entries {
            guard let start = windows.map(\.start).min(), let end = windows.map(\.end).max() else {
                continue
            }
            for device in try await load(windows.map(\.device).filter { names[$0] == nil }) {
                names[device.record.id] = device.name
            }
            let rows: [PlatformJSON] = windows.map { window in
                [
                    "externalId": .text(names[window.device]),
                    "certificate_issuance_startdate": .time(window.start),
                    "certificate_issuance_enddate": .time(window.end),
                    "readvalue_watthour": .number(window.energy.rawValue),
                    "groupId": .number(PlatformID.offset + record.entry.rawValue),
                ]
            }
            items.append([
                "id": .number(PlatformID.offset + entry.rawValue),
                "generationStartTime": .number(start.rawValue),
                "generationEndTime": .number(end.rawValue),
                "certificateStartDate": .time(start), "certificateEndDate": .time(end),
                "perDeviceCertificateLog": .array(rows),
            ])
        }
        return page.json("certificatelog", items, total: total).adding([
            "totalItems": .number(total)
        ])
    }
}
