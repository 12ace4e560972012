import Claims
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Verifier
import Workflows

/// Today's standing of a verified file, for `drec verify`. Without a node it is unknown.
struct StandingCheck {
    private(set) var standing: TodaysStanding?
    private var recalls: [LogIndex] = []

    /// Nil unless the proof holds, and has energy or is checked online.
    init?(_ report: ProofReport, at url: String?, genesis: [UInt8]) async throws {
        guard report.holds, let statement = report.statement,
            url != nil || statement.subject.hasEnergy
        else { return nil }
        let ranges: [DRECRange] = statement.ranges
        let height: UInt64 = report.current?.height ?? 0
        guard let client = try await Self.client(url, genesis, reaching: height) else { return }
        let parts: [Standing.Part] = try await client.standing(of: ranges)
        guard parts.kilowattHours == ranges.kilowattHours else {
            throw ClientFailure.failed("--online: this node does not have all of these D-RECs yet")
        }
        let later: ProofStatement? = try? await statement.provedToday(by: client, genesis: genesis)
        var today: TodaysStanding = .init(
            statement, today: later ?? statement, parts,
            refills: try await client.refills(near: ranges), block: height)
        today.differsToday = later.map(statement.differs) ?? false
        let devices: Set<DeviceID> = .init(
            statement.revisions.map(\.device) + [statement.device?.id].compactMap(\.self))
        today.isSuspended = try await !client.suspended(among: Array(devices)).isEmpty
        // Bad news needs no second proof.
        guard later != nil || today.verdict != .valid else { throw Self.withoutProof }
        standing = today
        recalls = try await client.recalls(of: parts).map(\.entry)
    }

    init(
        _ report: ClaimReport, in path: String, leftOut: [DRECRange], at url: String?,
        genesis: [UInt8]
    )
        async throws
    {
        guard let client = try await Self.client(url, genesis, reaching: report.lastBlock) else {
            return
        }
        var redemptions: [V1.Redemption] = []
        for one in report.redemptions {
            redemptions.append(try await client.get(.redemption(LogIndex(one.entry))))
        }
        standing = TodaysStanding(report, redemptions, leftOut: leftOut)
        guard standing?.verdict == .valid else {
            recalls = try await client.recalls(of: redemptions.flatMap(\.parts)).map(\.entry)
            return
        }
        let isCurrent: Bool? = try? await ReportCheck.isCurrent(
            report, at: path, genesis: genesis, client: client)
        guard let isCurrent else { throw Self.withoutProof }
        standing?.differsToday = !isCurrent
    }

    private static var withoutProof: ClientFailure {
        .failed("--online: this node gives no proof of today to compare with; ask another")
    }

    /// - Parameter height: the file's block. An earlier state would look like a later change.
    private static func client(_ url: String?, _ genesis: [UInt8], reaching height: UInt64)
        async throws -> NodeClient?
    {
        guard let url else { return nil }
        let client: NodeClient = Output.client(publicURL: url, memberURL: "")
        let status: V1.Status = try await client.get(.status)
        guard try status.network.hash == GenesisDocument(parsing: genesis).hash else {
            throw ClientFailure.failed("--online: this node belongs to another network")
        }
        guard status.ready, status.height.rawValue >= height, !status.hasOldHead else {
            throw ClientFailure.failed("--online: this node may be behind; ask another")
        }
        return client
    }

    func tell() {
        guard let standing else {
            return Output.note(
                "Offline, later redemptions, transfers, recalls and suspensions are unknown: "
                    + "--online URL asks a node.")
        }
        let numbers: String = recalls.map { " See recall \($0.rawValue)." }.joined()
        Output.line("\(standing.sentence).\(numbers) This is the node's word, not a proof.\n")
    }

    /// Users read the last line of a long report.
    func repeatWarning() {
        if let standing, standing.verdict != .valid { Output.line("\(standing.sentence).") }
    }

    func added(to result: CanonicalJSON) -> CanonicalJSON {
        guard let standing, var members = result.object else { return result }
        members["today"] = [
            "standing": .string(standing.verdict.rawValue),
            "kilowattHours": .unsigned(standing.total),
            "recalledKilowattHours": .unsigned(standing.recalled),
            "faultyKilowattHours": .unsigned(standing.faulty),
            "redeemedSinceKilowattHours": .unsigned(standing.redeemed),
            "writtenOffSinceKilowattHours": .unsigned(standing.writtenOff),
            "transferredSinceKilowattHours": .unsigned(standing.transferred),
            "cancelledSinceKilowattHours": .unsigned(standing.cancelled),
            "replacedSinceKilowattHours": .unsigned(standing.replaced),
            "restated": .boolean(standing.isRestated),
            "recalls": .array(recalls.map { .unsigned($0.rawValue) }),
        ]
        return .object(members)
    }
}

extension V1.Status {
    /// Whether the node has had no block for over a day. A node that is cut off stays ready.
    var hasOldHead: Bool {
        WallClock.command.now.rawValue > headTime.timestamp.rawValue + Timestamp.secondsPerDay
    }
}
