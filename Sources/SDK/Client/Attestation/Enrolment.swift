package import Intake
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// Enrols a table of devices in a programme: opens a project for each facility that has none, and
/// assigns the devices to them. Repeating it does only what is missing.
package struct Enrolment {
    /// One line of the table.
    package struct Row: Sendable {
        package let line: Int
        /// The owner's name of the device, or its number.
        package let device: String
        let facility: String
        let region: String
    }

    /// What became of a row.
    package enum Outcome {
        case enrolled(PoolID, entry: LogIndex)
        case known(PoolID)
        case refused(FailureReason)
    }

    private struct Member {
        let row: Row
        let device: DeviceID
    }

    package let rows: [Row]
    /// For a programme that is open to all countries.
    package var country: CountryCode?
    package var isAttested: Bool = false
    private let programme: UInt64
    private let from: Timestamp

    /// - Parameter region: of the rows that name none.
    /// - Throws: ``Intake/IntakeError``, ``Intake/RowProblem``.
    package init(_ table: TableFile, programme: UInt64, region: String, from: Timestamp) throws {
        (self.programme, self.from) = (programme, from)
        rows = try NamedTable.rows(of: table, requiring: ["device", "facility"]).map { row in
            Row(
                line: row.line, device: row["device"] ?? "", facility: row["facility"] ?? "",
                region: row["region"].flatMap { $0.isEmpty ? nil : $0 } ?? region)
        }
    }

    package func run(in set: SetOperation, report: (Row, Outcome) -> Void) async throws {
        let signer: Signer = set.signer
        guard try await signer.client.all(.programmes).contains(where: { $0.number == programme })
        else {
            throw ClientFailure.refused(
                Phrase(verbatim: "There is no programme \(programme)."),
                advice: "drec programme list has them.")
        }
        let own = try await signer.client.all(.projects(owner: signer.account)).filter {
            $0.kind != .reservation
        }
        let known = Dictionary(
            own.filter { $0.programme == programme }.map {
                (PoolRecord.hash(ofFacility: $0.facility ?? ""), $0.id)
            }, uniquingKeysWith: max)
        var members = try await members(signer, report)
        if !signer.isConfirmed {
            members = try await needingNoConfirmation(members, known, signer.client, report)
        }
        let facilities = Dictionary(grouping: members) {
            PoolRecord.hash(ofFacility: $0.row.facility)
        }.values.sorted { $0[0].row.line < $1[0].row.line }
        let projects = try await projects(of: facilities, known, set, report)
        var places: [DeviceID: (row: Row, project: PoolID)] = [:]
        for (project, members) in projects {
            for member in members { places[member.device] = (member.row, project) }
        }
        try await set.assign(
            projects.map { ($0, $1.map(\.device)) }, from: from, channel: .csv
        ) { device, result in
            guard let (row, project) = places[device] else { return }
            switch result {
            case .assigned(let entry): report(row, .enrolled(project, entry: entry))
            case .known: report(row, .known(project))
            case .refused(let reason): report(row, .refused(reason))
            }
        }
    }

    /// The rows that name a registered device for the first time; the others are reported.
    private func members(_ signer: Signer, _ report: (Row, Outcome) -> Void) async throws
        -> [Member]
    {
        var recorded = RecordedReads(client: signer.client, owner: signer.account)
        try await recorded.resolve(rows.compactMap { ExternalID(written: $0.device) })
        var lines: [DeviceID: Int] = [:]
        var members: [Member] = []
        for row in rows {
            var device = DeviceNaming.number(in: row.device)
            if let name = ExternalID(written: row.device) {
                device = try await recorded.device(name)?.id ?? device
            }
            guard let device, lines[device] == nil else {
                let problem =
                    device.flatMap { lines[$0] }.map {
                        Phrase("Line {line} has the same device.", ["line": $0])
                    } ?? Phrase("No device with this ID is registered.")
                report(row, .refused(FailureReason(problem)))
                continue
            }
            lines[device] = row.line
            members.append(Member(row: row, device: device))
        }
        return members
    }

    /// Reports the devices that would leave another project, and those outside the region of a new
    /// one. This comes before projects are opened, since a project takes its facility's name.
    private func needingNoConfirmation(
        _ members: [Member], _ known: [Digest: PoolID], _ client: NodeClient,
        _ report: (Row, Outcome) -> Void
    ) async throws -> [Member] {
        func project(_ member: Member) -> PoolID? {
            known[PoolRecord.hash(ofFacility: member.row.facility)]
        }
        let current = try await client.openAssignments(of: members.map(\.device))
        let placed = members.filter {
            project($0) == nil && RegionBox(region: $0.row.region) != nil
        }
        let devices = try await client.devices(placed.map(\.device))
        return members.filter { member in
            let (device, region) = (member.device, member.row.region)
            let doubt: String
            if let open = current[device], open.project != project(member) {
                doubt = "\(device) would leave \(open.project), which is another facility."
            } else if let details = devices[device]?.details,
                RegionBox(region: region)?.contains(details) == false
            {
                doubt = "The facility is in \(region), but \(device) is registered outside it."
            } else {
                return true
            }
            report(member.row, .refused(Signer.unconfirmed(Phrase(verbatim: doubt))))
            return false
        }
    }

    /// Each facility's project. The rows of one that cannot be opened are reported.
    private func projects(
        of facilities: [[Member]], _ known: [Digest: PoolID], _ set: SetOperation,
        _ report: (Row, Outcome) -> Void
    ) async throws -> [(PoolID, [Member])] {
        var projects: [(PoolID, [Member])] = []
        var new: [(subject: [Member], submission: Signer.Submission)] = []
        for members in facilities {
            let row = members[0].row
            if let project = known[PoolRecord.hash(ofFacility: row.facility)] {
                projects.append((project, members))
                continue
            }
            var action = ProtoOpenProject()
            (action.programme, action.region, action.facility) = (
                programme, row.region, row.facility
            )
            action.country = country?.description ?? ""
            action.attested = isAttested
            new.append((members, Signer.Submission(action: .openProject(action))))
        }
        var isComplete = true
        try await set.submit(each: new, channel: .csv, isLast: false, isMinimal: false) {
            members, result in
            switch result {
            case .done(let receipt):
                guard let created = receipt.events.first(V1.ProjectCreated.self) else {
                    isComplete = false
                    return
                }
                projects.append((created.project, members))
            case .refused(let reason):
                for member in members { report(member.row, .refused(reason)) }
            }
        }
        guard isComplete else {
            throw ClientFailure.failed(Phrase("The node's response is incomplete."))
        }
        return projects
    }
}
