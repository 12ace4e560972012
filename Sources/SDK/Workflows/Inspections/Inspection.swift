package import Client
import Foundation
import Ledger
import LedgerSchema
package import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// An inspection with as much of its plan and sample as the user may know.
package struct Inspection: Sendable {
    /// A drawn device, and what its visit found.
    package struct Visit: Sendable {
        package let drawn: V1.SampledDevice
        package let finding: V1.InspectionFinding?
    }

    package let summary: V1.Inspection
    /// Nil for another account's, until it is published.
    package private(set) var plan: ProtoInspectionPlan?
    package private(set) var frameWattHours: UInt64 = 0
    /// Ascending by device.
    package private(set) var visits: [Visit] = []
    private(set) var secret: [UInt8] = []
    private var otherDraws: UInt64 = 0

    /// Nil if there is no such inspection.
    ///
    /// - Parameter business: nil loads only what is public.
    package init?(_ entry: LogIndex, _ client: NodeClient, as business: Business?) async throws {
        guard let found = try await client.find(.inspection(entry)) else { return nil }
        summary = found
        let recorded: V1.InspectionVisits = try await client.get(.visits(ofInspection: entry))
        var sample: V1.InspectionSample? = recorded.sample
        plan = found.plan.map(ProtoInspectionPlan.init)
        otherDraws = found.otherDraws ?? 0
        if sample == nil, let business, business.account == found.inspector {
            let note: PlanNote = try PlanNote(await business.document(found.document))
            plan = note.plan
            secret = try note.secret(business.signer.keys[0])
            otherDraws = try await Self.otherDraws(than: found, note.plan, client)
            sample = try await client.sample(
                of: note.plan, before: entry, seed: Self.seed(of: found, secret, client))
        }
        let findings: [DeviceID: V1.InspectionFinding] = Dictionary(
            recorded.findings.map { ($0.device, $0) }, uniquingKeysWith: { $1 })
        frameWattHours = sample?.frameWattHours ?? 0
        visits = sample?.devices.map { Visit(drawn: $0, finding: findings[$0.device]) } ?? []
    }

    /// The number that the ledger would count at a publication now.
    private static func otherDraws(
        than own: V1.Inspection, _ plan: ProtoInspectionPlan, _ client: NodeClient
    ) async throws -> UInt64 {
        let count: Int = try await client.all(.inspections(inspector: own.inspector)).count {
            other in
            other.entry != own.entry
                && other.drawn.rawValue + ProtoInspectionPlan.sharedRiskSeconds
                    >= own.drawn.rawValue
                && other.plan.map { plan.mayOverlap(ProtoInspectionPlan($0)) } != false
        }
        return UInt64(count)
    }

    private static func seed(of inspection: V1.Inspection, _ secret: [UInt8], _ client: NodeClient)
        async throws -> Digest
    {
        guard let next = try await client.find(.block(Height(inspection.block.rawValue + 1))) else {
            throw ClientFailure.refused(
                Phrase("The sample follows from the next block. Try again in a minute."))
        }
        return ProtoInspectionPlan.seed(secret: secret, nextBlock: next.hash.bytes)
    }

    var sample: ProtoInspectionSample {
        var sample: ProtoInspectionSample = ProtoInspectionSample()
        sample.frameWattHours = frameWattHours
        sample.devices = visits.map { visit in
            var device: ProtoSampledDevice = ProtoSampledDevice()
            device.device = visit.drawn.device.rawValue
            device.draws = UInt32(clamping: visit.drawn.draws)
            device.wattHours = visit.drawn.wattHours
            device.frameWattHours = visit.drawn.frameWattHours ?? 0
            return device
        }
        return sample
    }

    /// The result as the findings stand.
    package var result: Phrase {
        let findings: [ProtoInspectionFinding] = visits.compactMap(\.finding).map { found in
            var finding: ProtoInspectionFinding = ProtoInspectionFinding()
            finding.device = found.device.rawValue
            finding.outcome = found.outcome
            finding.supportedWattHours = found.supportedWattHours
            return finding
        }
        return InspectionBound(sample, findings, of: plan ?? .init(), otherDraws: otherDraws)
            .sentence(frameWattHours: frameWattHours)
    }

    package var unvisited: Int { visits.count { $0.finding == nil } }

    func consequencesOfPublishing() throws -> Phrase {
        guard unvisited < visits.count else {
            throw ClientFailure.refused(Phrase("Record at least one visit first."))
        }
        let missing: Phrase = Phrase(
            "{count} device has no finding, so its energy counts as false.",
            plural: "{count} devices have no finding, so their energy counts as false.",
            count: unvisited)
        let effect: Phrase = Phrase("The result is public, and no finding can be changed later.")
        return Phrase(sentences: (unvisited > 0 ? [missing] : []) + [result, effect])
    }
}

/// The plan and the secret of a draw, in a case that only its inspector can read.
struct PlanNote {
    let plan: ProtoInspectionPlan
    /// The secret, or the salt from which the key derives it.
    private let random: [UInt8]
    private let key: PublicKey?

    /// - Parameter key: hides the secret from the node, whose authority may propose the seed's
    ///   block.
    init(_ plan: ProtoInspectionPlan, random: [UInt8], for key: PublicKey?) {
        self.plan = plan
        self.key = key
        self.random = random
    }

    /// Ed25519 is deterministic, so a key gives the same secret each time.
    func secret(_ own: any AccountKey) throws -> [UInt8] {
        guard let key else { return random }
        guard key == own.publicKey else {
            throw ClientFailure.refused(
                Phrase(
                    "A command drew this sample. Only its key, {key}, can continue it.",
                    ["key": key.hex]))
        }
        return try Digest.sha256(own.signature(.inspectionPlan, random).bytes).bytes
    }

    init(_ document: OpenedDocument) throws {
        key = document.fields["key"].flatMap { PublicKey(hex: $0) }
        guard let bytes = [UInt8](hex: document.fields["plan"] ?? ""),
            let plan = try? ProtoInspectionPlan(serializedBytes: bytes),
            let secret = Digest(hex: document.fields[key == nil ? "secret" : "salt"] ?? "")
        else { throw UnreadableDocument(.unavailable) }
        self.plan = plan
        random = secret.bytes
    }

    var fields: [String: String] {
        let note: Phrase = Phrase(
            "This case holds the secret of a draw. If you erase it, the inspection is lost.")
        return [
            "subject": Phrase("Plan of an inspection").localized, "note": note.localized,
            "plan": Array(plan.canonicalBytes).hex, key == nil ? "secret" : "salt": random.hex,
            "key": key?.hex,
        ].compactMapValues(\.self)
    }
}
