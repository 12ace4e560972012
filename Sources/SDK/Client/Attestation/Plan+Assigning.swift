package import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// Steps that let devices feed a facility's pool.
extension Plan {
    /// Bounds the devices whose records one round reads.
    private static let assignedPerRound: Int = 10 * LedgerLimits.devicesPerTransaction

    /// Adds the steps for devices that do not feed the pool yet.
    ///
    /// - Throws: a refusal that names its device.
    package func assign(_ devices: DeviceRanges, to pool: PoolID, from: Timestamp) async throws {
        let next: (candidates: [Candidate], isAll: Bool) = try await assignments(
            of: devices, to: pool, from: from)
        try await check(next.candidates)
        let check: DoubleCountingGuard = .init(signer: signer, genesis: try await signer.genesis())
        do {
            try await check.check(next.candidates.map { Signer.Submission(action: $0.action) })
        } catch let doubt as Unconfirmed {
            throw ClientFailure.refused(doubt.phrase, advice: "Use drec pool assign with --yes.")
        }
        try await add(asManyAsFit: next.candidates)
        if !next.isAll { markFull() }
    }

    /// Tries the same for a pool that this plan opens. Its number is certain only afterwards.
    package func tryAssigning(_ devices: DeviceRanges, from: Timestamp) async throws {
        let pools: [V1.ProjectCreated] = try await tried().flatMap {
            $0.all(V1.ProjectCreated.self)
        }
        guard let pool = pools.last?.project else { return }
        try await check(assignments(of: devices, to: pool, from: from).candidates)
    }

    private func assignments(of devices: DeviceRanges, to pool: PoolID, from: Timestamp)
        async throws -> (candidates: [Candidate], isAll: Bool)
    {
        var rest: DeviceRanges = devices
        if case .assignDevices(let action) = earlier.last?.action, let last = action.devices.last {
            rest = rest.removing(DeviceRanges(kept: [.with { $0.last = last.rawValue }]))
        }
        var open: [DeviceID] = []
        while open.count < Self.assignedPerRound, rest.count > 0 {
            let part: [DeviceID] = Array(rest.devices.prefix(Self.assignedPerRound - open.count))
            let current: [DeviceID: OpenAssignment] = try await signer.client
                .openAssignments(
                    of: part)
            open += part.filter { id in
                current[id].map { $0.project != pool || $0.start > from } ?? true
            }
            rest = rest.removing(DeviceRanges(part))
        }
        let candidates: [Candidate] = open.batched(upTo: LedgerLimits.devicesPerTransaction).map {
            Candidate(.assignDevices(ProtoAssignDevices($0, to: pool, from: from)))
        }
        return (candidates, rest.count == 0)
    }

    /// The ledger names a refused device only by its index.
    private func check(_ candidates: [Candidate]) async throws {
        guard !candidates.isEmpty else { return }
        do {
            _ = try await tried(with: candidates)
        } catch ClientFailure.refused(let reason) {
            // The next round tries the steps that are beyond this one's limit of work.
            guard reason.code != .groupInvalid else { return }
            let position: Int = reason.index(in: "steps") ?? 0
            guard let index = reason.index(in: "devices"), position >= steps.count,
                case .assignDevices(let action) = candidates.dropFirst(position - steps.count)
                    .first?.action,
                let device = action.devices.dropFirst(index).first.map({ DeviceID($0) })
            else { throw ClientFailure.refused(reason) }
            var cause: FailureReason = reason
            if reason.code == .alreadySo,
                let open = try await signer.client.openAssignments(of: [device])[device]
            {
                cause = SetOperation.startsLater(open, device)
            }
            let refused = Phrase("Refused: {devices}.", ["devices": device.description])
            throw ClientFailure.refused(
                Phrase(sentences: [refused, cause.phrase]), advice: cause.advice)
        }
    }
}
